package io.tidemark.replication.flow;

/** Estimates the bytes of a sliding period from the counts of two fixed ones. */
final class RecentBytes {
    private final long periodMs;
    private long periodStartMs;
    private long current;
    private long previous;

    RecentBytes(long periodMs, long nowMs) {
        this.periodMs = periodMs;
        this.periodStartMs = nowMs;
    }

    void add(long bytes, long nowMs) {
        roll(nowMs);
        current += bytes;
    }

    long get(long nowMs) {
        roll(nowMs);
        return current + previous * (periodStartMs + periodMs - nowMs) / periodMs;
    }

    private void roll(long nowMs) {
        if (nowMs - periodStartMs < periodMs)
            return;
        long periods = (nowMs - periodStartMs) / periodMs;
        previous = periods == 1 ? current : 0;
        current = 0;
        periodStartMs += periods * periodMs;
    }
}
