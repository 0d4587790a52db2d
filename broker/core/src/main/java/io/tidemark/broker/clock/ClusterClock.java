package io.tidemark.broker.clock;

import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.port.Clock;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The machine's clock, and the time that most nodes agree on. Reports a difference once. Safe on any thread, except that
 * only one thread at a time may call {@link #onCompared}.
 */
public final class ClusterClock implements Clock {
    /** A greater difference is reported, in milliseconds. */
    public static final long MAX_DIFFERENCE_MS = 1_000;

    /** How many comparisons in a row must show it: a request that was delayed makes a clock appear to be behind. */
    static final int CONFIRMATIONS = 3;

    private static final Logger LOG = LoggerFactory.getLogger(ClusterClock.class);

    private record Comparison(long agreedMs, long atNanos, long aheadMs) {}

    private final Clock machine;
    private final IntSupplier congestionMs;
    private volatile @Nullable Comparison last;
    private int confirmations;
    private boolean isReported;

    /** @param congestionMs how long the network may have delayed the requests that carry the nodes' times */
    public ClusterClock(Clock machine, IntSupplier congestionMs) {
        this.congestionMs = congestionMs;
        this.machine = machine;
    }

    @Override
    public long wallMs() {
        return machine.wallMs();
    }

    @Override
    public long monotonicNanos() {
        return machine.monotonicNanos();
    }

    /**
     * The machine's time, but no later than that of most nodes. Since the last comparison the monotonic clock counts, so
     * that a jump of the machine's clock has no effect before it is noticed.
     */
    @Override
    public long agreedMs() {
        Comparison known = last;
        if (known == null)
            return wallMs();
        long sinceMs = TimeUnit.NANOSECONDS.toMillis(monotonicNanos() - known.atNanos);
        return Math.min(wallMs(), known.agreedMs + sinceMs);
    }

    @Override
    public boolean isAgreed() {
        return last != null;
    }

    /**
     * Called when the clock was compared with those of the other nodes. A difference that congestion explains is ignored.
     *
     * @param wallMs what it showed then
     * @param atNanos when that was, by the monotonic clock
     * @param aheadMs how far it was ahead of most nodes; negative if it was behind
     */
    public void onCompared(long wallMs, long atNanos, long aheadMs) {
        boolean differs = Math.abs(aheadMs) > MAX_DIFFERENCE_MS;
        if (differs && Math.abs(aheadMs) <= congestionMs.getAsInt())
            return;
        last = new Comparison(wallMs - aheadMs, atNanos, aheadMs);
        confirmations = differs ? Math.min(CONFIRMATIONS, confirmations + 1) : 0;
        if (confirmations == CONFIRMATIONS && !isReported) {
            isReported = true;
            LOG.warn(
                    "The clock of this node is {} ms {} the majority of nodes. Synchronize it with NTP or chrony{}",
                    Math.abs(aheadMs), aheadMs > 0 ? "ahead of" : "behind",
                    aheadMs > 0 ? ". Until then, time-based retention uses the skewed clock" : "");
        } else if (!differs && isReported) {
            isReported = false;
            LOG.info("The clock of this node is in sync with the majority of nodes again");
        }
    }

    /** Adds the difference to a page of metrics, once it is known. */
    public void addTo(MetricPage page) {
        Comparison known = last;
        if (known != null)
            page.gauge("tidemark_clock_ahead_seconds",
                    "How far the clock of the node is ahead of those of most nodes; negative if it is behind.")
                    .add(known.aheadMs / 1_000.0);
    }
}
