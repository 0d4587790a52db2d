package io.tidemark.replication.objectstore;

import io.tidemark.common.port.IoSupplier;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Backoff;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Runs work that waits for the store on other threads, and returns its result to a shard.
 *
 * @param executor the threads; work that they reject is offered again later
 * @param health gets the outcome
 */
public record Transfers(Shard shard, Executor executor, StoreHealth health) {
    /** The first and the longest pause after a failure, in milliseconds. */
    public static final int FIRST_PAUSE_MS = 1_000;
    private static final int MAX_PAUSE_MS = 60_000;

    /** Returns the pauses between attempts to use a store that fails. */
    public static Backoff backoff(Randomness randomness) {
        return new Backoff(randomness, FIRST_PAUSE_MS, MAX_PAUSE_MS);
    }

    /** Runs work, and then one of the two callbacks on the shard. */
    public <T> void run(IoSupplier<T> work, Consumer<T> onResult, Consumer<IOException> onFailure) {
        execute(() -> {
            try {
                T result = work.run();
                health.succeeded();
                shard.execute(() -> onResult.accept(result));
            } catch (IOException e) {
                health.failed(e);
                shard.execute(() -> onFailure.accept(e));
            }
        });
    }

    /** Runs a task that has no result. */
    public void execute(Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException busy) {
            shard.schedule(FIRST_PAUSE_MS, () -> execute(task));
        }
    }
}
