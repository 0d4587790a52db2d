/**
 * Counts what goes through the partitions of a broker, by topic: {@link io.tidemark.replication.traffic.ShardTraffic}
 * has the counts of one shard, and each partition adds to the {@link io.tidemark.replication.traffic.TopicTraffic} of
 * its topic. The counts of a topic outlive its partitions on this broker, so that they never fall; they end with the
 * topic. Owned by the shard, which also reads them for a page of metrics.
 */
@NullMarked
package io.tidemark.replication.traffic;

import org.jspecify.annotations.NullMarked;
