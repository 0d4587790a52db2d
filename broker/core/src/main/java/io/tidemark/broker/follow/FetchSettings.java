package io.tidemark.broker.follow;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.port.Backoff;

/**
 * The settings with which followers fetch.
 *
 * @param maxWaitMs how long a leader may delay the response while there are fewer than {@code minBytes}
 * @param minBytes how many bytes the leader waits for
 * @param maxBytes the maximum size of one response
 * @param maxPartitionBytes the maximum size of one partition's records in it
 * @param maxBackoffMs the longest backoff before a retry
 */
record FetchSettings(int maxWaitMs, int minBytes, int maxBytes, int maxPartitionBytes, int maxBackoffMs) {
    /** The first backoff in milliseconds; it doubles with each further failure. */
    private static final int FIRST_BACKOFF_MS = 10;

    /**
     * The size of a response from which on throughput counts as high: two full batches of a producer. A single one,
     * or what a large group's rebalance writes, often comes alone, and the records after it must not be delayed.
     */
    static final int HIGH_THROUGHPUT_BYTES = 24 << 10;

    /** At high throughput, a leader waits at least for this many milliseconds or bytes before it responds. */
    private static final int COLLECT_MS = 2;

    private static final int COLLECT_BYTES = 128 << 10;

    /**
     * The size of a response for followers that catch up. Reading and writing it takes a shard about a millisecond, for
     * which the records of others wait.
     */
    private static final int CATCHING_UP_BYTES = 1 << 20;

    static FetchSettings of(NodeConfig node) {
        return new FetchSettings(node.get(ReplicationKeys.REPLICA_FETCH_WAIT_MAX_MS),
                node.get(ReplicationKeys.REPLICA_FETCH_MIN_BYTES),
                node.get(ReplicationKeys.REPLICA_FETCH_RESPONSE_MAX_BYTES),
                node.get(ReplicationKeys.REPLICA_FETCH_MAX_BYTES),
                node.get(ReplicationKeys.REPLICA_FETCH_BACKOFF_MS));
    }

    /**
     * Returns the settings for high throughput, with which the leader collects batches for a moment. A fetch costs
     * both sides as much as a few dozen KiB of records; with all cores busy, the number of fetches determines the
     * latency of acknowledgements.
     */
    FetchSettings forHighThroughput() {
        return new FetchSettings(Math.min(COLLECT_MS, maxWaitMs), Math.max(COLLECT_BYTES, minBytes),
                maxBytes,
                maxPartitionBytes, maxBackoffMs);
    }

    /** Returns the settings for followers that have much to copy. */
    FetchSettings forCatchingUp() {
        return new FetchSettings(maxWaitMs, minBytes, Math.min(CATCHING_UP_BYTES, maxBytes),
                Math.min(CATCHING_UP_BYTES, maxPartitionBytes), maxBackoffMs);
    }

    /** Returns the backoff after this many consecutive failures, from 1. */
    long backoffMs(int failures) {
        return Math.max(1, Backoff.doubledMs(FIRST_BACKOFF_MS, maxBackoffMs, failures - 1L));
    }
}
