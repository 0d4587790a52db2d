package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.StateBatch;

/**
 * Neighbouring offsets in the same condition.
 *
 * @param last inclusive
 * @param isStored whether the stored state agrees, or a write that makes it agree is on its way
 * @param isBlocked whether the records are undecided, and wait for their {@link RecordAdmission}
 */
record RecordRun(long first, long last, RecordCondition condition, boolean isStored, boolean isBlocked) {
    RecordRun {
        isBlocked = isBlocked && !condition.isFinal();
    }

    /** Whether the records can be delivered. */
    boolean isReady() {
        return condition.phase() == RecordCondition.Phase.AVAILABLE && !isBlocked;
    }

    long count() {
        return last - first + 1;
    }

    /** Returns the part of this run from one offset to another, which must be within it. */
    RecordRun part(long from, long to) {
        return new RecordRun(from, to, condition, isStored, isBlocked);
    }

    /** Returns the first records of this run. */
    RecordRun atMost(long records) {
        return records < count() ? part(first, first + records - 1) : this;
    }

    /** Returns the run in a condition that is not stored yet. */
    RecordRun changed(RecordCondition to) {
        return new RecordRun(first, last, to, false, isBlocked);
    }

    /** Returns the run in a condition that does not have to be stored by itself. */
    RecordRun held(RecordCondition to) {
        return new RecordRun(first, last, to, isStored, isBlocked);
    }

    RecordRun stored(boolean stored) {
        return new RecordRun(first, last, condition, stored, isBlocked);
    }

    RecordRun blocked(boolean blocked) {
        return new RecordRun(first, last, condition, isStored, blocked);
    }

    boolean isLike(RecordRun other) {
        return isStored == other.isStored && isBlocked == other.isBlocked
                && condition.equals(other.condition);
    }

    /** Returns the run as it is stored, given what the wall clock is ahead of the monotonic one. */
    StateBatch toBatch(long wallOffsetMs, boolean withReason) {
        long retryAtMs = condition.phase() == RecordCondition.Phase.BACKING_OFF
                ? condition.untilMs() + wallOffsetMs : StateBatch.NO_PAUSE;
        return new StateBatch(first, last, condition.toStore(), condition.countToStore(),
                condition.cause().isByConsumer() ? -retryAtMs : retryAtMs,
                withReason ? condition.cause().reason() : "");
    }
}
