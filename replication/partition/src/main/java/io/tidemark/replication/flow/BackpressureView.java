package io.tidemark.replication.flow;

/**
 * How far a leader is ahead of its followers, and how that affects its writers.
 *
 * @param unreplicatedBytes an estimate of the bytes above the high watermark
 * @param heldWrites the batches that are held back now
 * @param heldMs the total time in which any batch was held back, since the replica was opened
 * @param isActive whether a batch was held back within the last few seconds
 * @param heaviestWriter the client that has sent most of the bytes that were held back, or one of them if none has sent
 *     more than half; empty unless {@code isActive}
 * @param isPaced whether the writers' rate is limited now, so that a follower outside the ISR catches up
 * @param hasOverrun whether a write has passed the full window at its deadline since the followers last had everything
 */
public record BackpressureView(long unreplicatedBytes, int heldWrites, long heldMs, boolean isActive,
        String heaviestWriter, boolean isPaced, boolean hasOverrun) {}
