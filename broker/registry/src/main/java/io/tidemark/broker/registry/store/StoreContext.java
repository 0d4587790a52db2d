package io.tidemark.broker.registry.store;

import io.tidemark.broker.peer.FailureStreak;
import io.tidemark.broker.peer.RetryPolicy;
import io.tidemark.broker.registry.state.RegistryException;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * What the store runs on.
 *
 * @param shard owns its state
 * @param pool replays and decides
 * @param overdraftBytes how far stored schemas may exceed the budget, which only refuses new ones
 */
public record StoreContext(SchemaLog log, IdFloor floor, Shard shard, Executor pool, Clock clock,
        Randomness randomness,
        MemoryBudget budget, long overdraftBytes) {

    /** Continues on the shard when a future completes. What a callback throws is a fault, as in any task. */
    @SuppressWarnings("FutureReturnValueIgnored") // It fails only if the shard has closed.
    <T> void await(CompletableFuture<T> future, Consumer<T> succeeded, Consumer<Throwable> failed) {
        future.whenComplete((result, failure) -> shard.execute(() -> {
            if (failure == null)
                succeeded.accept(result);
            else
                failed.accept(RegistryException.unwrap(failure));
        }));
    }

    /** Repeats a request to the log that has failed. */
    void retry(FailureStreak failures, Runnable request) {
        shard.schedule(RetryPolicy.AWAITED.pauseMs(failures.failed(clock.monotonicMs())), request);
    }
}
