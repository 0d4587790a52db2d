package io.tidemark.broker.follow;

import io.tidemark.common.config.ConfigSource;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.ThreadKeys;
import io.tidemark.common.task.Backoff;

/**
 * The settings with which followers fetch.
 *
 * @param maxWaitMs how long a leader may delay the response while there are fewer than {@code minBytes}
 * @param minBytes how many bytes the leader waits for
 * @param maxBytes the maximum size of one response
 * @param maxPartitionBytes the maximum size of one partition's records in it
 * @param maxBackoffMs the longest backoff before a retry
 */
record FetchSettings(int maxWaitMs, int minBytes, int maxBytes, int maxPartitionBytes, int maxBackoffMs,
        GrowthLimits growth) {
    /**
     * How far fetches grow ({@link FetchSizer}). They exceed the defaults of the sizes, but not values that an operator
     * has set.
     *
     * @param catchingUpBytes the largest response for followers that catch up
     * @param partitionBytes the most of one partition's records in a response
     * @param shardBytes the memory for all growing responses of a shard
     */
    record GrowthLimits(int catchingUpBytes, int partitionBytes, long shardBytes) {
        private static final int DIRECT_MEMORY_ONE_IN = 4;

        static GrowthLimits of(NodeConfig node, long directMemoryBytes) {
            ConfigKey<Integer> response = ReplicationKeys.REPLICA_FETCH_RESPONSE_MAX_BYTES;
            ConfigKey<Integer> partition = ReplicationKeys.REPLICA_FETCH_MAX_BYTES;
            return new GrowthLimits(
                    node.get(response) * (isSet(node, response) ? 1 : FetchLane.CATCHING_UP.weight()),
                    isSet(node, partition) ? node.get(partition) : Integer.MAX_VALUE,
                    directMemoryBytes / DIRECT_MEMORY_ONE_IN / node.get(ThreadKeys.NUM_SHARDS));
        }

        private static boolean isSet(NodeConfig node, ConfigKey<Integer> key) {
            return node.source(key) != ConfigSource.DEFAULT_CONFIG;
        }
    }

    /** The first backoff in milliseconds; it doubles with each further failure. */
    private static final int FIRST_BACKOFF_MS = 10;

    /**
     * The size of a response from which on throughput counts as high: two full batches of a producer. A single one,
     * or what a large group's rebalance writes, often comes alone.
     */
    static final int HIGH_THROUGHPUT_BYTES = 24 << 10;

    /** A topic of which a shard receives this much in a second may belong in {@link FetchLane#BULK}. */
    private static final int BULK_BYTES = 256 << 10;

    static FetchSettings of(NodeConfig node, long directMemoryBytes) {
        return new FetchSettings(node.get(ReplicationKeys.REPLICA_FETCH_WAIT_MAX_MS),
                node.get(ReplicationKeys.REPLICA_FETCH_MIN_BYTES),
                node.get(ReplicationKeys.REPLICA_FETCH_RESPONSE_MAX_BYTES),
                node.get(ReplicationKeys.REPLICA_FETCH_MAX_BYTES),
                node.get(ReplicationKeys.REPLICA_FETCH_BACKOFF_MS), GrowthLimits.of(node, directMemoryBytes));
    }

    /** Returns the settings for a growing fetch of this size. */
    FetchSettings grownTo(int bytes) {
        return new FetchSettings(maxWaitMs, minBytes, bytes, Math.min(bytes, growth.partitionBytes()),
                maxBackoffMs,
                growth);
    }

    /** Returns the settings for one of several fetches that share the size of a response. */
    FetchSettings splitOver(int fetches) {
        return new FetchSettings(maxWaitMs, minBytes, maxBytes / fetches, maxPartitionBytes, maxBackoffMs,
                growth);
    }

    /** Returns the settings for responses of at most this size. */
    FetchSettings limitedTo(int bytes) {
        return new FetchSettings(maxWaitMs, minBytes, Math.min(maxBytes, bytes), maxPartitionBytes,
                maxBackoffMs, growth);
    }

    int maxBytesOf(FetchLane lane) {
        return lane == FetchLane.CATCHING_UP ? growth.catchingUpBytes() : maxBytes;
    }

    int bulkBytes() {
        return Math.min(BULK_BYTES, growth.partitionBytes());
    }

    /** Returns the backoff after this many consecutive failures, from 1. */
    long backoffMs(int failures) {
        return Math.max(1, Backoff.doubledMs(FIRST_BACKOFF_MS, maxBackoffMs, failures - 1L));
    }
}
