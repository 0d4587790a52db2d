package io.tidemark.sim;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The shards and pools of one node, which pause and die together. The process dies by {@link #kill}, when one of its
 * tasks throws a {@link SimulatedCrash}, or when the disk that it {@link #setDisk} crashes. A restarted node is a new
 * process. Owned by the scheduler's thread.
 */
public final class SimulatedProcess {
    private final SimulatedScheduler scheduler;
    private final String name;
    private final List<SimulatedShard> shards = new ArrayList<>();
    private final Set<Runnable> exitActions = new LinkedHashSet<>();
    private Runnable onCrash = () -> {};
    private @Nullable SimulatedDisk disk;
    private boolean mayBlock;
    private boolean dead;

    SimulatedProcess(SimulatedScheduler scheduler, String name) {
        this.scheduler = scheduler;
        this.name = name;
    }

    public SimulatedShard shard(String shardName) {
        SimulatedShard shard = new SimulatedShard(scheduler, this, shardName);
        shards.add(shard);
        if (dead)
            shard.kill();
        return shard;
    }

    /**
     * A bounded I/O pool: up to {@code threads} tasks run at once, and each takes effect atomically after a delay of up
     * to {@code maxDelayMs} that is drawn from the seed; up to {@code bound} more are queued, and further ones are
     * refused with a {@link java.util.concurrent.RejectedExecutionException}.
     */
    public Executor pool(String poolName, int threads, int bound, long maxDelayMs) {
        return new SimulatedPool(scheduler, shard(poolName).withSeveralThreads(), threads, bound, maxDelayMs);
    }

    /**
     * Sets the process's disk: when the disk crashes in a task, the process dies after that task, even if the
     * {@link SimulatedCrash} was caught, as by a {@link java.util.concurrent.CompletableFuture}, or the task threw
     * something else.
     */
    public void setDisk(SimulatedDisk ownDisk) {
        disk = ownDisk;
    }

    boolean hasCrashedDisk() {
        return disk != null && disk.isCrashed();
    }

    /** Lets the process's tasks call {@link SimulatedScheduler#await}, which makes each of them slower to run. */
    public SimulatedProcess withBlockingTasks() {
        mayBlock = true;
        return this;
    }

    boolean mayBlock() {
        return mayBlock;
    }

    /** Sets an action that runs once after a {@link SimulatedCrash} has killed the process. */
    public void onCrash(Runnable action) {
        onCrash = action;
    }

    /** Pauses every shard and pool, like SIGSTOP. */
    public void pause() {
        shards.forEach(SimulatedShard::pause);
    }

    public void resume() {
        shards.forEach(SimulatedShard::resume);
    }

    /** Ends the process, and drops all pending tasks of its shards and pools. */
    public void kill() {
        if (dead)
            return;
        dead = true;
        shards.forEach(SimulatedShard::kill);
        List.copyOf(exitActions).forEach(Runnable::run);
        exitActions.clear();
    }

    /** Registers an action of the machine that runs when the process has died for any reason. */
    void addExitAction(Runnable action) {
        exitActions.add(action);
    }

    void removeExitAction(Runnable action) {
        exitActions.remove(action);
    }

    public boolean isDead() {
        return dead;
    }

    void crash() {
        if (!dead) {
            kill();
            onCrash.run();
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
