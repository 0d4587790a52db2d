package io.tidemark.replication.throttle;

import java.util.function.LongSupplier;

/**
 * The limits that all compactions of one node share. Safe on any thread.
 *
 * @param threads limits how many run at once, and how many bytes per second they read and write
 * @param tableBytes how much memory the key table of one compaction may take
 * @param backoffMs {@code log.cleaner.backoff.ms}: how long a shard with nothing to compact waits before it checks
 *     again
 */
public record CleanerConfig(BackgroundCopyThrottle threads, LongSupplier tableBytes,
        LongSupplier backoffMs) {}
