/**
 * The metrics of a node. Each part of the node counts where it does the work, on its own thread: by an
 * {@link OwnedCounter}, which others may read, or in the state of a shard, which {@link ShardSlices} reads a part at a
 * time. It has a {@link MetricSource} that adds its current values to a {@link MetricPage} when they are asked for.
 * Between two requests for metrics nothing is computed.
 */
@NullMarked
package io.tidemark.common.metrics;

import org.jspecify.annotations.NullMarked;
