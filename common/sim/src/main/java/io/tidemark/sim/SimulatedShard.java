package io.tidemark.sim;

import io.tidemark.common.port.Shard;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A shard without a thread: its tasks are queued until the {@link SimulatedScheduler} selects the shard. Owned by the
 * scheduler's thread.
 */
public final class SimulatedShard implements Shard {
    private enum State {
        RUNNING,
        PAUSED,
        DEAD
    }

    private final SimulatedScheduler scheduler;
    private final SimulatedProcess process;
    private final String name;
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private State state = State.RUNNING;
    private long completedTasks;
    /** The running task, if it may block. */
    private @Nullable SuspendableTask current;
    private boolean isBlocked;
    private boolean hasSeveralThreads;

    /** The shard's index in the scheduler's list of runnable shards; -1 if it is not runnable. */
    int runnableIndex = -1;

    SimulatedShard(SimulatedScheduler scheduler, SimulatedProcess process, String name) {
        this.scheduler = scheduler;
        this.process = process;
        this.name = name;
    }

    /** Adds a task; a dead shard drops it, as a dead process would. */
    @Override
    public void execute(Runnable task) {
        scheduler.requireOwnThread();
        if (state == State.DEAD)
            return;
        tasks.add(task);
        wake();
    }

    private void wake() {
        if (state == State.RUNNING && !isBlocked && !tasks.isEmpty())
            scheduler.runnable(this);
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        return scheduleNanos(TimeUnit.MILLISECONDS.toNanos(Math.max(0, delayMs)), task);
    }

    public Timer scheduleNanos(long delayNanos, Runnable task) {
        scheduler.requireOwnThread();
        return scheduler.startTimer(this, delayNanos, task);
    }

    /**
     * Lets the running task take time: the shard's next task begins so much later, while other shards go on. What the
     * running task has sent is not delayed.
     */
    public void occupy(long nanos) {
        isBlocked = true;
        scheduler.notRunnable(this);
        scheduler.after(nanos, () -> {
            isBlocked = false;
            wake();
        });
    }

    public SimulatedProcess process() {
        return process;
    }

    @Override
    public boolean inShard() {
        return scheduler.running() == this;
    }

    /** Runs a test's code immediately, as if it were a task of this shard. */
    public <T extends @Nullable Object> T call(Supplier<T> what) {
        scheduler.requireOwnThread();
        return scheduler.runningAs(this, what);
    }

    /** As {@link #call}. */
    public void run(Runnable what) {
        this.<@Nullable Object>call(() -> {
            what.run();
            return null;
        });
    }

    /** Pauses the shard: tasks and timers are queued, but do not run. Does nothing if the shard is dead. */
    public void pause() {
        if (state != State.RUNNING)
            return;
        state = State.PAUSED;
        scheduler.notRunnable(this);
    }

    /** Resumes a paused shard; does nothing otherwise. */
    public void resume() {
        if (state != State.PAUSED)
            return;
        state = State.RUNNING;
        wake();
    }

    /** Lets the other tasks run while one is blocked, as in a pool. */
    SimulatedShard withSeveralThreads() {
        hasSeveralThreads = true;
        return this;
    }

    /** Blocks the running task until a future is complete, which it is not yet. */
    void block(CompletableFuture<?> until) {
        SuspendableTask waiting = current;
        if (waiting == null)
            throw new AssertionError("a task of " + name + " would block");
        if (!hasSeveralThreads) {
            isBlocked = true;
            scheduler.notRunnable(this);
        }
        var _ = until.thenRun(() -> {
            isBlocked = false;
            tasks.addFirst(waiting);
            wake();
        });
        waiting.suspend();
    }

    /** Drops all current and future tasks and timers. */
    public void kill() {
        state = State.DEAD;
        tasks.clear();
        scheduler.notRunnable(this);
    }

    public boolean isDead() {
        return state == State.DEAD;
    }

    /** Returns how many tasks and timers have run. */
    public long completedTasks() {
        return completedTasks;
    }

    /** Runs the first task. */
    void step() {
        Runnable task = tasks.remove();
        if (tasks.isEmpty())
            scheduler.notRunnable(this);
        try {
            if (runToEnd(task))
                completedTasks++;
        } catch (SimulatedCrash crash) {
            process.crash();
        } catch (RuntimeException | Error e) {
            if (!process.hasCrashedDisk())
                throw e;
        }
        if (process.hasCrashedDisk())
            process.crash();
    }

    /** Returns false if the task has blocked. */
    private boolean runToEnd(Runnable task) {
        if (!process.mayBlock()) {
            task.run();
            return true;
        }
        SuspendableTask running = task instanceof SuspendableTask begun ? begun : new SuspendableTask(task);
        current = running;
        try {
            running.run();
        } finally {
            current = null;
        }
        return !running.isSuspended();
    }

    @Override
    public String toString() {
        return name;
    }
}
