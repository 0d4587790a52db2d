package io.tidemark.controller.rpc;

import java.util.concurrent.atomic.AtomicLong;

/** Counts the bytes of incomplete frames, over all connections to a port. Safe on any thread. */
final class PartialFrames {
    /** Room for a few frames of the maximum length at once; a connection that exceeds the limit is closed. */
    static final int MAX_BYTES = 64 << 20;

    private final AtomicLong bytes = new AtomicLong();

    /**
     * Adds to the count, or subtracts when the delta is negative. Returns false when an increase exceeds the limit.
     */
    boolean add(int delta) {
        return delta == 0 || bytes.addAndGet(delta) <= MAX_BYTES || delta < 0;
    }
}
