package io.tidemark.broker.api.records;

import io.tidemark.common.port.Shard;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * The batches of a shard that wait for results from other threads. Those with the same key continue in their order of
 * arrival. Owned by the shard.
 */
final class WaitingBatches<K> {
    /** A queue with this many batches is full. The request memory bounds the bytes of all queues. */
    static final int MAX_WAITING = 10_000;

    /** How often a queue looks for results that a full shard has failed to receive. */
    private static final int POLL_MS = 1_000;

    private record Waiting(CompletableFuture<?> result, Runnable next) {}

    private final Shard shard;
    private final Map<K, BatchQueue> queues = new HashMap<>();

    WaitingBatches(Shard shard) {
        this.shard = shard;
    }

    boolean isEmpty() {
        return queues.isEmpty();
    }

    boolean contains(K key) {
        return queues.containsKey(key);
    }

    /** Returns whether a caller whose results may take long must refuse another batch with this key. */
    boolean isFull(K key) {
        BatchQueue queue = queues.get(key);
        return queue != null && queue.batches.size() >= MAX_WAITING;
    }

    /** Runs {@code next} on the shard when the result is there and the earlier batches have continued, maybe at once. */
    void add(K key, CompletableFuture<?> result, Runnable next) {
        if (result.isDone() && !contains(key))
            next.run();
        else
            queues.computeIfAbsent(key, BatchQueue::new).add(result, next);
    }

    /** The batches with one key; it exists while there are any. */
    private final class BatchQueue {
        private final K key;
        private final Queue<Waiting> batches = new ArrayDeque<>();
        private Shard.Timer timer;

        BatchQueue(K key) {
            this.key = key;
            timer = shard.schedule(POLL_MS, this::poll);
        }

        @SuppressWarnings("FutureReturnValueIgnored") // It fails only if the shard is full or closed.
        void add(CompletableFuture<?> result, Runnable next) {
            batches.add(new Waiting(result, next));
            result.thenRun(() -> shard.execute(this::release));
        }

        private void poll() {
            timer = shard.schedule(POLL_MS, this::poll);
            release();
        }

        private void release() {
            while (!batches.isEmpty() && batches.element().result().isDone())
                batches.remove().next().run();
            if (batches.isEmpty() && queues.remove(key, this))
                timer.cancel();
        }
    }
}
