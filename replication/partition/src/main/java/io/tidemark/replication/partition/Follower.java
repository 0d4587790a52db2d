package io.tidemark.replication.partition;

import io.tidemark.common.id.Era;
import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.metadata.Mirroring;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.record.AppendOutcome.Refused;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.replica.LogTrimming;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.LeaderResponse;
import java.nio.ByteBuffer;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A replica that follows in one leader epoch. It appends the leader's batches unchanged. Its fetch offset
 * acknowledges what it has replicated, so a synced log reports only flushed records, and every log
 * reports the log start offset that would survive a crash. It serves consumers below the high watermark that the
 * leader has reported. Owned by the shard.
 */
final class Follower implements PartitionRole {

    /** Stands for the leader's high watermark before its first report. */
    private static final long UNREPORTED = Long.MAX_VALUE;

    /** All followers for which no writer waits are one writer of their disk. */
    private static final Object CATCHING_UP = new Object();
    private static final Logger LOG = LoggerFactory.getLogger(Follower.class);

    private final int brokerId;
    private final LocalReplica local;
    private final PendingFetches pendingFetches;
    private final LogTrimming trimming;

    /** Invariant: the leader epoch stays the same, the partition epoch rises, and this broker is not the leader. */
    private PartitionRegistration registration;

    /** The high watermark that the leader reported last in this epoch. */
    private long leaderHighWatermark = UNREPORTED;

    /** The response whose batches are staged, until the end of the turn. Invariant: no other is appended meanwhile. */
    private @Nullable LeaderResponse staged;

    private boolean isWaitingForStore;

    /** The fetcher asks several times for each position. */
    private @Nullable FetchPosition lastPosition;

    Follower(int brokerId, LocalReplica local, PendingFetches pendingFetches, LogTrimming trimming,
            PartitionRegistration registration) {
        this.brokerId = brokerId;
        this.local = local;
        this.pendingFetches = pendingFetches;
        this.trimming = trimming;
        this.registration = registration;
        local.log().removeEmptyEpochs();
        local.flushIfDue();
    }

    int leaderEpoch() {
        return registration.leaderEpoch();
    }

    PartitionRegistration registration() {
        return registration;
    }

    void update(PartitionRegistration later) {
        if (later.leaderEpoch() != leaderEpoch() || !later.isLaterThan(registration)
                || later.isLedBy(brokerId))
            throw local.fault("follows by " + registration + ", and was updated to " + later);
        registration = later;
    }

    /** Suspends its fetches while the remote storage is asked where its log begins. */
    void awaitStore() {
        isWaitingForStore = true;
    }

    /** Lets it fetch again, because the remote storage gave no usable answer. */
    void stopAwaitingStore() {
        isWaitingForStore = false;
    }

    /** Returns whether it lacks committed records. Until the leader has reported any, only the ISR can tell. */
    boolean isBehind() {
        return leaderHighWatermark == UNREPORTED ? !registration.isr().contains(brokerId)
                : local.log().logEndOffset() < leaderHighWatermark;
    }

    /**
     * A slow disk is shared equally among writers. A follower that producers wait for, because it is in the ISR or the ISR
     * is too small, gets its topic's share. All other followers share one.
     */
    Object diskWriter() {
        boolean isAwaited = registration.isr().contains(brokerId)
                || registration.isr().size() < local.minInsyncReplicas(registration.replicas().size());
        return isAwaited ? local.id().topicId() : CATCHING_UP;
    }

    /**
     * Returns whether the disk has room for more records of this partition. Without it the follower fetches only
     * offsets, and leaves the ISR, so that the others go on.
     */
    boolean hasRoom() {
        return switch (local.room()) {
            case FOR_ALL, FOR_ACCEPTED -> true;
            case FOR_COORDINATORS -> Topic.isInternal(local.id().topic());
            case FOR_METADATA -> false;
        };
    }

    /** Returns whether it can append a response of its leader. */
    boolean isReceptive() {
        return registration.hasLeader() && staged == null && !isWaitingForStore;
    }

    /** Returns whether it may fetch from the end of its log. Starts a flush if one is needed first. */
    boolean isReady() {
        if (!isReceptive())
            return false;
        if (local.replicatedOffset() == local.log().logEndOffset())
            return true;
        local.flushIfDue();
        return false;
    }

    /** Returns the position after the records that it has replicated, or null if it is not receptive. */
    @Nullable
    FetchPosition replicated() {
        return positionAt(local.replicatedOffset());
    }

    /** Returns the position that the next response must continue, or null if it is not receptive. */
    @Nullable
    FetchPosition logEnd() {
        return positionAt(local.log().logEndOffset());
    }

    private @Nullable FetchPosition positionAt(long offset) {
        if (!isReceptive())
            return null;
        int epoch = local.log().epochBefore(offset);
        long start = local.log().durableLogStartOffset();
        long unverified = unverifiedOffset();
        boolean hasRoom = hasRoom();
        FetchPosition last = lastPosition;
        if (last == null || last.leader() != registration.leader() || last.fetchOffset() != offset
                || last.lastFetchedEpoch() != epoch || last.logStartOffset() != start
                || last.unverifiedOffset() != unverified || last.hasRoom() != hasRoom)
            lastPosition = new FetchPosition(registration.leader(), leaderEpoch(), offset, epoch, start,
                    unverified,
                    hasRoom);
        return lastPosition;
    }

    /**
     * Two leaders of a mirror may copy the same offsets before and after the source has compacted them. So epochs say
     * nothing about such records above the high watermark, until the leader has accepted a fetch.
     */
    private long unverifiedOffset() {
        Mirroring mirroring = registration.mirroring();
        if (mirroring == null || leaderHighWatermark != UNREPORTED)
            return FetchReader.Follower.ALL_VERIFIED;
        PartitionLog log = local.log();
        boolean isCompacted = mirroring.countsAsCompacted() || log.config().compaction().isOn();
        return isCompacted && Era.of(log.epochOfLastRecord()) < mirroring.era() ? log.highWatermark()
                : FetchReader.Follower.ALL_VERIFIED;
    }

    FollowerStep fetched(FetchPosition sent, LeaderResponse response) {
        boolean fits = staged == null && !isWaitingForStore
                && sent.leaderEpoch() == registration.leaderEpoch()
                && sent.fetchOffset() == local.log().logEndOffset()
                && (response.diverging() == null
                        || sent.lastFetchedEpoch() == local.log().epochOfLastRecord());
        if (!fits)
            return FollowerStep.Continue.INSTANCE;
        if (response.error() == Errors.OFFSET_OUT_OF_RANGE)
            return outOfRange(response);
        if (response.error() != Errors.NONE)
            return FollowerStep.Continue.INSTANCE;
        leaderHighWatermark = response.highWatermark();
        if (response.diverging() != null)
            return diverged(response.diverging(), response.logStartOffset());
        if (!response.records().hasRemaining() || !hasRoom()) {
            applyLeaderOffsets(response);
            return FollowerStep.Continue.INSTANCE;
        }
        return append(response);
    }

    /** Appends records that start at the log end offset. */
    FollowerStep append(LeaderResponse response) {
        if (staged != null)
            throw local.fault("appends a second response before the first is written");
        long base = baseOffsetAcrossStart(response.records());
        if (base >= 0)
            return new FollowerStep.RestartAt(base, response.copy());
        if (local.log()
                .appendAsFollower(response.records()) instanceof Refused(Errors error, String sentence)) {
            LOG.error("{} rejected the records from leader {} of epoch {} ({}): {}", local.id(),
                    registration.leader(), registration.leaderEpoch(), error, sentence);
            return FollowerStep.Continue.INSTANCE;
        }
        staged = response;
        return FollowerStep.Write.INSTANCE;
    }

    /**
     * Returns the base offset of the leader's first batch if this log is empty and its start offset lies inside that
     * batch, else -1. After DeleteRecords a leader's log can start inside a batch, and a follower that starts at the
     * leader's log start offset cannot append that batch.
     */
    private long baseOffsetAcrossStart(ByteBuffer records) {
        long end = local.log().logEndOffset();
        if (local.log().logStartOffset() < end || records.remaining() < RecordBatch.HEADER_BYTES)
            return -1;
        RecordBatch first = new RecordBatch().wrap(records, records.position());
        return first.baseOffset() < end && first.nextOffset() > end ? first.baseOffset() : -1;
    }

    private FollowerStep diverged(EpochEndOffset leader, long leaderStartOffset) {
        if (LOG.isDebugEnabled())
            LOG.debug("{} ends at {} and has {}; it diverges from leader {}, which starts at {} and has {}",
                    local.id(), local.log().logEndOffset(),
                    local.log().endOffsetForEpoch(leader.leaderEpoch()),
                    registration.leader(), leaderStartOffset, leader);
        if (leader.endOffset() < leaderStartOffset)
            return restartAt(leaderStartOffset);
        long cut = truncationOffset(local.log(), leader);
        if (cut < local.log().highWatermark()) {
            LOG.warn(
                    "Truncating {} to offset {}, below its high watermark {}: leader {} of epoch {} reports"
                            + " that its epoch {} ends at {}",
                    local.id(), cut, local.log().highWatermark(), registration.leader(),
                    registration.leaderEpoch(), leader.leaderEpoch(), leader.endOffset());
        }
        return new FollowerStep.TruncateTo(cut);
    }

    /**
     * The leader has returned its greatest epoch that is not above that of this log's last record, and where it ends. If this
     * log has that epoch too, both agree up to the smaller end. If not, they agree at most up to the end of its next smaller
     * epoch, which the leader checks in the next round. So each round removes at least one batch, and none that the leader
     * has (KIP-101, KIP-279, KIP-320, KIP-595).
     */
    private static long truncationOffset(PartitionLog log, EpochEndOffset leader) {
        EpochEndOffset own = log.endOffsetForEpoch(leader.leaderEpoch());
        if (own.equals(EpochEndOffset.UNDEFINED))
            return Math.min(leader.endOffset(), log.logEndOffset());
        long end = own.leaderEpoch() == leader.leaderEpoch() ? Math.min(own.endOffset(), leader.endOffset())
                : own.endOffset();
        return Math.min(end, log.logEndOffset());
    }

    /** Restarts the log only if it ends before the leader's log starts: only then do the two have nothing in common. */
    private FollowerStep outOfRange(LeaderResponse response) {
        if (response.logStartOffset() > local.log().logEndOffset())
            return restartAt(response.logStartOffset());
        LOG.error("{} ends at offset {} of epoch {}, which leader {} of epoch {} does not know",
                local.id(),
                local.log().logEndOffset(), local.log().epochOfLastRecord(), registration.leader(),
                registration.leaderEpoch());
        return FollowerStep.Continue.INSTANCE;
    }

    private FollowerStep restartAt(long leaderStartOffset) {
        return local.log().config().tiering().isOn() ? new FollowerStep.RestartFromStore(leaderStartOffset)
                : new FollowerStep.RestartAt(leaderStartOffset, null);
    }

    /** Writes the staged batches. */
    void endTurn() {
        LeaderResponse response = staged;
        if (response == null)
            return;
        local.log().write();
        staged = null;
        local.flushIfDue();
        applyLeaderOffsets(response);
    }

    /** Applies the leader's high watermark and log start offset, as far as they lie within this log. */
    private void applyLeaderOffsets(LeaderResponse response) {
        long before = local.log().highWatermark();
        local.log().advanceHighWatermark(response.highWatermark());
        if (local.log().highWatermark() > before)
            pendingFetches.wake();
        long start = Math.min(response.logStartOffset(), local.log().highWatermark());
        if (start > local.log().logStartOffset())
            trimming.deleteBelow(start);
    }
}
