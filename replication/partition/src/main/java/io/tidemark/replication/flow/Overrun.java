package io.tidemark.replication.flow;

/** The time since writes have begun to pass a full {@link ReplicationWindow} at their deadlines. Owned by the shard. */
final class Overrun {
    /** Two thirds of the clients' usual timeout. */
    static final long MAX_COPY_MS = 20_000;

    private final long sinceMs;
    private long replicatedBytes;

    Overrun(long nowMs) {
        sinceMs = nowMs;
    }

    void replicated(long bytes) {
        replicatedBytes += bytes;
    }

    /** Returns whether the followers would need longer than {@link #MAX_COPY_MS} for a backlog, at their rate so far. */
    boolean isTooSlowFor(long backlogBytes, long nowMs) {
        return (double) backlogBytes * (nowMs - sinceMs) > (double) MAX_COPY_MS * replicatedBytes;
    }
}
