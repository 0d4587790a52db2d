/**
 * The periodic tasks for all partitions of a shard: checks for lagging followers, retention, compaction and scrubs.
 *
 * <p>{@link io.tidemark.replication.shard.ShardPartitions} holds the shard's partitions and visits them in slices, so
 * that no turn of the shard's loop takes long. {@code ShardCleaner} selects the log that most needs compaction; all
 * shards of a node share the limits for it. {@code ShardScrubber} has the closed segments of all logs read, one log
 * after the other, to find damage.
 *
 * <p><b>Threads.</b> Everything is owned by the shard of the partitions.
 */
@NullMarked
package io.tidemark.replication.shard;

import org.jspecify.annotations.NullMarked;
