package io.tidemark.common.task;

import io.tidemark.common.port.Shard;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;

/**
 * Limits how many operations are in progress on all shards together. Further ones wait in their order, and block no
 * thread; the callers bound their number. Lock-free, and safe on any thread.
 */
public final class AsyncSemaphore {
    private record Waiter(Shard shard, Runnable task) {}

    private final Semaphore permits;
    private final Queue<Waiter> waiting = new ConcurrentLinkedQueue<>();

    public AsyncSemaphore(int permits) {
        this.permits = new Semaphore(permits);
    }

    /** Runs a task on the caller's shard, at once if a permit is free. It must lead to one {@link #release}. */
    public void acquire(Shard shard, Runnable task) {
        if (waiting.isEmpty() && permits.tryAcquire()) {
            task.run();
            return;
        }
        waiting.add(new Waiter(shard, task));
        grant();
    }

    public void release() {
        permits.release();
        grant();
    }

    private void grant() {
        while (!waiting.isEmpty() && permits.tryAcquire()) {
            Waiter next = waiting.poll();
            if (next == null || !start(next))
                permits.release();
        }
    }

    private static boolean start(Waiter waiter) {
        try {
            // A timer, since the shard would run a chain of tasks before it polls its sockets again.
            waiter.shard.schedule(0, waiter.task);
            return true;
        } catch (RejectedExecutionException stopping) {
            return false;
        }
    }
}
