package io.tidemark.common.disk;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Creates the threads of a {@link PacedDisk} and waits for them, so that a simulation can replace both. */
public interface DiskThreads {
    /** Returns a pool that refuses a task while {@code maxWaiting} others wait for one of its threads. */
    Executor pool(String name, int threads, int maxWaiting);

    /** Blocks until a write has ended, however long it takes. */
    default void await(CompletableFuture<Void> write) {
        write.join();
    }

    /** Blocks a shard until a write has ended; returns false if the time is over first. */
    default boolean await(CompletableFuture<Void> write, long timeoutMs) {
        try {
            write.get(timeoutMs, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException("shards are not interrupted, and writes do not throw", e);
        }
    }
}
