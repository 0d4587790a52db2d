package io.tidemark.broker.group.share;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.common.task.Countdown;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Calls the store of states for many partitions, a bounded number of them at once.
 *
 * @param call must call back once, on any thread
 * @param done called once with all results, on any thread
 * @param <T> the result for one partition
 */
public record PartitionCalls<T>(List<SharePartitionId> partitions,
        BiConsumer<SharePartitionId, Consumer<T>> call, Consumer<Map<SharePartitionId, T>> done) {
    /** The number of partitions that the store works on at once for one request. */
    static final int AT_ONCE = 500;

    public PartitionCalls {
        partitions = List.copyOf(partitions);
    }

    /** Begins the calls. */
    public void run() {
        next(0, new ConcurrentHashMap<>());
    }

    private void next(int from, Map<SharePartitionId, T> results) {
        if (from == partitions.size()) {
            done.accept(results);
            return;
        }
        int to = Math.min(partitions.size(), from + AT_ONCE);
        Countdown running = new Countdown(to - from, () -> next(to, results));
        for (SharePartitionId each : partitions.subList(from, to))
            call.accept(each, result -> {
                results.put(each, result);
                running.countDown();
            });
    }
}
