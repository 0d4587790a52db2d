package io.tidemark.replication.flow;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How far a leader is ahead of its followers, and how that affects its writers.
 *
 * @param unreplicatedBytes an estimate of the bytes above the high watermark
 * @param heldWrites the batches that are held back now
 * @param heldMsByCause the time in which any batch was held back, since the replica was opened
 * @param cause why a batch was last held back; null unless that was within the last few seconds
 * @param heaviestWriter the client that has sent most of the bytes that were held back, or one of them if none has sent
 *     more than half; empty without a cause
 * @param isPaced whether the writers' rate is limited now, so that a follower outside the ISR catches up
 * @param hasUnreplicatedAcks whether a write with acks 0 or 1 has been appended since the followers last had everything
 */
public record BackpressureView(long unreplicatedBytes, int heldWrites, Map<WaitCause, Long> heldMsByCause,
        @Nullable WaitCause cause, String heaviestWriter, boolean isPaced, boolean hasUnreplicatedAcks) {

    /** Returns whether a batch was held back within the last few seconds. */
    public boolean isActive() {
        return cause != null;
    }

    /** Returns the total time in which any batch was held back. */
    public long heldMs() {
        return heldMsByCause.values().stream().mapToLong(Long::longValue).sum();
    }
}
