package io.tidemark.broker.node;

import io.tidemark.broker.api.records.RecordService;

/**
 * How long the steps of an orderly stop may take, in milliseconds and in their order. The compose file, the chart and the
 * systemd unit must wait longer than {@link #TOTAL_MS} before they kill a node.
 */
final class StopBudget {
    /** The wait for the followers and the handover together. Kafka has the same limit for its controlled shutdown. */
    static final long SERVING_MS = 300_000;

    /** The part of that time which the wait for the followers leaves to the handover. */
    static final long MIN_HANDOVER_MS = 30_000;

    static final long DRAIN_MS = SERVING_MS - MIN_HANDOVER_MS;

    /** The wait for the new leaders to commit the writes in doubt. */
    static final long IN_DOUBT_MS = RecordService.IN_DOUBT_TIMEOUT_MS;

    /** The wait for the disks to complete earlier work on the logs. */
    static final long LOGS_MS = 60_000;

    /**
     * What is set aside for the last flush, for the controller's role and for ending the threads. Nothing enforces it, since
     * a flush cannot be cancelled.
     */
    static final long CLOSING_MS = 60_000;

    static final long TOTAL_MS = SERVING_MS + IN_DOUBT_MS + LOGS_MS + CLOSING_MS;

    private StopBudget() {}

    /** Returns the time for the handover, after the wait for the followers has taken some. */
    static long handoverMs(long drainedMs) {
        return Math.max(MIN_HANDOVER_MS, SERVING_MS - drainedMs);
    }
}
