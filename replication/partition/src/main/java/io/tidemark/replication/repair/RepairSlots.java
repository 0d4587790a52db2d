package io.tidemark.replication.repair;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Limits how many replicas of a shard are repaired at once, since each repair needs memory for its batches. A replica
 * waits at most once. Owned by the shard.
 */
public final class RepairSlots {
    /** How many repairs of a shard run at once. */
    static final int MAX_RUNNING = 4;

    private final Queue<Runnable> waiting = new ArrayDeque<>(0);
    private int running;

    /** Runs a repair, now or when another one has released its slot; it must call {@link #release}. */
    void acquire(Runnable repair) {
        if (running == MAX_RUNNING) {
            waiting.add(repair);
            return;
        }
        running++;
        repair.run();
    }

    void release() {
        running--;
        Runnable next = waiting.poll();
        if (next != null)
            acquire(next);
    }
}
