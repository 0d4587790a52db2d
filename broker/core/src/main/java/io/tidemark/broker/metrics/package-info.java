/**
 * The {@link io.tidemark.common.metrics.MetricSource sources} of the metrics of the process, the network, topics and
 * partitions. The thread {@code metrics-0} asks them for their values, one page at a time.
 */
@NullMarked
package io.tidemark.broker.metrics;

import org.jspecify.annotations.NullMarked;
