package io.tidemark.replication.partition;

import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.log.LogConfig.Tiering;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.FetchedPartition.Rest;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceResult;
import io.tidemark.replication.tier.DamagedSegments;
import io.tidemark.replication.tier.LeaderTier;
import io.tidemark.replication.tier.RemoteLog;
import io.tidemark.replication.tier.RemoteReads;
import io.tidemark.replication.tier.ShardTier;
import io.tidemark.replication.tier.TierStatus;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a leader with the part of its log that is in remote storage, if the topic has any (KIP-405). Then the log
 * start offset that consumers see is that of the remote part. Followers see the one of the leader's own log, and so
 * delete the same segments as the leader. A broker that lacks the settings of the store behaves as if the store were away.
 * Owned by the shard.
 */
public final class LeaderTiering implements LeaderFeature {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderTiering.class);
    static final String NO_STORE = "the topic has remote.storage.enable, but this broker has no remote storage:"
            + " set remote.log.storage.system.enable and remote.log.storage.url, and restart it";

    private final @Nullable ShardTier shared;
    private final LocalReplica local;
    private final Runnable retention;
    private final int brokerId;
    private final int leaderEpoch;
    private final long epochStartOffset;

    /** One object, so that it waits once for a download that many readers need. */
    private final Runnable wakeReaders;
    private @Nullable LeaderTier tier;
    private @Nullable DamagedSegments damage;
    private boolean lacksStore;

    /**
     * @param shared the remote storage; null if the node has none
     * @param retention applies the retention of the replica's log
     */
    LeaderTiering(@Nullable ShardTier shared, LocalReplica local, PartitionRegistration registration,
            Runnable wakeReaders, Runnable retention) {
        this.shared = shared;
        this.local = local;
        this.brokerId = registration.leader();
        this.leaderEpoch = registration.leaderEpoch();
        this.epochStartOffset = local.log().logEndOffset();
        this.wakeReaders = wakeReaders;
        this.retention = retention;
    }

    /** Begins or ends the use of remote storage, as the topic's configuration requires. */
    @Override
    public void reconfigured() {
        Tiering config = local.log().config().tiering();
        if (shared == null && config.isOn() && !lacksStore)
            LOG.error("{}: consumers of old records wait, and all segments stay on the disks: {}",
                    local.id(), NO_STORE);
        lacksStore = shared == null && config.isOn();
        if (tier == null && shared != null && (config.isOn() || config.isDeletedWhenOff()))
            tier = new LeaderTier(shared, local.remoteLocation(), leaderEpoch, epochStartOffset,
                    new Callbacks());
        if (damage == null && shared != null && isOn())
            damage = new DamagedSegments(shared, local.remoteLocation(), leaderEpoch, this::remote,
                    this::damageChanged);
        if (tier != null)
            tier.step();
    }

    private void damageChanged() {
        if (tier != null)
            tier.damageChanged();
        wakeReaders.run();
    }

    @Override
    public void end() {
        if (tier != null)
            tier.end();
        tier = null;
        if (damage != null)
            damage.close();
        damage = null;
    }

    /** Deletes everything from the remote storage, because the topic was deleted. */
    public void deleteAll() {
        if (tier != null)
            tier.deleteAll();
        tier = null;
        end();
    }

    private boolean isOn() {
        return lacksStore || (tier != null && local.log().config().tiering().isOn());
    }

    /** Returns what is in the remote storage; null if that is not known yet, or the topic does not use it. */
    private @Nullable RemoteLog remote() {
        if (lacksStore)
            return local.log().logStartOffset() == 0 ? RemoteLog.EMPTY : null;
        return tier != null && isOn() ? tier.remote() : null;
    }

    private RemoteReads reads() {
        return Objects.requireNonNull(shared).reads();
    }

    /** Returns the state of the remote part; null if the topic has none. */
    public @Nullable TierStatus status() {
        if (lacksStore)
            return new TierStatus(null, local.log().closedSizeFrom(0), NO_STORE);
        return tier != null && isOn() ? tier.status() : null;
    }

    /** Returns which remote segments are missing or damaged; null if none is known to be. */
    public DamagedSegments.@Nullable Summary damage() {
        return damage == null ? null : damage.summary();
    }

    // ---- the leader's requests

    /** Returns the partition's log start offset; -1 until it is known what is in the remote storage. */
    public long logStartOffset() {
        RemoteLog remote = remote();
        if (remote == null)
            return isOn() ? -1 : local.log().logStartOffset();
        // A predecessor may have deleted more records than this replica had heard of.
        return remote.isEmpty() ? Math.max(remote.startOffset(), local.log().logStartOffset())
                : remote.startOffset();
    }

    /** Returns whether records of clients are refused, because too many segments wait for the remote storage. */
    public boolean isRefusing() {
        return local.isBacklogExcessive() && !local.log().config().tiering().backlog().deletes();
    }

    /** Returns the result for a batch that the disk has no room for. */
    ProduceResult withoutRoom() {
        return isRefusing() ? ProduceResult.backlogFull(brokerId) : ProduceResult.diskFull(brokerId);
    }

    /** Gives the result of a consumer's fetch the partition's log start offset. */
    FetchedPartition complete(FetchedPartition read) {
        return isOn() && read.logStartOffset() >= 0 ? read.withLogStartOffset(Math.max(0, logStartOffset()))
                : read;
    }

    /** Returns whether a consumer asks for records that are not in the leader's own log any more. */
    boolean isRemote(PartitionFetch fetch) {
        return isOn() && fetch.fetchOffset() < local.log().logStartOffset();
    }

    /** Reads for a consumer from the remote storage. Without a result there it is woken once there is one. */
    FetchedPartition fetch(PartitionFetch fetch, boolean readCommitted, boolean atLeastOneBatch) {
        RemoteLog remote = remote();
        if (remote == null)
            return nothing(Rest.NONE);
        if (fetch.fetchOffset() < logStartOffset())
            return FetchedPartition.failed(Errors.OFFSET_OUT_OF_RANGE, logStartOffset());
        RemoteReads.Found found = reads().read(folder(), remote, local.log().logStartOffset(), fetch,
                atLeastOneBatch, wakeReaders);
        if (found == null)
            return nothing(Rest.NONE);
        if (found.isDamaged())
            return FetchedPartition.failed(Errors.CORRUPT_MESSAGE);
        if (found.isAtEnd())
            return PartitionReads.read(local, new PartitionFetch(fetch.reader(), local.log().logStartOffset(),
                    fetch.leaderEpoch(), PartitionFetch.NO_EPOCH, fetch.maxBytes()), atLeastOneBatch);
        return found.region() == null ? nothing(Rest.BATCH_TOO_LARGE)
                : new FetchedPartition(Errors.NONE, local.log().highWatermark(),
                        local.log().lastStableOffset(),
                        logStartOffset(), null, readCommitted ? found.aborted() : List.of(), found.region(),
                        Rest.IN_NEWER_SEGMENT);
    }

    private FetchedPartition nothing(Rest rest) {
        return new FetchedPartition(Errors.NONE, local.log().highWatermark(), local.log().lastStableOffset(),
                Math.max(0, logStartOffset()), null, List.of(), null, rest);
    }

    /**
     * Finds an offset, in the remote storage as far as it depends on that.
     *
     * @param inOwnLog finds it in the leader's own log
     */
    FoundOffset find(OffsetQuery query, Supplier<FoundOffset> inOwnLog) {
        long timestampMs = query.timestampMs();
        if (!isOn() || timestampMs == OffsetQuery.LATEST || timestampMs == OffsetQuery.EARLIEST_LOCAL)
            return inOwnLog.get();
        RemoteLog remote = remote();
        boolean isByTime = timestampMs >= 0 || timestampMs == OffsetQuery.MAX_TIMESTAMP;
        if (remote == null) // clients repeat other queries, as after any change of the leader
            return isByTime ? FoundOffset.PENDING : FoundOffset.failed(Errors.OFFSET_NOT_AVAILABLE);
        if (lacksStore && isByTime)
            return inOwnLog.get();
        if (timestampMs >= 0)
            return find(remote, timestampMs, inOwnLog);
        if (timestampMs == OffsetQuery.MAX_TIMESTAMP)
            return findNewest(remote, inOwnLog.get());
        if (timestampMs == OffsetQuery.LATEST_TIERED)
            return remote.isEmpty() ? FoundOffset.of(-1, -1, -1) : found(remote, remote.endOffset() - 1);
        if (timestampMs == OffsetQuery.EARLIEST_PENDING_UPLOAD)
            return found(remote, Math.max(remote.endOffset(), local.log().logStartOffset()));
        return timestampMs == OffsetQuery.EARLIEST ? found(remote, logStartOffset()) : inOwnLog.get();
    }

    private FoundOffset findNewest(RemoteLog remote, FoundOffset own) {
        long newestMs = remote.maxTimestampMs(local.log().logStartOffset());
        boolean isOwn = own.error() != Errors.NONE || own.isSearchUnfinished() || newestMs < 0
                || own.timestampMs() > newestMs;
        return isOwn ? own : find(remote, newestMs, () -> own);
    }

    private FoundOffset found(RemoteLog remote, long offset) {
        int epoch = remote.contains(offset) ? remote.epochAt(offset) : local.log().epochAt(offset);
        return FoundOffset.of(-1, offset, epoch);
    }

    private FoundOffset find(RemoteLog remote, long timestampMs, Supplier<FoundOffset> inOwnLog) {
        FoundOffset found = reads().find(folder(), remote, local.log().logStartOffset(), timestampMs,
                wakeReaders);
        return found == null ? inOwnLog.get() : found;
    }

    private String folder() {
        return local.remoteLocation().folder();
    }

    /** Returns the end offset of the greatest leader epoch that is not above {@code leaderEpoch} (KIP-279). */
    EpochEndOffset endOffsetForEpoch(int leaderEpoch) {
        RemoteLog remote = remote();
        long start = local.log().logStartOffset();
        if (remote == null || remote.isEmpty() || leaderEpoch >= local.log().epochAt(start))
            return local.log().endOffsetForEpoch(leaderEpoch);
        return remote.endOffsetForEpoch(leaderEpoch, start);
    }

    /** Deletes the records below an offset from the remote storage first; {@code then} deletes them here. Without a store the request times out. */
    void deleteBelow(long offset, Runnable then) {
        if (!isOn())
            then.run();
        else if (tier != null)
            tier.deleteBelow(offset, then);
    }

    private final class Callbacks implements LeaderTier.Replica {
        @Override
        public PartitionLog log() {
            return local.log();
        }

        @Override
        public void applyRetention() {
            retention.run();
        }

        @Override
        public void changed() {
            if (damage != null)
                damage.logChanged();
            wakeReaders.run();
        }

        @Override
        public void damaged(Damage found) {
            local.awaitRepair(found);
        }

        @Override
        public @Nullable DamagedSegments remoteDamage() {
            return damage;
        }
    }
}
