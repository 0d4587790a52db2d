package io.tidemark.common.metrics;

import io.tidemark.common.port.Shard;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Reads state that a shard owns, such as all its partitions or groups, in slices: between two of them the shard does
 * its other work, so that no client waits for metrics. Called by the thread of the metrics, never by a shard.
 */
public final class ShardSlices {
    /** The number of items that a shard reads in one task. It should need less than a quarter of a millisecond. */
    public static final int SLICE = 256;

    private ShardSlices() {}

    /**
     * Reads all items of a shard, and returns the rows.
     *
     * @param items returns the items; called on the shard. What it returns is copied.
     * @param read adds what it reads of an item to the rows; called on the shard. An item may have been removed from
     *     the shard since the first slice.
     * @throws java.util.concurrent.RejectedExecutionException if the shard is closed
     * @throws ValuesUnavailableException if the shard does not respond in time
     */
    public static <T, R> List<R> read(Shard shard, Supplier<? extends Collection<? extends T>> items,
            BiConsumer<? super T, ? super List<R>> read) throws InterruptedException {
        return read(shard, SLICE, items, read);
    }

    /**
     * As the other method, for items that need longer.
     *
     * @param sliceItems the number of items that the shard reads in one task
     */
    public static <T, R> List<R> read(Shard shard, int sliceItems,
            Supplier<? extends Collection<? extends T>> items,
            BiConsumer<? super T, ? super List<R>> read) throws InterruptedException {
        List<T> all = on(shard, () -> new ArrayList<>(items.get()));
        List<R> rows = new ArrayList<>(all.size());
        for (int from = 0; from < all.size(); from += sliceItems) {
            List<T> slice = all.subList(from, Math.min(all.size(), from + sliceItems));
            rows.addAll(on(shard, () -> {
                List<R> some = new ArrayList<>(slice.size());
                slice.forEach(item -> read.accept(item, some));
                return some;
            }));
        }
        return rows;
    }

    /** Runs a task on the shard, and waits for its result. */
    private static <R> R on(Shard shard, Supplier<R> task) throws InterruptedException {
        CompletableFuture<R> result = new CompletableFuture<>();
        shard.execute(() -> {
            try {
                result.complete(task.get());
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        return SourceWaits.await(result, shard);
    }
}
