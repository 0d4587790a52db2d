package io.tidemark.controller.rpc;

/** Counts the bytes of incomplete frames, over all connections to a port. Confined to the event loop. */
final class PartialFrames {
    /** Room for a few frames of the maximum length at once; a connection that exceeds the limit is closed. */
    static final int MAX_BYTES = 64 << 20;

    private long bytes;

    /**
     * Adds to the count, or subtracts when the delta is negative. Returns false when an increase exceeds the limit.
     */
    boolean add(int delta) {
        bytes += delta;
        return delta <= 0 || bytes <= MAX_BYTES;
    }
}
