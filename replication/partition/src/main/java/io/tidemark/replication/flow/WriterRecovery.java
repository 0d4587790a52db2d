package io.tidemark.replication.flow;

/**
 * The time that writers get to send what they have queued during a {@link CatchUpPace}. It applies to all shards of a broker,
 * since one that holds a connection back delays its writes to the others too. Safe on any thread.
 */
public final class WriterRecovery {
    private volatile long untilMs = Long.MIN_VALUE;

    void grantUntil(long endMs) {
        untilMs = endMs;
    }

    boolean isActive(long nowMs) {
        return nowMs < untilMs;
    }
}
