package io.tidemark.common.task;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A timeout that is set and cleared far more often than it expires. Clearing it leaves its timer running, and that timer
 * then serves every later deadline that is not before it. Owned by the shard.
 */
public final class Deadline {
    private static final long NEVER = Long.MAX_VALUE;
    private static final long NANOS_PER_MS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Shard shard;
    private final Clock clock;
    private final Runnable onExpired;
    private long dueNanos = NEVER;

    /** Invariant: while a deadline is set, there is a timer that is due no later. */
    private Shard.@Nullable Timer timer;
    private long timerDueNanos = NEVER;

    public Deadline(Shard shard, Clock clock, Runnable onExpired) {
        this.shard = shard;
        this.clock = clock;
        this.onExpired = onExpired;
    }

    /** Makes it expire after this time, unless it is set to expire earlier. */
    public void expireWithin(long ms) {
        long delayMs = Math.clamp(ms, 0, Integer.MAX_VALUE);
        dueNanos = Math.min(dueNanos, clock.monotonicNanos() + delayMs * NANOS_PER_MS);
        if (dueNanos < timerDueNanos)
            schedule(delayMs);
    }

    /** Keeps it from expiring until it is set again. */
    public void clear() {
        dueNanos = NEVER;
    }

    /** As {@link #clear}, and cancels the timer, which would keep the owner in memory. */
    public void close() {
        clear();
        cancelTimer();
    }

    private void schedule(long delayMs) {
        cancelTimer();
        timerDueNanos = dueNanos;
        timer = shard.schedule(delayMs, this::onTimer);
    }

    private void cancelTimer() {
        if (timer != null)
            timer.cancel();
        timer = null;
        timerDueNanos = NEVER;
    }

    private void onTimer() {
        boolean isDue = dueNanos <= Math.max(timerDueNanos, clock.monotonicNanos());
        timer = null;
        timerDueNanos = NEVER;
        if (isDue) {
            clear();
            onExpired.run();
        } else if (dueNanos != NEVER)
            schedule(Math.ceilDiv(dueNanos - clock.monotonicNanos(), NANOS_PER_MS));
    }
}
