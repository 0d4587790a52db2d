package io.tidemark.common.metrics;

/** A part of the node that has metrics. */
@FunctionalInterface
public interface MetricSource {
    /**
     * Adds the current values. Called by the thread of the metrics, never by a shard; it may wait for shards, but not
     * for other nodes.
     */
    void addTo(MetricPage page) throws InterruptedException;
}
