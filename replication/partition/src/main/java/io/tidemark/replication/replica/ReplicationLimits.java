package io.tidemark.replication.replica;

/**
 * The timeouts and limits of all partitions of a node. Times are in milliseconds.
 *
 * @param replicaLagTimeMaxMs {@code replica.lag.time.max.ms}: a follower that has not been caught up for this long
 *     leaves the ISR
 * @param quickLagMs a follower that has not fetched for this long, while a produce request with acks=all waits for
 *     it, is removed from the ISR if enough members remain
 * @param isrRetryMs how long a leader waits before it repeats an ISR proposal that was refused or had no response
 * @param ioRetryMs how long a replica waits before it submits work again that the I/O threads have rejected
 * @param maxWaitingProduces the maximum of pending produce requests per partition; further ones are refused
 * @param maxWaitingFetches the maximum of pending fetches per partition; further ones are answered at once
 * @param maxWaitingDeletes the maximum of pending DeleteRecords requests per partition; further ones are refused
 * @param flushCheckMs {@code log.flush.scheduler.interval.ms}: how often to check for records that are due for a
 *     flush by {@code flush.ms}; 1 flushes them exactly when they are due
 * @param shards the number of the node's shards, which share its links to the followers
 */
public record ReplicationLimits(long replicaLagTimeMaxMs, long quickLagMs, long isrRetryMs,
        long ioRetryMs, int maxWaitingProduces, int maxWaitingFetches, int maxWaitingDeletes,
        long flushCheckMs, int shards) {

    public static final ReplicationLimits DEFAULT = new ReplicationLimits(10_000, 500, 100, 20, 10_000,
            10_000, 100, 1, 1);

    /** Clients' timeouts do not grow with the lag time, so a longer one than this does not widen the window. */
    private static final long MAX_WINDOW_LAG_MS = 10_000;
    private static final int WINDOWS_PER_LAG = 20;
    private static final int STALLS_PER_LAG = 4;

    public ReplicationLimits {
        if (quickLagMs < 1 || quickLagMs > replicaLagTimeMaxMs)
            throw new IllegalArgumentException(
                    "quick lag " + quickLagMs + " ms, lag " + replicaLagTimeMaxMs + " ms");
        if (isrRetryMs < 1 || ioRetryMs < 1)
            throw new IllegalArgumentException("the retry backoff must be positive");
        if (maxWaitingProduces < 1 || maxWaitingFetches < 1 || maxWaitingDeletes < 1)
            throw new IllegalArgumentException("the limit of waiting requests must be positive");
        if (flushCheckMs < 1)
            throw new IllegalArgumentException("the flush check interval must be positive");
        if (shards < 1)
            throw new IllegalArgumentException("the number of shards must be positive");
    }

    /** A leader runs ahead of its followers by what they copy in this time, and may borrow as much again. */
    public long windowMs() {
        return Math.max(1, Math.min(replicaLagTimeMaxMs, MAX_WINDOW_LAG_MS) / WINDOWS_PER_LAG);
    }

    /** Replication that makes no progress for this long has stopped, however large its fetches are. */
    public long stallMs() {
        return Math.max(quickLagMs, Math.min(replicaLagTimeMaxMs, MAX_WINDOW_LAG_MS) / STALLS_PER_LAG);
    }
}
