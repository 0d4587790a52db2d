package io.tidemark.common.task;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs an action when all parts of a request are done, on the thread that completes the last one. What a part wrote
 * before it called {@link #countDown} is visible to the action. Safe on any thread.
 */
public final class Countdown {
    private final AtomicInteger remaining;
    private final Runnable whenAllAreDone;

    /** @param parts how often {@link #countDown} will be called; with 0 the action never runs */
    public Countdown(int parts, Runnable whenAllAreDone) {
        remaining = new AtomicInteger(parts);
        this.whenAllAreDone = whenAllAreDone;
    }

    public void countDown() {
        int rest = remaining.decrementAndGet();
        if (rest < 0)
            throw new IllegalStateException("a part completed twice");
        if (rest == 0)
            whenAllAreDone.run();
    }
}
