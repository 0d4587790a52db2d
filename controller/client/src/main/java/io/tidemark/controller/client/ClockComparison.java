package io.tidemark.controller.client;

/** Receives how far this node's clock is ahead of those of most nodes, on the broker's shard. Must not block. */
public interface ClockComparison {
    /**
     * Called after each pull of metadata from a controller that compares clocks.
     *
     * @param wallMs what the clock showed when the pull was sent
     * @param atNanos when that was, by the monotonic clock
     * @param aheadMs how far it was ahead; negative if it was behind
     */
    void onCompared(long wallMs, long atNanos, long aheadMs);
}
