package io.tidemark.broker.replica;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.CompactionKeys;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.LogKeys;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.ThrottleKeys;
import io.tidemark.common.port.Clock;
import io.tidemark.replication.replica.ReplicationLimits;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.throttle.CleanerConfig;
import io.tidemark.replication.throttle.ReplicationThrottles;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Derives the limits and throttles that all replicas of a broker share from its static and dynamic configuration. */
record BrokerLimits(NodeConfig node, MetadataCache cache, Clock clock, int shardCount) {
    BackgroundCopyThrottle newMoveThrottle() {
        return new BackgroundCopyThrottle(
                node.get(ReplicationKeys.NUM_REPLICA_ALTER_LOG_DIRS_THREADS).orElse(node.logDirs().size()),
                () -> cache.settings()
                        .setForBroker(ThrottleKeys.REPLICA_ALTER_LOG_DIRS_IO_MAX_BYTES_PER_SECOND)
                        .orElse(Long.MAX_VALUE),
                clock.monotonicNanos());
    }

    BackgroundCopyThrottle newScrubThrottle() {
        return new BackgroundCopyThrottle(shardCount, () -> setting(LogKeys.LOG_SCRUB_BYTES_PER_SECOND),
                clock.monotonicNanos());
    }

    ReplicationThrottles newReplicationThrottles() {
        return new ReplicationThrottles(clock, node.get(ReplicationKeys.REPLICATION_QUOTA_WINDOW_NUM),
                TimeUnit.SECONDS.toMillis(node.get(ReplicationKeys.REPLICATION_QUOTA_WINDOW_SIZE_SECONDS)));
    }

    /** Returns the limits of all compactions, or null if compaction is disabled. */
    @Nullable
    CleanerConfig newCleanerConfig() {
        if (!node.get(CompactionKeys.LOG_CLEANER_ENABLE))
            return null;
        IntSupplier threads = () -> setting(CompactionKeys.LOG_CLEANER_THREADS);
        return new CleanerConfig(
                new BackgroundCopyThrottle(threads,
                        () -> rate(setting(CompactionKeys.LOG_CLEANER_IO_MAX_BYTES_PER_SECOND)),
                        clock.monotonicNanos()),
                () -> setting(CompactionKeys.LOG_CLEANER_DEDUPE_BUFFER_SIZE)
                        / Math.max(1, threads.getAsInt()),
                () -> setting(CompactionKeys.LOG_CLEANER_BACKOFF_MS));
    }

    private <T> T setting(ConfigKey<T> key) {
        return cache.settings().setForBroker(key).orElseGet(() -> node.get(key));
    }

    private static long rate(double bytesPerSecond) {
        return bytesPerSecond < 0 ? Long.MAX_VALUE : (long) bytesPerSecond;
    }

    ReplicationLimits replication() {
        ReplicationLimits standard = ReplicationLimits.DEFAULT;
        long lagMs = node.get(ReplicationKeys.REPLICA_LAG_TIME_MAX_MS);
        long quickLagMs = Math.min(lagMs, standard.quickLagMs());
        return new ReplicationLimits(lagMs, quickLagMs, standard.isrRetryMs(), standard.ioRetryMs(),
                standard.maxWaitingProduces(), standard.maxWaitingFetches(), standard.maxWaitingDeletes(),
                flushCheckMs(), shardCount);
    }

    /**
     * Returns how often to check for logs to flush. Without a configured interval each log is flushed exactly when it
     * is due.
     */
    private long flushCheckMs() {
        long ms = node.get(LogKeys.LOG_FLUSH_SCHEDULER_INTERVAL_MS);
        return ms == Long.MAX_VALUE ? 1 : Math.max(1, ms);
    }

    /** Returns the shortest of the checkpoint intervals, since all changed checkpoints are written together. */
    long checkpointMs() {
        long offsetsMs = Math.min(node.get(LogKeys.LOG_FLUSH_OFFSET_CHECKPOINT_INTERVAL_MS),
                node.get(LogKeys.LOG_FLUSH_START_OFFSET_CHECKPOINT_INTERVAL_MS));
        return Math.max(1,
                Math.min(offsetsMs, node.get(ReplicationKeys.REPLICA_HIGH_WATERMARK_CHECKPOINT_INTERVAL_MS)));
    }
}
