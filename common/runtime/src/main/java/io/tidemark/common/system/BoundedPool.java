package io.tidemark.common.system;

import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Shard;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A thread pool with a bounded queue for work that blocks: fsync, cold reads, opening and recovering logs. A task must
 * not throw; an exception that escapes from one goes to the {@link FaultHandler}. Threads are never interrupted, since
 * an interrupt would close the file that the thread is using; a thread that has been idle for {@link #IDLE_SECONDS}
 * ends. A pool without tasks takes no memory for its queue either. Safe on any thread.
 */
public final class BoundedPool implements Executor {
    /**
     * Idle time after which a thread ends: less than the five seconds between two checkpoints, so that an idle pool has
     * no threads. Tasks are spread over all idle threads, so with a longer time two of them would never end.
     */
    static final int IDLE_SECONDS = 3;

    private final String name;
    private final int maxWaiting;
    private final FaultHandler faults;
    private final ThreadPoolExecutor pool;

    /**
     * @param name the name of the pool; its threads are {@code name-0}, {@code name-1} and so on
     * @param threads the number of tasks that run at once, at least one
     * @param maxWaiting the number of further tasks that are queued, at least one
     * @param faults receives the exceptions that escape from tasks
     */
    public BoundedPool(String name, int threads, int maxWaiting, FaultHandler faults) {
        this.name = name;
        this.maxWaiting = maxWaiting;
        this.faults = faults;
        AtomicInteger made = new AtomicInteger();
        this.pool = new ThreadPoolExecutor(threads, threads, IDLE_SECONDS, TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(maxWaiting), task -> {
                    Thread thread = new Thread(task, name + "-" + made.getAndIncrement());
                    thread.setDaemon(true);
                    return thread;
                }, (task, refusing) -> {
                    throw refused(refusing.isShutdown());
                });
        pool.allowCoreThreadTimeOut(true);
    }

    /**
     * Runs {@code task} on one of the pool's threads.
     *
     * @throws RejectedExecutionException when the queue is full, or the pool is closed
     */
    @Override
    public void execute(Runnable task) {
        pool.execute(() -> {
            try {
                task.run();
            } catch (Shard.ShardClosedException stopping) {
                // A task on a slow disk has outlived the shard that would get its result.
            } catch (Throwable escaped) {
                throw faults.handleFault("A task of the pool " + name + " threw", escaped);
            }
        });
    }

    /**
     * Refuses new tasks and runs the queued ones.
     *
     * @return whether all tasks ended within {@code timeoutMs}; a task that hangs is not interrupted
     */
    public boolean close(long timeoutMs) throws InterruptedException {
        pool.shutdown();
        return pool.awaitTermination(timeoutMs, TimeUnit.MILLISECONDS);
    }

    private RejectedExecutionException refused(boolean closed) {
        return new RejectedExecutionException(closed
                ? "The pool " + name + " is closed"
                : "The pool " + name + " is full: " + maxWaiting
                        + " tasks are already queued, which is the limit");
    }
}
