package io.tidemark.broker.latency;

/**
 * When an operation takes too long.
 *
 * @param slowMs a completed operation was slow if it took this long
 * @param stalledMs the disk is stalled while an operation has been pending for this long
 */
record LatencyLimits(long slowMs, long stalledMs) {
    static final LatencyLimits SMALL = new LatencyLimits(250, 2_000);

    /** For operations on whole segments: a healthy volume of 125 MiB/s needs 8 s to flush 1 GiB. */
    static final LatencyLimits BULK = new LatencyLimits(2_000, 15_000);

    static LatencyLimits of(MeteredOperation operation, boolean isMetadataLog) {
        return switch (operation) {
            case READ, WRITE -> SMALL;
            case FSYNC, FILE -> isMetadataLog ? SMALL : BULK;
        };
    }
}
