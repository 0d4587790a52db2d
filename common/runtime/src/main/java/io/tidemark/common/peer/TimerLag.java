package io.tidemark.common.peer;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Measures how late this node's timers expire, over the last {@link #SAMPLES} of them: the delay that a machine without
 * enough processor time, or a JVM that collects garbage, causes repeatedly. A single late timer is ignored. Safe on
 * any thread; when two timers expire at the same time, one may be counted only with the next.
 */
public final class TimerLag {
    /** At three to ten timers per second, these cover the last few seconds. */
    public static final int SAMPLES = 16;

    /** So many late timers are not explained by a few pauses. */
    public static final int FREQUENT = SAMPLES / 4;

    /** The delay of a timer on a machine that is busy, but not starved: a few time slices, in milliseconds. */
    public static final int BUSY_LAG_MS = 10;

    /** For allowances that follow {@link #starvationMs}. It is short, since timers measure that all the time. */
    public static final int STARVATION_HALF_LIFE_MS = 2_000;

    /**
     * A timer waits for a processor once. A peer that collects garbage or loads classes needs many time slices before
     * its next message, and waits for each. This many are allowed for.
     */
    private static final int TIME_SLICES = 50;

    private final AtomicLongArray lateMs = new AtomicLongArray(SAMPLES);
    private final AtomicInteger expirations = new AtomicInteger();
    private volatile boolean isMeasured;
    private volatile long lagMs;
    private volatile long frequentLagMs;

    /** Called when a timer has expired, with its delay in milliseconds. */
    public void onExpired(long late) {
        int slot = Math.floorMod(expirations.getAndIncrement(), SAMPLES);
        lateMs.set(slot, Math.max(0, late));
        if (slot == SAMPLES - 1)
            isMeasured = true;
        long[] sorted = new long[SAMPLES];
        Arrays.setAll(sorted, lateMs::get);
        Arrays.sort(sorted);
        lagMs = sorted[SAMPLES - 2];
        frequentLagMs = sorted[SAMPLES - FREQUENT];
    }

    /** Whether enough timers have expired since the start. */
    public boolean isMeasured() {
        return isMeasured;
    }

    /** The delay that at least two of the last timers had, in milliseconds. */
    public long lagMs() {
        return lagMs;
    }

    /** How long a peer may be silent if it waits for processors as {@link #FREQUENT} of the last timers did. */
    public long starvationMs() {
        return TIME_SLICES * Math.max(0, frequentLagMs - BUSY_LAG_MS);
    }
}
