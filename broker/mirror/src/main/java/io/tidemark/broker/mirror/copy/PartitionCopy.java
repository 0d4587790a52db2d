package io.tidemark.broker.mirror.copy;

import io.tidemark.broker.peer.RetryPolicy;
import io.tidemark.common.id.Era;
import io.tidemark.common.metadata.record.MirrorBounds;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.CopyAdjustment;
import io.tidemark.common.mirror.CopyGaps;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.CopyState;
import io.tidemark.common.port.Clock;
import io.tidemark.common.task.Backoff;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.LeaderMirroring;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The copy of a partition on one shard, during one leader epoch of this cluster. It has a {@link CopySession}, waits
 * for the next one, or waits for the controllers to adjust the partition. Owned by the shard.
 */
final class PartitionCopy {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionCopy.class);
    private static final int FIRST_BACKOFF_MS = 50;
    private static final int MAX_BACKOFF_MS = 1_000;

    /** A halt may come from a broker with old metadata, or be remedied at the source. */
    private static final int HALT_RECHECK_MS = 3_000;

    /** After this time the status reports that the source returns no records below its high watermark. */
    private static final int MAX_STALL_MS = 5_000;

    private final Clock clock;
    private final CopyAssignment assignment;
    private final LeaderMirroring leader;
    private final CopyLag lag;
    private final UncheckedTime uncheckedTime = new UncheckedTime();

    /** The end of what earlier leaders or shards have copied, whose gaps are unknown; 0 if they have copied nothing. */
    private final long inheritedEnd;

    /** The end of the last response with a gap in this epoch; 0 if there was none. */
    private long observedGapEnd;
    private @Nullable CopySession session;
    private @Nullable Halt halt;
    private @Nullable CopyAdjustment adjustment;

    /** Why the last session has ended; null once the next one copies. */
    private @Nullable String interruption = "";
    private int verifiedEpoch = -1;
    private int failures;
    private long retryMs = Long.MIN_VALUE;
    private long sourceLogStart;
    private long lastAppendOffset;
    private long lastAppendMs;
    private boolean haveReplicasAgreed;
    private boolean isClosed;

    PartitionCopy(Clock clock, CopyAssignment assignment, LeaderMirroring leader) {
        this.clock = clock;
        this.assignment = assignment;
        this.leader = leader;
        lag = new CopyLag(clock, leader);
        inheritedEnd = isUntouched() ? 0 : leader.log().nextOffset();
        lastAppendMs = clock.monotonicMs();
    }

    CopyAssignment assignment() {
        return assignment;
    }

    TopicPartition partition() {
        return assignment.id().topicPartition();
    }

    /** Returns whether the log may be used now. */
    boolean isLeading() {
        return !isClosed && leader.isLeading();
    }

    /** Returns whether nothing has been copied since the log began. */
    boolean isUntouched() {
        return leader.log().nextOffset() == leader.bounds().getBaseOffset();
    }

    /** Does what waits for the followers. Called periodically. */
    void tick() {
        MirrorBounds bounds = leader.bounds();
        lag.update();
        if (bounds.hasTruncationOffset() && leader.doReplicasAgree())
            await(CopyAdjustment.newBuilder().setBounds(bounds.toBuilder().clearTruncationOffset()));
        leader.deleteBelow(
                Math.max(bounds.getLogStartOffset(), assignment.followsDeletes() ? sourceLogStart : 0));
    }

    void close() {
        isClosed = true;
    }

    // ---- sessions

    boolean needsLeader() {
        return session == null && !isWaitingForControllers() && clock.monotonicMs() >= retryMs;
    }

    /** Returns a new session with the source's leader, or null if none is needed. */
    @Nullable
    CopySession located(SourceLeader source) {
        if (session != null && !source.equals(session.source()) && source.epoch() >= session.source().epoch())
            reconnect();
        if (!needsLeader() || !ensureEraAfter(source.epoch()))
            return null;
        session = new CopySession(clock, this, leader, source);
        return session;
    }

    /** Returns whether a session is the current one; ends that if the log may not be used. */
    boolean confirm(CopySession asking) {
        if (!isLeading())
            reconnect();
        return asking.equals(session);
    }

    UncheckedTime uncheckedTime() {
        return uncheckedTime;
    }

    /** Ends the session; the next one may begin at once. */
    void reconnect() {
        endSession("", 0);
    }

    void interrupted(String problem) {
        endSession(problem, Backoff.doubledMs(FIRST_BACKOFF_MS, MAX_BACKOFF_MS, failures++));
    }

    void refused(Errors error) {
        if (error == Errors.OFFSET_OUT_OF_RANGE
                || (RetryPolicy.isRetriable(error) && error != Errors.CORRUPT_MESSAGE))
            interrupted("The source has answered " + error + ".");
        else
            halt(Halt.refused(error));
    }

    void halt(Halt reason) {
        if (halt == null || halt.state() != reason.state())
            LOG.error("Stopped mirroring {}: {}", partition(), reason.problem());
        halt = reason;
        endSession("", HALT_RECHECK_MS);
    }

    private void endSession(String problem, long pauseMs) {
        session = null;
        interruption = problem;
        retryMs = clock.monotonicMs() + pauseMs;
    }

    // ---- two histories

    /** Whether any replica may have compacted the log; each does so on its own. */
    boolean isCompacted() {
        return leader.log().config().compaction().isOn() || assignment.countsAsCompacted()
                || observedGapEnd > 0
                || leader.log().cleanedUpTo() > 0;
    }

    /** The epoch of the source's last leader that had all of this log; -1 if none is known. */
    int verifiedEpoch() {
        return verifiedEpoch;
    }

    /**
     * Called when epochs show that the source does not have this log's records from an offset on. A compacted log is
     * not truncated, since a replica may have removed earlier values in favour of these records.
     */
    void diverged(long offset) {
        PartitionLog log = leader.log();
        if (isCompacted())
            halt(Halt.divergedAfterCompaction(offset, log.logEndOffset()));
        else
            halt(Halt.diverged(offset, log.logEndOffset(), offset < log.logStartOffset() ? null
                    : leader.bounds().toBuilder().setTruncationOffset(offset).build()));
    }

    /** Called when the source's log begins after this one's end. */
    void overtaken(long baseOffset, long logStartOffset) {
        MirrorBounds bounds = leader.bounds().toBuilder().setBaseOffset(baseOffset)
                .setLogStartOffset(logStartOffset).build();
        if (isUntouched() || assignment.followsDeletes())
            await(CopyAdjustment.newBuilder().setBounds(bounds));
        else
            halt(Halt.overtaken(leader.log().logEndOffset(), bounds));
    }

    // ---- adjustments

    /** What the controllers must change before the copy can go on. */
    Optional<CopyAdjustment> adjustment() {
        return Optional.ofNullable(adjustment);
    }

    private boolean isWaitingForControllers() {
        return adjustment != null || leader.bounds().hasTruncationOffset();
    }

    /** Returns whether this leader's era is after that of an epoch of the source; otherwise asks for such an era. */
    private boolean ensureEraAfter(int sourceEpoch) {
        if (Era.of(sourceEpoch) < Era.of(assignment.leaderEpoch()))
            return true;
        if (Era.of(sourceEpoch) < Era.MAX)
            await(CopyAdjustment.newBuilder().setEra(Era.of(sourceEpoch) + 1));
        else
            halt(Halt.lastEra(sourceEpoch));
        return false;
    }

    private void await(CopyAdjustment.Builder wanted) {
        adjustment = wanted.setTopicId(UuidValues.of(assignment.id().topicId()))
                .setPartition(partition().partition())
                .setLeaderEpoch(assignment.leaderEpoch()).build();
        halt = null;
        reconnect();
    }

    // ---- appending

    /** Returns 0 if more may be fetched; otherwise for how long the disk or the followers have held it. */
    long heldMs() {
        haveReplicasAgreed = haveReplicasAgreed || leader.doReplicasAgree();
        // A follower may have these offsets from before a compaction, with the same epochs. It must truncate them first.
        boolean mayFetch = (haveReplicasAgreed || !isCompacted()) && leader.hasRoom()
                && leader.log().highWatermark() >= lastAppendOffset;
        return mayFetch ? 0 : Math.max(1, clock.monotonicMs() - lastAppendMs);
    }

    /**
     * Appends the batches that follow this log, if there are any.
     *
     * @param sourceEpoch that of the leader which has sent them
     * @param sentMs when their fetch was sent
     */
    void append(SourceBatches batches, int sourceEpoch, long sentMs) {
        lag.update();
        if (!batches.isEmpty() && !(mayAppend(batches) && store(batches)))
            return;
        if (halt != null)
            LOG.info("Resumed mirroring {}", partition());
        halt = null;
        interruption = null;
        failures = 0;
        verifiedEpoch = sourceEpoch;
        sourceLogStart = batches.logStartOffset();
        lag.observed(batches.highWatermark(), sentMs);
    }

    private boolean mayAppend(SourceBatches batches) {
        PartitionLog log = leader.log();
        if (batches.first().baseOffset() < log.nextOffset()) {
            halt(Halt.otherBatch(log.nextOffset()));
            return false;
        }
        boolean hasGap = batches.hasGapsFrom(log.nextOffset());
        if (hasGap && !isCompacted()) {
            // The source may have compacted the topic only for a while, which a later leader must know.
            await(CopyAdjustment.newBuilder().setCompacted(true));
            return false;
        }
        if (hasGap)
            observedGapEnd = batches.nextOffset();
        return ensureEraAfter(batches.makeEpochsAscend(log.latestEpoch()));
    }

    private boolean store(SourceBatches batches) {
        lastAppendOffset = leader.log().nextOffset();
        lastAppendMs = clock.monotonicMs();
        uncheckedTime.adapt();
        lag.appending(batches.first().maxOrBaseTimestamp());
        String refusal = leader.append(batches.bytes());
        if (refusal != null)
            halt(Halt.notStored(refusal));
        return refusal == null;
    }

    // ---- status

    CopyProgress progress(boolean isPaused) {
        PartitionLog log = leader.log();
        CopyProgress.Builder progress = CopyProgress.newBuilder().setTopic(partition().topic())
                .setPartition(partition().partition()).setLeaderEpoch(assignment.leaderEpoch())
                .setLogStartOffset(log.logStartOffset()).setHighWatermark(log.highWatermark())
                .setLogEndOffset(log.nextOffset()).setSourceLogStartOffset(sourceLogStart)
                .setTopicId(UuidValues.of(assignment.id().topicId()))
                .setGaps(CopyGaps.newBuilder().setCompacted(isCompacted()).setObserved(observedGapEnd > 0)
                        .setEndOffset(isCompacted() ? Math.max(inheritedEnd, observedGapEnd) : 0));
        lag.describe(progress, interruption == null);
        if (halt != null)
            return halt.describe(progress).build();
        if (isPaused)
            return progress.setState(CopyState.PAUSED).build();
        return progress.setState(interruption == null ? CopyState.COPYING : CopyState.CONNECTING)
                .setProblem(obstacle(progress.hasLagRecords())).build();
    }

    private String obstacle(boolean isLagKnown) {
        if (!leader.hasRoom())
            return "The leader's disk is full; see 'tidemark cluster status'.";
        if (leader.isUnderMinIsr())
            return "Fewer than min.insync.replicas are in sync here; see 'tidemark cluster status'.";
        if (session != null && session.stalledMs() > MAX_STALL_MS)
            return "The source returns no records from offset " + leader.log().nextOffset()
                    + " on, although its log ends later. Check its disks; if compaction has removed its last batch, write a record there.";
        return Objects.requireNonNullElse(interruption, isLagKnown ? ""
                : "No fetch has completed for some seconds: the source does not answer, or the throttle is very low.");
    }

    /**
     * Limits the time between two fetches by name, which do not notice a recreated topic: a new one may have grown to
     * the copy's end meanwhile. The limit follows a slow link or a throttle, since otherwise no response would ever be
     * used. Owned by the shard.
     */
    static final class UncheckedTime {
        private static final long MIN_LIMIT_MS = 1_000;

        private long limitMs = MIN_LIMIT_MS;
        private long lastMs;

        /** Returns whether a response may be used that arrives so long after the previous fetch was sent. */
        boolean admit(long elapsedMs) {
            lastMs = elapsedMs;
            if (elapsedMs <= limitMs)
                return true;
            adapt();
            return false;
        }

        /** Sets the limit by the last response; called if that had new records, as those take longest. */
        void adapt() {
            limitMs = Math.max(MIN_LIMIT_MS, 2 * lastMs);
        }
    }
}
