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
    private static final int MISSED = 3;
    /** With a short interval, the time between two heartbeats is mostly that of the store's responses. */
    private static final long MIN_LIFETIME_MS = 15_000;

    public CatalogHeartbeat {
        topicIds = List.copyOf(topicIds);
    }

    /** Returns for how many more milliseconds the cluster counts as running; not positive if it does not. */
    public long remainingMs(long nowMs) {
        return writtenMs + lifetimeMs(intervalMs) - nowMs;
    }

    /** Returns for how long a heartbeat or a lease shows that its writer runs. */
    static long lifetimeMs(long intervalMs) {
        return Math.max(MISSED * intervalMs, MIN_LIFETIME_MS);
    }
}
