package io.tidemark.replication.partition;

import io.tidemark.common.port.Shard;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The shard of a replica, whichever that is at the moment. State that runs its tasks and timers here migrates with the
 * replica as it is, so nothing is loaded again.
 *
 * <p>The replica leaves only when no task from its own thread is queued, so these keep their order. Timers and the tasks of
 * other threads follow it, and may overtake each other then. {@link #execute}, {@link #schedule} and {@link #inShard} are
 * safe on any thread; the rest is owned by the replica's shard.
 */
public final class ReplicaShard implements Shard {
    /** The pause before a task or timer looks for its replica again. */
    private static final long RETRY_MS = 1;

    private final Set<ReplicaCompanion> companions = new LinkedHashSet<>();
    private volatile Partition replica;
    /** Whether no shard owns the state. Reset after {@link #replica} has changed. */
    private volatile boolean isInTransit;
    private int queuedTasks;

    ReplicaShard(Partition replica) {
        this.replica = replica;
    }

    /** Returns the replica, which is another object after each migration. */
    public Partition replica() {
        return replica;
    }

    public void add(ReplicaCompanion companion) {
        companions.add(companion);
    }

    public void remove(ReplicaCompanion companion) {
        companions.remove(companion);
    }

    @Override
    public boolean inShard() {
        return !isInTransit && replica.shard().inShard();
    }

    @Override
    public void execute(Runnable task) {
        if (!inShard()) {
            replica.shard().execute(() -> runOrFollow(task));
            return;
        }
        replica.shard().execute(() -> {
            queuedTasks--;
            task.run();
        });
        queuedTasks++;
    }

    private void runOrFollow(Runnable task) {
        if (inShard())
            task.run();
        else
            replica.shard().schedule(RETRY_MS, () -> runOrFollow(task));
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        MigratingTimer timer = new MigratingTimer(task);
        timer.first = replica.shard().schedule(delayMs, timer);
        return timer;
    }

    /**
     * Does not expire while the replica is leaving, since one of the requests that wait meanwhile may cancel it: a heartbeat,
     * or the acknowledgement of a locked record.
     */
    private final class MigratingTimer implements Timer, Runnable {
        private final Runnable task;
        private Timer first = () -> {};
        private boolean isCancelled;

        MigratingTimer(Runnable task) {
            this.task = task;
        }

        @Override
        public void run() {
            if (!inShard() || replica.departure().isLeaving())
                replica.shard().schedule(RETRY_MS, this);
            else if (!isCancelled)
                task.run();
        }

        @Override
        public void cancel() {
            isCancelled = true;
            first.cancel();
        }
    }

    // ---- migrating

    boolean isIdle() {
        return queuedTasks == 0;
    }

    void leave() {
        companions.forEach(each -> each.leaving(replica));
        isInTransit = true;
    }

    void arrive(Partition successor) {
        replica = successor;
        isInTransit = false;
        companions.forEach(each -> each.arrived(successor));
    }

    /** Gives the state back to the replica that has ended, because no other one continues. Safe on any thread. */
    void turnBack() {
        replica.shard().execute(() -> arrive(replica));
    }

    @Override
    public String toString() {
        return "the shard of " + replica;
    }
}
