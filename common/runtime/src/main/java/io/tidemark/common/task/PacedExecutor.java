package io.tidemark.common.task;

import io.tidemark.common.port.Shard;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs tasks on a shard in their order, with only a few of them in the shard's queue at a time. Timers and other tasks
 * wait behind all that is in that queue, so thousands at once would delay the requests of clients. The
 * caller bounds the number of tasks. Lock-free, and safe on any thread.
 */
public final class PacedExecutor implements Executor {
    static final int MAX_QUEUED = 32;

    private final Shard shard;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unfinished = new AtomicInteger();

    public PacedExecutor(Shard shard) {
        this.shard = shard;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (unfinished.incrementAndGet() <= MAX_QUEUED)
            shard.execute(this::runNext);
    }

    private void runNext() {
        tasks.remove().run();
        if (unfinished.getAndDecrement() > MAX_QUEUED)
            shard.execute(this::runNext);
    }
}
