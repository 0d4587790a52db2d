package io.tidemark.broker.mirror.port;

import io.tidemark.common.port.Shard;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Lets a thread of a mirror wait for a shard. A simulation runs the shards meanwhile, on the same thread. */
@FunctionalInterface
public interface ResultWaiter {
    /** A last resort: connections, controllers and coordinators have shorter timeouts of their own. */
    int MAX_WAIT_S = 60;

    /** Blocks the calling thread. */
    ResultWaiter BLOCKING = result -> {
        try {
            result.get(MAX_WAIT_S, TimeUnit.SECONDS);
        } catch (ExecutionException reportedByAwait) {
            // The result is done.
        } catch (TimeoutException e) {
            result.completeExceptionally(new SyncFailure("No response within " + MAX_WAIT_S + " s."));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            result.completeExceptionally(new SyncFailure("The node is stopping."));
        }
    };

    /** Returns once the result is done; fails it if that takes too long. */
    void untilDone(CompletableFuture<?> result);

    /** Returns the result, or throws a {@link SyncFailure}. */
    default <T> T await(CompletableFuture<T> result) {
        untilDone(result);
        if (result.isCompletedExceptionally())
            throw new SyncFailure(SyncFailure.describe(Objects.requireNonNull(result.exceptionNow())));
        return result.resultNow();
    }

    /** Waits for a timer of a shard. */
    default void pause(Shard timers, long ms) {
        CompletableFuture<Boolean> passed = new CompletableFuture<>();
        timers.execute(() -> timers.schedule(ms, () -> passed.complete(true)));
        await(passed);
    }
}
