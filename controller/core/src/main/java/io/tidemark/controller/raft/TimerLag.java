package io.tidemark.controller.raft;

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

    private final AtomicLongArray lateMs = new AtomicLongArray(SAMPLES);
    private final AtomicInteger expirations = new AtomicInteger();
    private volatile boolean isMeasured;
    private volatile long lagMs;

    /** Called when a timer has expired, with its delay in milliseconds. */
    void onExpired(long late) {
        int slot = Math.floorMod(expirations.getAndIncrement(), SAMPLES);
        lateMs.set(slot, Math.max(0, late));
        if (slot == SAMPLES - 1)
            isMeasured = true;
        long longest = 0;
        long second = 0;
        for (int i = 0; i < SAMPLES; i++) {
            long each = lateMs.get(i);
            second = Math.max(second, Math.min(longest, each));
            longest = Math.max(longest, each);
        }
        lagMs = second;
    }

    /** Whether enough timers have expired since the start. */
    boolean isMeasured() {
        return isMeasured;
    }

    /** The delay that at least two of the last timers had, in milliseconds. */
    long lagMs() {
        return lagMs;
    }
}
