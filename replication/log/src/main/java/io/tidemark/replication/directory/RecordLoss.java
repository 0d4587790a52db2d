package io.tidemark.replication.directory;

import org.apache.kafka.common.Uuid;

/**
 * Records that a replica has lost, or may have lost.
 *
 * @param topicId the zero id while the loss is pending
 * @param startOffset the offset at which the log ended after the loss
 * @param endOffset a high watermark from before the loss. Checkpoints lag, so later records may be gone too
 * @param sinceMs the wall-clock time at which it got its state
 */
public record RecordLoss(Uuid topicId, State state, Cause cause, long startOffset, long endOffset,
        long sinceMs) {
    /** What the loss means for the partition, the worst first. */
    public enum State {
        /** The partition has continued without the records. */
        LOST,
        /** The partition has continued from this log, and nothing shows whether the log was longer. */
        POSSIBLY_LOST,
        /** The replica has neither led nor been in sync since. */
        PENDING,
        /** The replica has the records again. */
        RESTORED
    }

    /** How the replica has lost the records. */
    public enum Cause {
        /** The start has found less than was on disk: one of the {@link LostLogs}. */
        FILES,
        /** The machine may have lost what was not synced. */
        POWER_FAILURE,
        /** The replica was truncated, because a leader lacks the records. */
        ELECTION
    }

    /** Whether the high watermark shows that committed records were among them. */
    public boolean isProven() {
        return startOffset < endOffset;
    }

    /** Whether it means nothing yet: a start suspects every log after a power failure, before it knows their settings. */
    public boolean isSuspicion() {
        return state == State.PENDING && cause == Cause.POWER_FAILURE;
    }

    /** Returns this loss with the offsets of another one included. */
    RecordLoss including(RecordLoss other) {
        return new RecordLoss(topicId, state, cause, Math.min(startOffset, other.startOffset),
                Math.max(endOffset, other.endOffset), sinceMs);
    }
}
