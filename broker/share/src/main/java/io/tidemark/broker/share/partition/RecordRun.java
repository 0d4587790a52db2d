package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.StateBatch;

/**
 * Neighbouring offsets in the same condition.
 *
 * @param last inclusive
 * @param isStored whether the stored state agrees, or a write that makes it agree is on its way
 */
record RecordRun(long first, long last, RecordCondition condition, boolean isStored) {
    long count() {
        return last - first + 1;
    }

    /** Returns the part of this run from one offset to another, which must be within it. */
    RecordRun part(long from, long to) {
        return new RecordRun(from, to, condition, isStored);
    }

    /** Returns the run in a condition that is not stored yet. */
    RecordRun changed(RecordCondition to) {
        return new RecordRun(first, last, to, false);
    }

    /** Returns the run in a condition that does not have to be stored by itself. */
    RecordRun held(RecordCondition to) {
        return new RecordRun(first, last, to, isStored);
    }

    RecordRun stored(boolean stored) {
        return new RecordRun(first, last, condition, stored);
    }

    boolean isLike(RecordRun other) {
        return isStored == other.isStored && condition.equals(other.condition);
    }

    StateBatch toBatch() {
        return new StateBatch(first, last, condition.toStore(), condition.countToStore());
    }
}
