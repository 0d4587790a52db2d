package io.tidemark.broker.mirror.copy;

import io.tidemark.common.port.Clock;
import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.partition.LeaderMirroring;
import io.tidemark.replication.record.RecordBatch;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Copies a partition from one leader of the source, over one connection. It appends nothing before it has checked that
 * the source's log continues this one, and ends with the first error, after which that may no longer hold. Owned by
 * the shard.
 *
 * <pre>
 *   FIND_EPOCH_END --> COMPARE ---------------------------> COPY
 *                         | out of range                    |  ^
 *                         +--------> FIND_START <-----------+  | the source's first batch is the next one
 *                                        +-------> READ_START -+
 * </pre>
 */
final class CopySession {
    /** What the next request is for. */
    enum Step {
        /** Asks where an epoch of this log ends at the source. */
        FIND_EPOCH_END,
        /** Fetches from this log's last record on. */
        COMPARE,
        /** Asks for the source's log start offset. */
        FIND_START,
        /** Fetches from there; the first batch may begin earlier. */
        READ_START,
        /** Fetches from this log's end on. */
        COPY
    }

    private static final int LOAD_POLL_MS = 20;

    private final Clock clock;
    private final PartitionCopy copy;
    private final LeaderMirroring leader;
    private final SourceLeader source;
    private Step step;
    private int askedEpoch;
    private long sourceStart;

    /** Where the epochs have shown a divergence that the next fetch must confirm; -1 if they have not. */
    private long divergedOffset = -1;
    private long fetchedMs;
    private boolean isByName;

    /** Whether the last comparison had to wait for a load of this log's last batch. */
    private boolean isLoading;

    /** When the last fetch that has succeeded was sent, or else the request for the leader. */
    private long checkedMs;

    /** Whether the last response had no records, although the source's log ends later. */
    private boolean isStarved;

    /** The high watermark of the responses that had room for records and none; -1 if the last one had records. */
    private long stalledEnd = -1;
    private long stalledSinceMs;

    CopySession(Clock clock, PartitionCopy copy, LeaderMirroring leader, SourceLeader source) {
        this.clock = clock;
        this.copy = copy;
        this.leader = leader;
        this.source = source;
        askedEpoch = leader.log().epochOfLastRecord();
        if (copy.isCompacted())
            askedEpoch = Math.max(askedEpoch, copy.verifiedEpoch());
        step = hasRecords() ? Step.FIND_EPOCH_END : Step.COPY;
        checkedMs = source.askedMs();
    }

    /** Returns whether the session goes on, which the other methods require. If not, it never does again. */
    boolean confirm() {
        return copy.confirm(this);
    }

    TopicPartition partition() {
        return copy.partition();
    }

    SourceLeader source() {
        return source;
    }

    Step step() {
        return step;
    }

    int askedEpoch() {
        return askedEpoch;
    }

    /** As {@link PartitionCopy#heldMs}. A comparison that waits for the disk would discard what is fetched. */
    long heldMs() {
        return step == Step.COMPARE && isLoading && leader.isLastBatchLoading() ? LOAD_POLL_MS
                : copy.heldMs();
    }

    /** Returns the offset for a fetch that is sent now. */
    long beginFetch(boolean isByTopicId) {
        isByName = !isByTopicId;
        fetchedMs = clock.monotonicMs();
        return switch (step) {
            case COMPARE -> end() - 1;
            case READ_START -> sourceStart;
            default -> end();
        };
    }

    private long end() {
        return leader.log().nextOffset();
    }

    private boolean hasRecords() {
        return leader.log().logStartOffset() < end();
    }

    // ---- responses

    /**
     * A replica that has copied a compacted log has inexact ends for the epochs in its gaps. So a compacted copy first
     * asks for its verified epoch: a log that has that epoch continues the log of its leader, and so this one.
     */
    void onEpochEnd(EpochEndOffset theirs) {
        int lastEpoch = leader.log().epochOfLastRecord();
        if (askedEpoch <= lastEpoch)
            findCommonEpoch(theirs);
        else if (theirs.leaderEpoch() == askedEpoch && theirs.endOffset() >= end())
            step = Step.COMPARE;
        else
            askedEpoch = lastEpoch;
    }

    /** Goes back to an epoch that both logs have, as a follower does (KIP-279), but truncates nothing. */
    private void findCommonEpoch(EpochEndOffset theirs) {
        if (theirs.endOffset() < 0 || theirs.leaderEpoch() < 0 || theirs.leaderEpoch() > askedEpoch
                || !hasRecords()) {
            step = Step.COMPARE;
            return;
        }
        EpochEndOffset own = leader.log().endOffsetForEpoch(theirs.leaderEpoch());
        long common = Math.min(own.endOffset(), theirs.endOffset());
        if (own.leaderEpoch() < theirs.leaderEpoch())
            askedEpoch = own.leaderEpoch();
        else if (common < end())
            suspectDivergence(common);
        else
            step = Step.COMPARE;
    }

    /**
     * OffsetForLeaderEpoch has no topic id, so its answer may be about a successor of the topic. An operator is offered
     * to discard records only after a fetch has shown that the topic is still the same.
     */
    private void suspectDivergence(long offset) {
        divergedOffset = offset;
        step = Step.COMPARE;
        if (copy.isCompacted())
            copy.diverged(offset);
    }

    void onStart(long offset) {
        sourceStart = offset;
        if (offset >= end())
            step = Step.READ_START;
        else
            copy.halt(Halt.shorter(end()));
    }

    boolean isStarved() {
        return isStarved;
    }

    /** Returns for how long the source has returned no records below its high watermark. */
    long stalledMs() {
        return stalledEnd < 0 ? 0 : clock.monotonicMs() - stalledSinceMs;
    }

    /**
     * Returns the batches of a response, or an empty batch in place of those that compaction has removed from the end
     * of the source's log (KAFKA-17076). Only Kafka proves that by an empty response, and only for a compacted topic,
     * which has no remote storage. Other servers also send one while they load records.
     *
     * @param hadRoom whether the response would have had a batch of any size
     */
    SourceBatches withEndGapFilled(SourceBatches batches, boolean hadRoom, boolean isFromKafka) {
        long from = step == Step.READ_START ? sourceStart : end();
        isStarved = batches.isEmpty() && batches.highWatermark() > from;
        if (isStarved && !hadRoom)
            return batches;
        if (stalledEnd < 0)
            stalledSinceMs = clock.monotonicMs();
        boolean isRepeated = isStarved && stalledEnd == batches.highWatermark();
        stalledEnd = isStarved ? batches.highWatermark() : -1;
        return isRepeated && isFromKafka && leader.log().config().compaction().isOn()
                ? batches.withEmptyBatch(from, source.epoch()) : batches;
    }

    /** @param isAll whether the response had room for more, so that the source has nothing else */
    void onFetched(SourceBatches batches, boolean isAll) {
        long elapsedMs = clock.monotonicMs() - checkedMs;
        checkedMs = fetchedMs;
        if (isByName && !copy.uncheckedTime().admit(elapsedMs)) {
            copy.reconnect();
        } else if (divergedOffset >= 0) {
            copy.diverged(divergedOffset);
        } else if (batches.isUnreadable()) {
            copy.halt(Halt.unreadable(end()));
        } else if (batches.highWatermark() < end()) {
            copy.interrupted("The source's high watermark is " + batches.highWatermark() + ", below offset "
                    + end() + ".");
        } else if (step == Step.COPY
                || (step == Step.COMPARE ? compare(batches, isAll) : joinStart(batches))) {
            step = Step.COPY;
            batches.skipBelow(end());
            copy.append(batches, source.epoch(), fetchedMs);
        }
    }

    /** Returns whether the source has this log's last batch, or has compacted it away. */
    private boolean compare(SourceBatches batches, boolean isAll) {
        batches.skipBelow(end() - 1);
        if (batches.isEmpty())
            return isAll && batches.highWatermark() == end();
        isLoading = leader.isLastBatchLoading();
        if (isLoading)
            return false; // the next response is compared
        RecordBatch own = leader.lastBatch();
        if (own == null || batches.first().baseOffset() >= end() || batches.beginsWith(own))
            return confirm();
        copy.halt(Halt.otherBatch(own.baseOffset()));
        return false;
    }

    /** Returns whether the source's log begins no later than this one ends. */
    private boolean joinStart(SourceBatches batches) {
        batches.skipBelow(sourceStart);
        if (batches.isEmpty() && batches.highWatermark() != sourceStart)
            return false;
        long base = batches.isEmpty() ? sourceStart : Math.min(sourceStart, batches.first().baseOffset());
        if (base > end() || (sourceStart > leader.bounds().getLogStartOffset() && copy.isUntouched())) {
            copy.overtaken(base, sourceStart);
            return false;
        }
        return true;
    }

    void onError(Errors error) {
        if (error == Errors.OFFSET_OUT_OF_RANGE && divergedOffset >= 0)
            copy.diverged(divergedOffset);
        else if (error == Errors.OFFSET_OUT_OF_RANGE && (step == Step.COPY || step == Step.COMPARE))
            step = Step.FIND_START;
        else
            copy.refused(error);
    }

    void interrupted(String problem) {
        copy.interrupted(problem);
    }
}
