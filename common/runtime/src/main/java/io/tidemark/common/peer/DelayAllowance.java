package io.tidemark.common.peer;

import io.tidemark.common.port.Clock;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The time that a failure detector adds to its timeout because of delays that it has observed: late timers, slow
 * fsyncs, or a silence that turned out to be no failure. A delay raises the allowance at once to twice its length,
 * since the next one may be longer. From then on the allowance decays exponentially.
 *
 * <p>It has no thread and no timer. Safe on any thread, without a lock.
 */
public final class DelayAllowance {
    private static final int HEADROOM = 2;
    private static final double LN_2 = StrictMath.log(2);

    private record Peak(int allowanceMs, long atMs) {}

    private final Clock clock;
    private final int maxMs;
    private final int halfLifeMs;
    private final AtomicReference<Peak> peak;

    /**
     * Creates an allowance of zero.
     *
     * @param maxMs the bound of the allowance, however long a delay was
     * @param halfLifeMs the time without delays in which the allowance halves
     */
    public DelayAllowance(Clock clock, int maxMs, int halfLifeMs) {
        if (maxMs < 0 || halfLifeMs < 1)
            throw new IllegalArgumentException(
                    "invalid allowance: at most " + maxMs + " ms, halved in " + halfLifeMs + " ms");
        this.clock = clock;
        this.maxMs = maxMs;
        this.halfLifeMs = halfLifeMs;
        peak = new AtomicReference<>(new Peak(0, clock.monotonicMs()));
    }

    /** Records a delay that has just ended. One that the allowance already covers twice changes nothing. */
    public void observe(long delayMs) {
        raiseTo((long) HEADROOM * Math.clamp(delayMs, 0, maxMs));
    }

    /** Raises the allowance to this many milliseconds, or to its bound. It decays from there. */
    public void raiseTo(long allowanceMs) {
        int neededMs = Math.clamp(allowanceMs, 0, maxMs);
        long nowMs = clock.monotonicMs();
        peak.updateAndGet(last -> neededMs > decayedMs(last, nowMs) ? new Peak(neededMs, nowMs) : last);
    }

    /** Returns the current allowance in milliseconds, between zero and the bound. */
    public int allowanceMs() {
        return decayedMs(peak.get(), clock.monotonicMs());
    }

    /** Returns the delay that the current allowance stands for. */
    public int recentDelayMs() {
        return allowanceMs() / HEADROOM;
    }

    /**
     * Uses {@link StrictMath}, so that a simulation has the same history on every machine. Its {@code pow} allocates
     * arrays, and a leader asks for the allowance with each fetch.
     */
    private int decayedMs(Peak from, long nowMs) {
        long ageMs = Math.max(0, nowMs - from.atMs());
        if (ageMs / halfLifeMs >= Integer.SIZE)
            return 0;
        double rest = StrictMath.exp(-LN_2 * (ageMs % halfLifeMs) / halfLifeMs);
        return (int) (from.allowanceMs() * rest) >> (ageMs / halfLifeMs);
    }
}
