package io.tidemark.sim;

import io.tidemark.common.port.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the tasks of all shards of all simulated processes on one thread. The tasks of one shard run in the order of
 * their submission; the next shard is drawn from the seed. The clock stands still while any task is ready, and then
 * jumps to the next timer. The same seed and the same program give the same run, which {@link #fingerprint} identifies.
 * Owned by the thread that created it.
 */
public final class SimulatedScheduler {
    /** A pending timer. Timers with the same due time fire in the order in which they were set. */
    private static final class PendingTimer implements Shard.Timer, Comparable<PendingTimer> {
        private final SimulatedShard shard;
        private final long dueNanos;
        private final long number;
        private @Nullable Runnable task;

        PendingTimer(SimulatedShard shard, long dueNanos, long number, Runnable task) {
            this.shard = shard;
            this.dueNanos = dueNanos;
            this.number = number;
            this.task = task;
        }

        @Override
        public void cancel() {
            task = null;
        }

        boolean isOff() {
            return task == null || shard.isDead();
        }

        void ring() {
            Runnable toRun = task;
            if (toRun != null)
                toRun.run();
        }

        @Override
        public int compareTo(PendingTimer other) {
            int byTime = Long.compare(dueNanos, other.dueNanos);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    private final Thread owner = Thread.currentThread();
    private final long seed;
    private final SimulatedClock clock;
    private final SeededRandomness randomness;
    private final List<SimulatedShard> runnable = new ArrayList<>();
    private final PriorityQueue<PendingTimer> timers = new PriorityQueue<>();
    private final SimulatedShard timeouts = shard("timeouts");
    private @Nullable SimulatedShard running;
    private BiConsumer<SimulatedShard, Runnable> interceptor = (_, task) -> task.run();
    private long timersSet;
    private long steps;
    private long fingerprint;

    public SimulatedScheduler(long seed) {
        this(seed, new SimulatedClock());
    }

    public SimulatedScheduler(long seed, SimulatedClock clock) {
        this.seed = seed;
        this.clock = clock;
        this.randomness = new SeededRandomness(seed).fork("scheduler");
    }

    public SimulatedClock clock() {
        return clock;
    }

    /** Creates a process, whose shards and pools pause and die together. */
    public SimulatedProcess process(String name) {
        return new SimulatedProcess(this, name);
    }

    /**
     * Creates a shard in a process of its own, so that a {@link SimulatedCrash} in one of its tasks kills only this
     * shard.
     */
    public SimulatedShard shard(String name) {
        return process(name).shard(name);
    }

    /** Passes each further task and its shard to an interceptor, which must run it, and may measure it. */
    public void intercept(BiConsumer<SimulatedShard, Runnable> each) {
        interceptor = each;
    }

    /** The number of tasks that have run. */
    public long steps() {
        return steps;
    }

    /** A hash of which shard ran at which time in every step so far. */
    public long fingerprint() {
        return fingerprint;
    }

    /**
     * Runs until no task is ready and no timer is set, which never happens if a shard always sets its timer again.
     *
     * @throws SimulationFailed when a task throws, or after {@code maxSteps} tasks
     */
    public void runUntilIdle(long maxSteps) {
        run(() -> false, Long.MAX_VALUE, maxSteps);
    }

    /** Runs all tasks and timers of the next {@code ms} milliseconds, and advances the clock by that time. */
    public void runForMs(long ms, long maxSteps) {
        long until = clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(ms);
        run(() -> false, until, maxSteps);
        clock.advanceNanos(until - clock.monotonicNanos());
    }

    /**
     * Runs like {@link #runForMs(long, long)}, and checks invariants every {@code intervalMs} milliseconds; a violation
     * is reported with its time.
     */
    public void runForMs(long ms, long maxSteps, long intervalMs, Runnable invariants) {
        for (long left = ms; left > 0; left -= intervalMs) {
            runForMs(Math.min(left, intervalMs), maxSteps);
            try {
                invariants.run();
            } catch (AssertionError e) {
                throw failed(String.valueOf(e.getMessage()), e);
            }
        }
    }

    /**
     * Runs until {@code condition} holds, which is evaluated before each task.
     *
     * @throws SimulationFailed when it does not within {@code limitMs} milliseconds or {@code maxSteps} tasks
     */
    public void runUntil(String what, BooleanSupplier condition, long limitMs, long maxSteps) {
        long until = clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(limitMs);
        if (!run(condition, until, maxSteps))
            throw failed("Timed out after " + limitMs + " ms waiting until " + what, null);
    }

    /**
     * Blocks the running task, and with it its shard, until a future is complete. Time passes meanwhile, and all other
     * shards run. The task's process must be one {@link SimulatedProcess#withBlockingTasks}.
     */
    public void await(CompletableFuture<?> done) {
        if (!done.isDone())
            Objects.requireNonNull(running(), "only a task can block").block(done);
    }

    private boolean run(BooleanSupplier condition, long untilNanos, long maxSteps) {
        requireOwnThread();
        long lastStep = steps + maxSteps;
        while (!condition.getAsBoolean()) {
            if (!step(untilNanos))
                return false;
            if (steps >= lastStep && hasWork(untilNanos) && !condition.getAsBoolean())
                throw failed("still not done after " + maxSteps + " steps", null);
        }
        return true;
    }

    /**
     * Runs one task, and first advances the clock if none is ready; returns false if there is none until
     * {@code untilNanos}.
     */
    private boolean step(long untilNanos) {
        if (!hasWork(untilNanos))
            return false;
        SimulatedShard shard = runnable.get(randomness.nextInt(runnable.size()));
        steps++;
        fingerprint = (fingerprint ^ shard.toString().hashCode() ^ clock.monotonicNanos())
                * 0x9E3779B97F4A7C15L;
        fingerprint ^= fingerprint >>> 32;
        try {
            runningAs(shard, () -> {
                interceptor.accept(shard, shard::step);
                return shard;
            });
        } catch (RuntimeException | Error e) {
            throw failed("a task of " + shard + " threw " + e, e);
        }
        return true;
    }

    private boolean hasWork(long untilNanos) {
        fireTimers(clock.monotonicNanos());
        while (runnable.isEmpty()) {
            PendingTimer next = timers.peek();
            if (next == null || next.dueNanos > untilNanos)
                return false;
            if (!next.isOff())
                clock.advanceNanos(next.dueNanos - clock.monotonicNanos());
            fireTimers(next.dueNanos);
        }
        return true;
    }

    /** Submits the due timers to their shards, and drops cancelled ones. */
    private void fireTimers(long nowNanos) {
        for (PendingTimer next = timers.peek(); next != null
                && (next.dueNanos <= nowNanos || next.isOff()); next = timers.peek()) {
            timers.remove();
            if (!next.isOff())
                next.shard.execute(next::ring);
        }
    }

    /** Runs a task later, outside all processes. */
    void after(long delayNanos, Runnable task) {
        timeouts.scheduleNanos(delayNanos, task);
    }

    Shard.Timer startTimer(SimulatedShard shard, long delayNanos, Runnable task) {
        long now = clock.monotonicNanos();
        long due = now + delayNanos < now ? Long.MAX_VALUE : now + delayNanos;
        PendingTimer timer = new PendingTimer(shard, due, timersSet++, task);
        timers.add(timer);
        return timer;
    }

    @Nullable
    SimulatedShard running() {
        return Thread.currentThread().equals(owner) ? running : null;
    }

    <T extends @Nullable Object> T runningAs(SimulatedShard shard, Supplier<T> what) {
        SimulatedShard outer = running;
        running = shard;
        try {
            return what.get();
        } finally {
            running = outer;
        }
    }

    void runnable(SimulatedShard shard) {
        if (shard.runnableIndex < 0) {
            shard.runnableIndex = runnable.size();
            runnable.add(shard);
        }
    }

    void notRunnable(SimulatedShard shard) {
        int hole = shard.runnableIndex;
        if (hole < 0)
            return;
        SimulatedShard last = runnable.removeLast();
        if (last != shard) {
            runnable.set(hole, last);
            last.runnableIndex = hole;
        }
        shard.runnableIndex = -1;
    }

    long delayNanos(long maxNanos) {
        return randomness.nextLong(maxNanos + 1);
    }

    void requireOwnThread() {
        if (!Thread.currentThread().equals(owner))
            throw new IllegalStateException("the simulation runs on " + owner.getName() + " alone");
    }

    private SimulationFailed failed(String why, @Nullable Throwable cause) {
        return new SimulationFailed("seed " + seed + ", step " + steps + ", at " + clock.elapsedMs() + " ms: "
                + why, cause);
    }
}
