package io.tidemark.replication.partition;

import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.log.EpochGaps;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.TimestampLookup;
import io.tidemark.replication.partition.PartitionRole.Offline;
import io.tidemark.replication.partition.PartitionRole.Settling;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.TimestampedOffset;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.request.FoundEpochEnd;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.request.OffsetQuery;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds offsets for clients. A new leader whose high watermark has not reached the start offset of its epoch does not
 * know how far consumers could read at its predecessor; it returns OFFSET_NOT_AVAILABLE rather than a smaller offset
 * (KIP-207). Owned by the shard.
 */
final class OffsetQueries {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetQueries.class);

    private OffsetQueries() {}

    static FoundEpochEnd findEpochEnd(PartitionLog log, PartitionRole role, int currentLeaderEpoch,
            int leaderEpoch) {
        Errors error = role.check(currentLeaderEpoch, true);
        if (error != Errors.NONE)
            return FoundEpochEnd.failed(error);
        if (!(role instanceof Leader leader))
            return new FoundEpochEnd(error, log.endOffsetForEpoch(leaderEpoch));
        EpochEndOffset uncopied = leader.mirror().endOfUncopiedEpoch(leaderEpoch);
        return new FoundEpochEnd(error,
                uncopied != null ? uncopied : leader.tiering().endOffsetForEpoch(leaderEpoch));
    }

    /** Moves an epoch's end behind the gap that follows it, see {@link EpochGaps}. */
    static FoundEpochEnd afterGap(LocalReplica local, FoundEpochEnd found) {
        if (found.error() != Errors.NONE)
            return found;
        PartitionLog log = local.log();
        try {
            Long end = log.attempt(local.pendingReader("ends of epochs", true),
                    () -> new EpochGaps(log).latestEnd(found.end().endOffset()));
            return end == null ? FoundEpochEnd.failed(Errors.OFFSET_NOT_AVAILABLE)
                    : new FoundEpochEnd(Errors.NONE, new EpochEndOffset(found.end().leaderEpoch(), end));
        } catch (DamagedLogException e) {
            return local.awaitRepair(e.damage()) ? FoundEpochEnd.failed(Errors.OFFSET_NOT_AVAILABLE) : found;
        }
    }

    static FoundOffset find(LocalReplica local, PartitionRole role, OffsetQuery query) {
        Errors error = role.check(query.currentLeaderEpoch(), query.leaderOnly());
        if (error != Errors.NONE)
            return FoundOffset.failed(error);
        return switch (role) {
            case Leader leader -> find(local, leader, query);
            case Follower follower -> find(local, follower.leaderEpoch(), false, query);
            case Settling _ -> FoundOffset.failed(Errors.NOT_LEADER_OR_FOLLOWER);
            case Offline offline -> FoundOffset.failed(offline.error());
        };
    }

    private static FoundOffset find(LocalReplica local, Leader leader, OffsetQuery query) {
        boolean isHighWatermarkBehind = !query.byReplica() && !leader.isHighWatermarkKnown();
        return leader.tiering().find(query,
                () -> find(local, leader.leaderEpoch(), isHighWatermarkBehind, query));
    }

    private static FoundOffset find(LocalReplica local, int leaderEpoch, boolean isHighWatermarkBehind,
            OffsetQuery query) {
        PartitionLog log = local.log();
        long timestampMs = query.timestampMs();
        if (timestampMs == OffsetQuery.EARLIEST || timestampMs == OffsetQuery.EARLIEST_LOCAL)
            return FoundOffset.of(-1, log.logStartOffset(), log.epochAt(log.logStartOffset()));
        if (timestampMs == OffsetQuery.LATEST) {
            return isHighWatermarkBehind ? FoundOffset.failed(Errors.OFFSET_NOT_AVAILABLE)
                    : FoundOffset.of(-1, bound(log, query), leaderEpoch);
        }
        if (timestampMs == OffsetQuery.LATEST_TIERED || timestampMs == OffsetQuery.EARLIEST_PENDING_UPLOAD)
            return FoundOffset.of(-1, -1, -1);
        if (timestampMs < OffsetQuery.MAX_TIMESTAMP)
            return FoundOffset.failed(Errors.UNSUPPORTED_VERSION);
        return byTimestamp(local, query, isHighWatermarkBehind);
    }

    private static long bound(PartitionLog log, OffsetQuery query) {
        if (query.byReplica())
            return log.logEndOffset();
        return query.readCommitted() ? log.lastStableOffset() : log.highWatermark();
    }

    private static FoundOffset byTimestamp(LocalReplica local, OffsetQuery query,
            boolean isHighWatermarkBehind) {
        PartitionLog log = local.log();
        try {
            FoundOffset found = log.attempt(local.pendingReader("lookups by time", false),
                    () -> search(log, query, isHighWatermarkBehind));
            return found == null ? FoundOffset.PENDING : found;
        } catch (DamagedLogException e) {
            if (local.awaitRepair(e.damage()))
                return FoundOffset.PENDING;
            LOG.error("Failed to look up a timestamp in {}: {}", log.directory(), e.getMessage());
            return FoundOffset.failed(Errors.CORRUPT_MESSAGE);
        }
    }

    private static FoundOffset search(PartitionLog log, OffsetQuery query, boolean isHighWatermarkBehind)
            throws DamagedLogException {
        TimestampLookup lookup = new TimestampLookup(log);
        if (!lookup.readTimestamps())
            return FoundOffset.SEARCH_UNFINISHED;
        TimestampedOffset found = query.timestampMs() == OffsetQuery.MAX_TIMESTAMP
                ? lookup.ofMaxTimestamp()
                : lookup.firstAtOrAfter(query.timestampMs());
        if (found != null && found.offset() < bound(log, query))
            return FoundOffset.of(found.timestampMs(), found.offset(), found.leaderEpoch());
        return isHighWatermarkBehind ? FoundOffset.failed(Errors.OFFSET_NOT_AVAILABLE)
                : FoundOffset.of(-1, -1, -1);
    }
}
