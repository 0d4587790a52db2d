package io.tidemark.broker.produce;

import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.system.ShardGroup;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * The threads that read compressed batches for busy shards. They are event loops, whose queues take no lock, and each
 * starts with its first task. Safe on any thread.
 */
public final class ValidationThreads implements SpareThreads {
    /** The most tasks that one thread has, with the one that it runs. */
    static final int MAX_TASKS = 16;

    /** Each thread has buffers for decompression. The number of shards follows the node's memory, so this does too. */
    private static final int THREADS_PER_SHARD = 2;

    /** About as many as one shard can keep busy with gzip, the slowest codec. */
    private static final int MAX_THREADS = 8;

    private static final int CLOSE_TIMEOUT_MS = 5_000;

    private final ShardGroup loops;
    private final AtomicIntegerArray tasks;

    private ValidationThreads(int threads, FaultHandler faults) {
        loops = ShardGroup.start("validation", threads, faults);
        tasks = new AtomicIntegerArray(threads);
    }

    /** Returns the threads of a node; with a single core it has none. */
    public static SpareThreads of(int cores, int shards, FaultHandler faults) {
        int threads = Math.min(cores, Math.min(THREADS_PER_SHARD * shards, MAX_THREADS));
        return cores == 1 ? NONE : new ValidationThreads(threads, faults);
    }

    @Override
    public boolean tryRun(Runnable task) {
        int thread = leastBusy();
        if (tasks.incrementAndGet(thread) > MAX_TASKS) {
            tasks.decrementAndGet(thread);
            return false;
        }
        try {
            loops.shard(thread).execute(() -> {
                task.run();
                tasks.decrementAndGet(thread);
            });
            return true;
        } catch (RejectedExecutionException closed) {
            return false;
        }
    }

    /** Prefers the first of equally busy threads, so that no more start than are needed. */
    private int leastBusy() {
        int best = 0;
        for (int thread = 1; thread < tasks.length(); thread++) {
            if (tasks.get(thread) < tasks.get(best))
                best = thread;
        }
        return best;
    }

    @Override
    public void close() throws InterruptedException {
        loops.close(CLOSE_TIMEOUT_MS);
    }
}
