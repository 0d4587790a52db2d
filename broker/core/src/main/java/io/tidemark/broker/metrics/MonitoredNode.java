package io.tidemark.broker.metrics;

import io.tidemark.common.metrics.MetricSource;
import java.util.List;

/** What the metrics need of a node, in any state from its start to its end. Safe on any thread; must not block. */
public interface MonitoredNode {
    /** Returns the sources that have metrics now; more come while the node starts. */
    List<MetricSource> metrics();

    /** Returns one sentence for each reason why the node cannot serve clients; empty if it can. */
    List<String> notReadyBecause();
}
