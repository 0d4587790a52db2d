/**
 * Decides which shard owns each replica of this broker.
 *
 * <p>{@link io.tidemark.broker.placement.TopicLayout} computes a home shard for each partition from the metadata alone.
 * Brokers with equally many shards thus agree, and each shard replicates with one shard of another broker.
 * {@link io.tidemark.broker.placement.ShardPlacement} departs from that only where a shard would get more than its part.
 * Nothing that is stored depends on the placement.
 *
 * <p><b>Threads.</b> Replicas are placed on the shard that applies the metadata, and looked up on any thread.
 */
@NullMarked
package io.tidemark.broker.placement;

import org.jspecify.annotations.NullMarked;
