package io.tidemark.broker.registry.resolve;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * A cache with a limit on the total weight of its entries. It fills one generation while it keeps the previous one, so
 * what is in use survives, and no lock is needed. Safe on any thread.
 *
 * @param <K> the keys
 * @param <V> the values
 */
final class WeightedCache<K, V> {

    private record Generation<K, V>(Map<K, V> entries, AtomicLong weight, Map<K, V> previous) {

        Generation(Map<K, V> previous) {
            this(new ConcurrentHashMap<>(), new AtomicLong(), previous);
        }
    }

    private final long maxWeight;
    private final AtomicReference<Generation<K, V>> current = new AtomicReference<>(
            new Generation<>(Map.of()));

    /** @param maxWeight may be exceeded by the last entry of a generation */
    WeightedCache(long maxWeight) {
        this.maxWeight = maxWeight;
    }

    /** Returns the value of a key. Two threads may compute it at the same time. */
    V get(K key, long weight, Supplier<V> compute) {
        Generation<K, V> generation = Objects.requireNonNull(current.get());
        V value = generation.entries().get(key);
        if (value != null)
            return value;
        value = Objects.requireNonNullElseGet(generation.previous().get(key), compute);
        generation.entries().put(key, value);
        if (generation.weight().addAndGet(weight) > maxWeight / 2)
            current.compareAndSet(generation, new Generation<>(generation.entries()));
        return value;
    }
}
