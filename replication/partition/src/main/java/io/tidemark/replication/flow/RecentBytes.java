package io.tidemark.replication.flow;

/**
 * Estimates the bytes of a sliding period. What was counted fades evenly within one period after the last addition, so
 * an addition replaces the part of the estimate that its bytes took to arrive. A steady rate therefore gives the right
 * estimate just after each addition, when the windows admit writes, however large the additions are.
 */
final class RecentBytes {
    private final long periodMs;
    private long addedMs;
    private long bytes;

    RecentBytes(long periodMs, long nowMs) {
        this.periodMs = periodMs;
        addedMs = nowMs;
    }

    void add(long moreBytes, long nowMs) {
        bytes = get(nowMs) + moreBytes;
        addedMs = nowMs;
    }

    long get(long nowMs) {
        return bytes * Math.max(0, periodMs - (nowMs - addedMs)) / periodMs;
    }
}
