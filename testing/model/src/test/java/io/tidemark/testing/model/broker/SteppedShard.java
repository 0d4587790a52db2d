package io.tidemark.testing.model.broker;

import io.tidemark.common.port.Shard;
import io.tidemark.replication.replica.ReplicationLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The shard of a process. It finishes all that an input causes before the next one, except for two tasks that the search
 * releases: the completion of a flush, and on request the write at the end of a turn.
 *
 * <p>Short timers repeat a request, and fire at once, since the request itself may take any time. Long ones never fire:
 * the search has transitions for their effects.
 */
final class SteppedShard implements Shard {
    private static final long MAX_SHORT_MS = ReplicationLimits.DEFAULT.isrRetryMs();
    private static final String TURN_WRITES = "io.tidemark.replication.partition.TurnWrites";

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<Runnable> timers = new ArrayList<>();
    private final List<Runnable> completion = new ArrayList<>();
    private final boolean holdsTurns;
    private @Nullable Runnable turnEnd;

    SteppedShard(boolean holdsTurns) {
        this.holdsTurns = holdsTurns;
    }

    @Override
    public void execute(Runnable task) {
        if (holdsTurns && task.getClass().getNestHost().getName().equals(TURN_WRITES))
            turnEnd = task;
        else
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

    boolean isInTurn() {
        return turnEnd != null;
    }

    void releaseTurnEnd() {
        tasks.add(Objects.requireNonNull(turnEnd));
        turnEnd = null;
    }

    /** Runs the work of an I/O thread between two inputs, and holds the tasks that it sends to the shard. */
    void holdCompletionOf(Runnable work) {
        work.run();
        completion.addAll(tasks);
        tasks.clear();
    }

    void releaseCompletion() {
        tasks.addAll(completion);
        completion.clear();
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
