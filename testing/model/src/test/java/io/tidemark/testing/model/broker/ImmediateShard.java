package io.tidemark.testing.model.broker;

import io.tidemark.common.port.Shard;
import io.tidemark.replication.replica.ReplicationLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * The shard and the I/O threads of a process, which finish all that an input causes before the next one. Short timers
 * repeat a request, and fire at once, since the request itself may take any time. Long ones never fire: the search has
 * transitions for their effects.
 */
final class ImmediateShard implements Shard {
    private static final long MAX_SHORT_MS = ReplicationLimits.DEFAULT.isrRetryMs();

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<Runnable> timers = new ArrayList<>();

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        if (delayMs <= MAX_SHORT_MS)
            timers.add(task);
        return () -> timers.remove(task);
    }

    @Override
    public boolean inShard() {
        return true;
    }

    /** Runs all tasks, and each short timer once. */
    void finish() {
        runTasks();
        tasks.addAll(timers);
        timers.clear();
        runTasks();
    }

    private void runTasks() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll())
            task.run();
    }
}
