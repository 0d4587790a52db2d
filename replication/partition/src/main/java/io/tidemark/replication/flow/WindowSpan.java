package io.tidemark.replication.flow;

/**
 * How many milliseconds of replication the windows of a shard hold. A write with acks=all waits for all that was
 * appended before it, so the span is short while such writes compete with other connections' backlogs. It grows again
 * if that lowers the rate of replication. Owned by the shard.
 */
final class WindowSpan {
    /** The shortest span, as a part of the full one. */
    static final int SHORTEST_ONE_IN = 20;

    /** For how long a write that has met a backlog keeps the span short. */
    static final long CONTENTION_MS = 30_000;

    /** The least time over which a rate is measured. */
    static final long PERIOD_MS = 1_000;

    /** A period of this length includes a pause, after which the rate may be quite different. */
    static final long MAX_PERIOD_MS = 5_000;

    /** The span grows after a period with less than this part of the full span's rate. */
    private static final double MIN_RATE_PART = 0.7;

    /** What remains of the span after any other period. */
    private static final double DECAY = 0.7;

    private static final long NONE = Long.MIN_VALUE;

    private final long fullMs;
    private double spanMs;
    private long contendedUntilMs = NONE;
    private long periodStartMs = NONE;
    private long periodBytes;
    private long periodNeededMs;
    private boolean hadBacklog;

    /** The rate with the full span; 0 until it is measured. */
    private double fullBytesPerMs;

    WindowSpan(long fullMs) {
        this.fullMs = fullMs;
        spanMs = (double) fullMs;
    }

    boolean isContended(long nowMs) {
        return nowMs < contendedUntilMs;
    }

    /** Notes that a write with acks=all has arrived behind a lasting backlog of other connections. */
    void markContended(long nowMs) {
        if (!isContended(nowMs)) {
            spanMs = (double) fullMs;
            fullBytesPerMs = 0;
            periodStartMs = NONE;
        }
        contendedUntilMs = nowMs + CONTENTION_MS;
    }

    /** Returns how many of the bytes that were replicated within the full span a window may hold. */
    long scale(long bytes, long nowMs) {
        return isContended(nowMs) ? (long) (bytes * spanMs / fullMs) : bytes;
    }

    /** Notes that a partition holds writes back, and that its followers need at least this span. */
    void markBacklog(long neededMs) {
        hadBacklog = true;
        periodNeededMs = Math.max(periodNeededMs, neededMs);
    }

    /** Counts an advance of a high watermark. Periods begin and end with one, so large fetches do not distort rates. */
    void replicated(long bytes, long nowMs) {
        if (!isContended(nowMs))
            return;
        periodBytes += bytes;
        if (periodStartMs != NONE) {
            if (nowMs - periodStartMs < PERIOD_MS)
                return;
            if (hadBacklog && nowMs - periodStartMs < MAX_PERIOD_MS)
                adjust(Math.max(1, periodBytes) / (double) (nowMs - periodStartMs));
            else
                contendedUntilMs = NONE;
        }
        periodStartMs = nowMs;
        periodBytes = 0;
        periodNeededMs = 0;
        hadBacklog = false;
    }

    private void adjust(double bytesPerMs) {
        double wantedMs = 0;
        if (fullBytesPerMs == 0) {
            fullBytesPerMs = bytesPerMs;
        } else {
            if (spanMs >= fullMs)
                fullBytesPerMs = (fullBytesPerMs + bytesPerMs) / 2;
            double part = bytesPerMs / fullBytesPerMs;
            wantedMs = part < MIN_RATE_PART ? spanMs / (part * part) : spanMs * DECAY;
        }
        spanMs = Math.clamp(Math.max(wantedMs, (double) periodNeededMs), fullMs / (double) SHORTEST_ONE_IN,
                (double) fullMs);
    }
}
