package io.tidemark.broker.replica;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/**
 * The assignments on their way to one shard. A newer one takes the place of the partition's last one while that still
 * waits. So a shard that is behind the metadata skips the states in between, and its queue holds one task for each
 * replica however often leaders change. Lock-free; called on the shard that applies the metadata.
 */
final class QueuedAssignments {
    private final Executor shard;
    private final Consumer<AssignedPartition> apply;

    /** A reference is empty once the shard has taken its assignment. */
    private final Map<TopicIdPartition, AtomicReference<@Nullable AssignedPartition>> waiting = new ConcurrentHashMap<>();

    /** @param apply runs on the shard */
    QueuedAssignments(Executor shard, Consumer<AssignedPartition> apply) {
        this.shard = shard;
        this.apply = apply;
    }

    void add(AssignedPartition newest) {
        TopicIdPartition partition = newest.partition();
        AtomicReference<@Nullable AssignedPartition> last = waiting.get(partition);
        if (last != null && last.updateAndGet(older -> older == null ? null : newest) != null)
            return;
        AtomicReference<@Nullable AssignedPartition> added = new AtomicReference<>(newest);
        waiting.put(partition, added);
        shard.execute(() -> {
            waiting.remove(partition, added);
            apply.accept(Objects.requireNonNull(added.getAndSet(null)));
        });
    }

    /** Queues a task that removes the replica. No later assignment overtakes it. */
    void addRemoval(TopicIdPartition partition, Runnable removal) {
        waiting.remove(partition);
        shard.execute(removal);
    }
}
