package io.tidemark.broker.rest.client;

import io.tidemark.common.port.Shard;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Bounds the fetched records in the heap: only a few responses of each broker are on their way or being rendered. Further
 * fetches wait in the order of their arrival, at most one for each call. Owned by the event loop.
 */
public final class FetchPermits {
    private static final long HEAP_BYTES_PER_PERMIT = 128L << 20;
    private static final int MIN_PERMITS = 2;
    private static final int MAX_PERMITS = 32;

    private final Shard loop;
    private final int perBroker;
    private final Map<Integer, Integer> taken = new HashMap<>();
    private final Map<Integer, Deque<CompletableFuture<Void>>> waiting = new HashMap<>();

    FetchPermits(Shard loop, long heapBytes) {
        this.loop = loop;
        perBroker = Math.clamp(heapBytes / HEAP_BYTES_PER_PERMIT, MIN_PERMITS, MAX_PERMITS);
    }

    /** Starts a fetch on the event loop once it has a permit, which it keeps until its result is complete. */
    public <T> CompletableFuture<T> run(int broker, Supplier<CompletableFuture<T>> fetch) {
        loop.requireOwner(this);
        CompletableFuture<Void> turn = new CompletableFuture<>();
        if (taken.merge(broker, 1, Integer::sum) <= perBroker)
            turn.complete(null);
        else
            waiting.computeIfAbsent(broker, _ -> new ArrayDeque<>()).add(turn);
        return turn.thenCompose(_ -> fetch.get()).whenCompleteAsync((_, _) -> release(broker), loop);
    }

    private void release(int broker) {
        taken.merge(broker, -1, Integer::sum);
        Deque<CompletableFuture<Void>> queue = waiting.get(broker);
        if (queue != null && !queue.isEmpty())
            queue.remove().complete(null);
    }
}
