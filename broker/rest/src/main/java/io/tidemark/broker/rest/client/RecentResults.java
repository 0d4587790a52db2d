package io.tidemark.broker.rest.client;

import io.tidemark.common.port.Shard;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Shares a lookup among the calls that need it at once, and keeps a successful one for a second. So a busy client causes
 * one lookup a second, and a change takes effect as fast. Owned by the event loop.
 */
public final class RecentResults<K, V> {
    private static final int KEPT_MS = 1_000;

    private final Shard loop;
    private final long maxWeight;
    private final ToLongBiFunction<K, V> weigher;
    private final Map<K, CompletableFuture<V>> results = new HashMap<>();
    /** That of the results whose time is not over. */
    private long weight;

    public RecentResults(Shard loop, long maxWeight, ToLongBiFunction<K, V> weigher) {
        this.loop = loop;
        this.maxWeight = maxWeight;
        this.weigher = weigher;
    }

    /** Returns a result, which completes on the event loop. */
    @SuppressWarnings("FutureReturnValueIgnored") // The callback does not fail.
    public CompletableFuture<V> get(K key, Supplier<CompletableFuture<V>> lookup) {
        loop.requireOwner(this);
        CompletableFuture<V> known = results.get(key);
        if (known != null)
            return known;
        CompletableFuture<V> started = lookup.get().whenCompleteAsync((_, _) -> {}, loop);
        results.put(key, started);
        started.whenComplete((value, _) -> keep(key, started, value));
        return started;
    }

    private void keep(K key, CompletableFuture<V> result, @Nullable V value) {
        long added = value == null ? 0 : weigher.applyAsLong(key, value);
        if (value == null || weight + added > maxWeight) {
            results.remove(key, result);
            return;
        }
        weight += added;
        loop.schedule(KEPT_MS, () -> {
            weight -= added;
            results.remove(key, result);
        });
    }

    /** Drops a result that has turned out to be outdated. A lookup in progress is recent enough. */
    public void forget(K key) {
        results.computeIfPresent(key, (_, result) -> result.isDone() ? null : result);
    }
}
