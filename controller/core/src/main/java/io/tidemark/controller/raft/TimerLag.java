package io.tidemark.controller.raft;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Measures how late this node's timers expire, over the last {@link #SAMPLES} of them: the delay that a machine without
 * enough processor time, or a JVM that collects garbage, causes repeatedly. A single late timer is ignored. Safe on
 * any thread; when two timers expire at the same time, one may be counted only with the next.
 */
final class TimerLag {
    /** A follower's timer expires about three times per second, so these cover the last five seconds. */
    static final int SAMPLES = 16;

    /** So many late timers are not explained by a few pauses. */
    static final int FREQUENT = SAMPLES / 4;

    private final AtomicLongArray lateMs = new AtomicLongArray(SAMPLES);
    private final AtomicInteger expirations = new AtomicInteger();
    private volatile boolean isMeasured;
    private volatile long lagMs;
    private volatile long frequentLagMs;

    /** Called when a timer has expired, with its delay in milliseconds. */
    void onExpired(long late) {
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
    boolean isMeasured() {
        return isMeasured;
    }

    /** The delay that at least two of the last timers had, in milliseconds. */
    long lagMs() {
        return lagMs;
    }

    /** The delay that at least {@link #FREQUENT} of the last timers had, in milliseconds. */
    long frequentLagMs() {
        return frequentLagMs;
    }
}
