/**
 * Keeps reads that would wait for a disk off the shards; docs/internals/log.md describes it under "Cold reads".
 *
 * <pre>
 *   attempt on the shard -- miss --&gt; LoadLane --&gt; thread of the log directory
 *          ^                                                |
 *          +------------------ onLoaded --------------------+
 * </pre>
 *
 * <p>A load only fills the system's caches, and the repeated attempt finds the log as it is then. So a log may be
 * truncated, compacted, moved or deleted during a load.
 *
 * <p><b>Ownership.</b> Each shard owns one {@link io.tidemark.replication.cold.ColdReads}, with queues for each log
 * directory. Only {@link io.tidemark.replication.cold.PageLoad#run} is called on other threads.
 */
@NullMarked
package io.tidemark.replication.cold;

import org.jspecify.annotations.NullMarked;
