package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.core.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Delayed;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Coalesces tasks that are due at about the same time, above all the heartbeats to all followers. Each wake-up of a
 * thread wakes up others, on the leader and on its followers, and that is nearly all that an idle controller costs.
 * Lives longer than the nodes that use it, and keeps no more tasks than they have timers. Safe on any thread.
 */
final class CoalescingScheduler implements Scheduler {
    /** Tasks with at least this delay run on the next tick, a little late; in milliseconds. */
    private static final int PRECISE_MS = 50;

    /** The interval between ticks, which is also the maximum delay; in milliseconds. */
    private static final int TICK_MS = 20;

    /**
     * Tasks with at least the first delay may run up to the second time early, together with another task: periodic
     * tasks then converge on the same tick and stay together. In milliseconds.
     */
    private static final int FLEXIBLE_MS = 400;
    private static final int EARLY_MS = 5 * TICK_MS;

    private final ScheduledExecutorService thread;
    private final LongSupplier nowMs;
    private final ConcurrentMap<Long, List<TickTask>> dueByTick = new ConcurrentHashMap<>();

    /**
     * Creates a scheduler on a thread that may be shared.
     *
     * @param thread an executor with a single thread
     * @param nowMs the monotonic time in milliseconds
     */
    CoalescingScheduler(ScheduledExecutorService thread, LongSupplier nowMs) {
        this.thread = thread;
        this.nowMs = nowMs;
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
        long ms = unit.toMillis(delay);
        if (ms < PRECISE_MS)
            return thread.schedule(command, delay, unit);
        TickTask task = new TickTask(command, tickAfter(ms));
        dueByTick.compute(task.tick, (_, known) -> {
            List<TickTask> due = known == null ? scheduleTick(task) : known;
            due.add(task);
            return due;
        });
        return task;
    }

    private long tickAfter(long ms) {
        long due = (nowMs.getAsLong() + ms + TICK_MS - 1) / TICK_MS;
        long earliest = ms < FLEXIBLE_MS ? due : due - EARLY_MS / TICK_MS;
        for (long tick = due; tick >= earliest; tick--) if (dueByTick.containsKey(tick))
            return tick;
        return due;
    }

    /** Schedules the tick for its first task. */
    private List<TickTask> scheduleTick(TickTask first) {
        ScheduledFuture<?> _ = thread.schedule(() -> tick(first.tick), first.getDelay(TimeUnit.MILLISECONDS),
                TimeUnit.MILLISECONDS);
        return new ArrayList<>();
    }

    private void tick(long tick) {
        List<TickTask> due = dueByTick.remove(tick);
        if (due != null)
            due.forEach(TickTask::run);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable command, long initialDelay, long period,
            TimeUnit unit) {
        return thread.scheduleAtFixedRate(command, initialDelay, period, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable command, long initialDelay, long delay,
            TimeUnit unit) {
        return thread.scheduleWithFixedDelay(command, initialDelay, delay, unit);
    }

    @Override
    public void shutdown() {}

    /** A task that runs on a tick; a cancelled one is skipped. */
    private final class TickTask extends FutureTask<@Nullable Void>
            implements
                ScheduledFuture<@Nullable Void> {
        private final long tick;

        TickTask(Runnable task, long tick) {
            super(task, null);
            this.tick = tick;
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(tick * TICK_MS - nowMs.getAsLong(), TimeUnit.MILLISECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.MILLISECONDS), other.getDelay(TimeUnit.MILLISECONDS));
        }
    }
}
