package io.tidemark.broker.catalog;

/**
 * Shows which process has last written from one broker's disks. It renews this in each interval.
 *
 * @param incarnationId that of the broker's registration in its cluster
 * @param generation increases with each renewal, so that a copy of the disks falls behind
 * @param writtenMs when it was written, by that broker's clock
 */
public record WriterLease(int format, String clusterId, int brokerId, String incarnationId, String runId,
        long generation, long writtenMs, long intervalMs) {
    /** Returns for how many more milliseconds the broker counts as running; not positive if it does not. */
    public long remainingMs(long nowMs) {
        return writtenMs + CatalogHeartbeat.lifetimeMs(intervalMs) - nowMs;
    }
}
