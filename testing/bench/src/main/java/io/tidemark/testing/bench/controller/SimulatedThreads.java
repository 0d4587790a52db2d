package io.tidemark.testing.bench.controller;

import io.tidemark.common.port.Shard;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * Simulates a controller's shard and the thread that replays for it on one real thread. Each has a processor of its
 * own, and a task takes as long as this thread needs for it. The shard runs like an event loop: it polls its timers
 * (and connections) and then runs tasks until there are none left, or for a millisecond, with a check of the clock
 * after every 64 tasks. Tasks from the other thread arrive at any time.
 */
final class SimulatedThreads implements Shard {
    /** The same number as in Netty's event loops. */
    private static final int TASKS_PER_CLOCK_CHECK = 64;

    private static final long QUANTUM_NANOS = 1_000_000;
    private static final long NANOS_PER_MS = 1_000_000;

    private record Due(long nanos, long order, Runnable task) implements Timer {
        @Override
        public void cancel() {
            throw new IllegalStateException("nothing here is called off");
        }
    }

    /** Work for the replay thread, and the task that follows on the shard. */
    private record ReplayWork(Runnable work, Runnable then) {}

    private static final Comparator<Due> ORDER = Comparator.comparingLong(Due::nanos)
            .thenComparingLong(Due::order);

    private final ProcessorClock processor;
    private final ArrayDeque<Runnable> queue = new ArrayDeque<>();
    private final PriorityQueue<Due> timers = new PriorityQueue<>(ORDER);

    /** Tasks from the replay thread, with the time of their arrival. */
    private final PriorityQueue<Due> arriving = new PriorityQueue<>(ORDER);

    private final ArrayDeque<ReplayWork> replayQueue = new ArrayDeque<>();
    private long nowNanos;
    private long replayThreadFreeNanos;
    private long order;
    private long longestTaskNanos;

    SimulatedThreads(ProcessorClock processor) {
        this.processor = processor;
    }

    /** The shard's current time. */
    long nowNanos() {
        return nowNanos;
    }

    /** The time that the shard's longest task took. */
    long longestTaskNanos() {
        return longestTaskNanos;
    }

    @Override
    public void execute(Runnable task) {
        queue.add(task);
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        Due due = new Due(nowNanos + delayMs * NANOS_PER_MS, order++, task);
        timers.add(due);
        return due;
    }

    @Override
    public boolean inShard() {
        return true;
    }

    /** Runs {@code work} on the replay thread, after all earlier work, and then {@code then} on the shard. */
    void runOnReplayThread(Runnable work, Runnable then) {
        replayQueue.add(new ReplayWork(work, then));
    }

    /** Runs between the shard's tasks, so that it is not part of their measured time. */
    private void runReplays() {
        while (!replayQueue.isEmpty()) {
            ReplayWork next = replayQueue.remove();
            replayThreadFreeNanos = Math.max(nowNanos, replayThreadFreeNanos) + runTimed(next.work());
            arriving.add(new Due(replayThreadFreeNanos, order++, next.then()));
        }
    }

    /** Runs until there is nothing left to do. */
    void run() {
        while (!queue.isEmpty() || !timers.isEmpty() || !arriving.isEmpty()) {
            if (queue.isEmpty())
                waitForNext();
            takeDue(timers);
            runTasks();
        }
    }

    private void waitForNext() {
        long next = Long.MAX_VALUE;
        if (!timers.isEmpty())
            next = timers.element().nanos();
        if (!arriving.isEmpty())
            next = Math.min(next, arriving.element().nanos());
        nowNanos = Math.max(nowNanos, next);
        takeDue(arriving);
    }

    private void takeDue(PriorityQueue<Due> from) {
        while (!from.isEmpty() && from.element().nanos() <= nowNanos) queue.add(from.remove().task());
    }

    private void runTasks() {
        long until = nowNanos + QUANTUM_NANOS;
        for (int i = 1; !queue.isEmpty(); i++) {
            long nanos = runTimed(queue.remove());
            nowNanos += nanos;
            longestTaskNanos = Math.max(longestTaskNanos, nanos);
            runReplays();
            takeDue(arriving);
            if (i % TASKS_PER_CLOCK_CHECK == 0 && nowNanos >= until)
                return;
        }
    }

    private long runTimed(Runnable task) {
        long before = processor.nanos();
        task.run();
        return processor.nanos() - before;
    }
}
