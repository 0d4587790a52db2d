/**
 * The node's metrics and health, for Prometheus and orchestrators. {@link io.tidemark.broker.metrics.MonitoringServer}
 * responds to {@code GET /metrics}, {@code /health/live} and {@code /health/ready}.
 *
 * <p>For a page, {@link io.tidemark.broker.metrics.MetricCollector} asks each
 * {@link io.tidemark.common.metrics.MetricSource} of the node for its values, one page at a time, on the thread
 * {@code metrics-0}. Connections have threads of their own, so that a client that reads slowly delays no other; none of
 * this runs on a shard. A source that fails is left out of the page.
 */
@NullMarked
package io.tidemark.broker.metrics;

import org.jspecify.annotations.NullMarked;
