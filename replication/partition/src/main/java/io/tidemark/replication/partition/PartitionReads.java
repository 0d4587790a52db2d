package io.tidemark.replication.partition;

import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.cold.CacheMiss;
import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.LogRestoration;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRead.Damaged;
import io.tidemark.replication.record.LogRead.Nothing;
import io.tidemark.replication.record.LogRead.OutOfRange;
import io.tidemark.replication.record.LogRead.Records;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.FetchedPartition.Rest;
import io.tidemark.replication.request.PartitionFetch;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads of a replica's log, for consumers and followers. Owned by the shard. */
final class PartitionReads {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionReads.class);

    private PartitionReads() {}

    /**
     * Serves a fetch in the replica's current role.
     *
     * @param isNew whether this is the first read for the fetch, which updates a follower's progress
     */
    static FetchedPartition serve(LocalReplica local, PartitionRole now, PartitionFetch fetch,
            boolean atLeastOneBatch, boolean isNew) {
        Errors error = now.check(fetch.leaderEpoch(), switch (fetch.reader()) {
            case FetchReader.Follower _ -> true;
            case FetchReader.Consumer consumer -> consumer.leaderOnly();
            case FetchReader.Repair _ -> false;
        });
        if (error != Errors.NONE)
            return FetchedPartition.failed(error);
        // OFFSET_OUT_OF_RANGE would make the consumer reset a position that the leader can serve.
        if (now instanceof Follower follower && fetch.reader() instanceof FetchReader.Consumer
                && fetch.fetchOffset() > local.log().logEndOffset() && follower.isBehind())
            return FetchedPartition.failed(Errors.NOT_LEADER_OR_FOLLOWER);
        if (!(now instanceof Leader leader))
            return serveAsFollower(local, fetch, atLeastOneBatch);
        EpochEndOffset end = leader.mirror().endOfUncopiedEpoch(fetch.lastFetchedEpoch());
        if (end == null)
            return serveAsLeader(leader, fetch, atLeastOneBatch, isNew);
        FetchedPartition divergence = checkLastFetched(local.log(), fetch, end);
        return divergence != null ? divergence
                : serveAsLeader(leader, fetch.withoutLastFetchedEpoch(), atLeastOneBatch, isNew);
    }

    /** Only consumers see the part of the log that is in remote storage. */
    private static FetchedPartition serveAsLeader(Leader leader, PartitionFetch fetch,
            boolean atLeastOneBatch,
            boolean isNew) {
        if (!(fetch.reader() instanceof FetchReader.Consumer consumer))
            return leader.fetch(fetch, atLeastOneBatch, isNew);
        LeaderTiering tiering = leader.tiering();
        return tiering.complete(tiering.isRemote(fetch)
                ? tiering.fetch(fetch, consumer.readCommitted(), atLeastOneBatch)
                : leader.fetch(fetch, atLeastOneBatch, isNew));
    }

    /** A follower whose disk hangs gets no new records. Its readers would wait for them without asking the leader. */
    private static FetchedPartition serveAsFollower(LocalReplica local, PartitionFetch fetch,
            boolean atLeastOneBatch) {
        return local.writes().isStalled()
                ? FetchedPartition.failed(Errors.NOT_LEADER_OR_FOLLOWER)
                : read(local, fetch, atLeastOneBatch);
    }

    /** Reads for a reader whose leader epoch has been checked. */
    static FetchedPartition read(LocalReplica local, PartitionFetch fetch, boolean atLeastOneBatch) {
        if (local.isLoading(fetch))
            return answer(local.log(), null, List.of(), null, Rest.LOADING);
        Object id = fetch.reader() instanceof FetchReader.Follower follower ? follower.brokerId()
                : fetch.reader();
        boolean isLive = fetch.reader() instanceof FetchReader.Repair
                || local.log().isNearEnd(fetch.fetchOffset());
        FetchedPartition read = read(local, fetch, atLeastOneBatch, local.pendingReader(id, isLive));
        if (read.isLoading())
            local.awaitLoad(fetch);
        return read;
    }

    /** @param reader waits for the records if they are not cached */
    static FetchedPartition read(LocalReplica local, PartitionFetch fetch, boolean atLeastOneBatch,
            ColdReader reader) {
        try {
            FetchedPartition cached = local.log().attempt(reader,
                    () -> readCached(local, fetch, atLeastOneBatch));
            return cached != null ? cached : answer(local.log(), null, List.of(), null, Rest.LOADING);
        } catch (DamagedLogException e) {
            return damaged(local, fetch, e.damage()); // outside the attempt, which must not abandon a repair
        }
    }

    /** As {@link #read}, for a follower at the end of the log, whose read needs no file. */
    static FetchedPartition readAtEnd(LocalReplica local, PartitionFetch fetch) {
        try {
            return readCached(local, fetch, false);
        } catch (DamagedLogException e) {
            return damaged(local, fetch, e.damage());
        }
    }

    private static FetchedPartition readCached(LocalReplica local, PartitionFetch fetch,
            boolean atLeastOneBatch) throws DamagedLogException {
        PartitionLog log = local.log();
        FetchedPartition divergence = checkLastFetched(log, fetch);
        if (divergence != null)
            return divergence;
        return switch (fetch.reader()) {
            case FetchReader.Follower _ -> readAll(local, fetch, log.logEndOffset(), atLeastOneBatch);
            case FetchReader.Repair _ -> readAll(local, fetch, log.highWatermark(), atLeastOneBatch);
            case FetchReader.Consumer consumer -> readRecords(local, fetch,
                    consumer.readCommitted() ? log.lastStableOffset() : log.highWatermark(), atLeastOneBatch);
        };
    }

    private static FetchedPartition readAll(LocalReplica local, PartitionFetch fetch, long end,
            boolean atLeastOneBatch) throws DamagedLogException {
        PartitionLog log = local.log();
        long offset = fetch.readOffset();
        // Under load most partitions of a follower's session find the response full, and need no lookup for that.
        if (fetch.maxBytes() == 0 && !atLeastOneBatch && offset < end && offset >= log.logStartOffset())
            return answer(local, fetch, end, Nothing.BATCH_TOO_LARGE);
        // A follower would discard a partial batch, which can be half of a response.
        boolean isWhole = fetch.reader() instanceof FetchReader.Follower;
        return answer(local, fetch, end,
                isWhole ? log.readWholeBatches(offset, end, fetch.maxBytes(), atLeastOneBatch)
                        : log.read(offset, end, fetch.maxBytes(), atLeastOneBatch));
    }

    private static FetchedPartition readRecords(LocalReplica local, PartitionFetch fetch, long end,
            boolean atLeastOneBatch) throws DamagedLogException {
        Damage missing = isReadCommitted(fetch) && fetch.fetchOffset() >= local.log().logStartOffset()
                ? new LogRestoration(local.log()).missingAbortMarkers(fetch.fetchOffset()) : null;
        if (missing != null)
            throw new DamagedLogException(missing);
        return answer(local, fetch, end,
                local.log().readRecords(fetch.fetchOffset(), end, fetch.maxBytes(), atLeastOneBatch));
    }

    private static FetchedPartition answer(LocalReplica local, PartitionFetch fetch, long end, LogRead read)
            throws DamagedLogException {
        PartitionLog log = local.log();
        return switch (read) {
            case Records(LogRegion region) -> answer(log, null, aborted(log, fetch, region), region,
                    region.endOffset() < end ? Rest.IN_NEWER_SEGMENT : Rest.NONE);
            case Nothing nothing -> answer(log, null, List.of(), null, switch (nothing) {
                case AT_END -> Rest.NONE;
                case SEARCHING -> Rest.SEARCH_UNFINISHED;
                case BATCH_TOO_LARGE -> Rest.BATCH_TOO_LARGE;
            });
            case OutOfRange(long start, long _) -> FetchedPartition.failed(Errors.OFFSET_OUT_OF_RANGE, start);
            case Damaged(Damage damage) -> throw new DamagedLogException(damage);
        };
    }

    /** Checks a follower's position as a read does, but returns no records. */
    static FetchedPartition offsets(PartitionLog log, PartitionFetch fetch) {
        FetchedPartition divergence = checkLastFetched(log, fetch);
        if (divergence != null)
            return divergence;
        return fetch.fetchOffset() < log.logStartOffset() || fetch.fetchOffset() > log.logEndOffset()
                ? FetchedPartition.failed(Errors.OFFSET_OUT_OF_RANGE, log.logStartOffset())
                : answer(log, null, List.of(), null, Rest.NONE);
    }

    /** Redirects a consumer to another replica, without records. */
    static FetchedPartition redirect(PartitionLog log, int brokerId) {
        return new FetchedPartition(Errors.NONE, log.highWatermark(), log.lastStableOffset(),
                log.logStartOffset(), null, List.of(), null, brokerId, Rest.NONE);
    }

    /**
     * Returns nothing while the damage is being repaired: the reader is woken afterwards. Another replica that repairs
     * its own log gets the error at once, since it has others to ask, and this one may wait for it.
     */
    private static FetchedPartition damaged(LocalReplica local, PartitionFetch fetch, Damage damage) {
        PartitionLog log = local.log();
        if (local.awaitRepair(damage) && !(fetch.reader() instanceof FetchReader.Repair))
            return answer(log, null, List.of(), null, Rest.NONE);
        LOG.error("{} is damaged and cannot be served from offset {}: {}", log.directory(),
                fetch.fetchOffset(),
                damage);
        return FetchedPartition.failed(Errors.CORRUPT_MESSAGE);
    }

    /** Returns whether the reader's log ends where this one starts, with an epoch that was deleted here. */
    static boolean endsWithUnknownEpoch(PartitionLog log, PartitionFetch fetch) {
        return fetch.fetchOffset() == log.logStartOffset() && fetch.fetchOffset() > 0
                && fetch.lastFetchedEpoch() != PartitionFetch.NO_EPOCH
                && fetch.lastFetchedEpoch() < log.epochAt(log.logStartOffset());
    }

    /** Reports that the logs are not known to agree from an offset on. */
    static FetchedPartition divergingAt(PartitionLog log, PartitionFetch fetch, long offset) {
        return answer(log, new EpochEndOffset(fetch.lastFetchedEpoch(), offset), List.of(),
                null, Rest.NONE);
    }

    /** Compares the epoch of the reader's last record with this log; returns null if the logs agree (KIP-595). */
    private static @Nullable FetchedPartition checkLastFetched(PartitionLog log, PartitionFetch fetch) {
        return fetch.lastFetchedEpoch() == PartitionFetch.NO_EPOCH ? null
                : checkLastFetched(log, fetch, log.endOffsetForEpoch(fetch.lastFetchedEpoch()));
    }

    private static @Nullable FetchedPartition checkLastFetched(PartitionLog log, PartitionFetch fetch,
            EpochEndOffset end) {
        boolean isUndefined = end.equals(EpochEndOffset.UNDEFINED);
        if (isUndefined || fetch.fetchOffset() < log.logStartOffset())
            return FetchedPartition.failed(Errors.OFFSET_OUT_OF_RANGE, log.logStartOffset());
        if (end.leaderEpoch() >= fetch.lastFetchedEpoch() && end.endOffset() >= fetch.fetchOffset())
            return null;
        return answer(log, end, List.of(), null, Rest.NONE);
    }

    private static FetchedPartition answer(PartitionLog log, @Nullable EpochEndOffset diverging,
            List<AbortedTransaction> aborted, @Nullable LogRegion records, Rest rest) {
        return new FetchedPartition(Errors.NONE, log.highWatermark(), log.lastStableOffset(),
                log.logStartOffset(), diverging, aborted, records, rest);
    }

    private static List<AbortedTransaction> aborted(PartitionLog log, PartitionFetch fetch,
            LogRegion region) {
        try {
            return isReadCommitted(fetch) ? log.abortedTransactions(fetch.fetchOffset(), region) : List.of();
        } catch (CacheMiss | LogOfflineException e) {
            region.release();
            throw e;
        }
    }

    private static boolean isReadCommitted(PartitionFetch fetch) {
        return fetch.reader() instanceof FetchReader.Consumer consumer && consumer.readCommitted();
    }
}
