package io.tidemark.broker.catalog;

import java.util.List;

/**
 * Shows that a cluster is running and uses these topics, so that nobody restores them into another one by mistake.
 *
 * @param writtenMs when it was written, by that cluster's clock
 * @param intervalMs how often it is written
 */
public record CatalogHeartbeat(int format, String clusterId, long writtenMs, long intervalMs,
        List<String> topicIds) {
    /** So many heartbeats may be missing of a cluster that runs. */
    static final int MISSED = 3;

    public CatalogHeartbeat {
        topicIds = List.copyOf(topicIds);
    }

    /** Returns for how many more milliseconds the cluster counts as running; not positive if it does not. */
    public long remainingMs(long nowMs) {
        return writtenMs + MISSED * intervalMs - nowMs;
    }
}
