package io.tidemark.broker.api;

import io.tidemark.common.task.Countdown;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Processes the parts of a request, on several shards or brokers, and gathers the results in the order of the parts.
 */
public final class FanOut {
    private FanOut() {}

    /**
     * Starts the operation on all parts.
     *
     * @param operation must call back once with the result, on any thread
     * @param done is called once with all results, on the thread that delivers the last one
     */
    public static <Q, T> void run(Collection<Q> parts, BiConsumer<Q, Consumer<T>> operation,
            Consumer<List<T>> done) {
        if (parts.isEmpty()) {
            done.accept(List.of());
            return;
        }
        @SuppressWarnings("unchecked") // Only results are stored in it.
        T[] results = (T[]) new Object[parts.size()];
        Countdown pending = new Countdown(results.length, () -> done.accept(Arrays.asList(results)));
        int next = 0;
        for (Q part : parts) {
            int index = next++;
            operation.accept(part, result -> {
                results[index] = result;
                pending.countDown();
            });
        }
    }
}
