package io.tidemark.broker.api.records;

import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.replication.partition.Partition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * The queries of one request to its partitions, each with the part of the response that its result goes to. Filled by
 * one thread, then started once.
 *
 * @param <Q> the query for one partition
 * @param <A> the part of the response for its result
 */
final class PartitionQueries<Q, A> {
    /**
     * An operation on one partition.
     *
     * @param <Q> the query
     * @param <T> the result
     */
    interface Operation<Q, T> {
        /**
         * Called on the partition's shard.
         *
         * @param callback must be called once with the result, on any thread
         */
        void run(Partition partition, Q query, Consumer<T> callback);
    }

    private record Entry<Q, A>(TopicIdPartition partition, Q query, A response) {}

    private record PendingQuery<Q, T>(TopicIdPartition partition, Q query, Consumer<T> callback) {}

    private final List<Entry<Q, A>> entries = new ArrayList<>();

    void add(TopicIdPartition target, Q query, A response) {
        entries.add(new Entry<>(target, query, response));
    }

    /**
     * Starts the operation on all partitions, each on its shard.
     *
     * @param failed maps an error to the result of a partition that could not be reached on this broker
     * @param fill writes a result into its part of the response
     * @param done is called once after all results have been written, on the thread that delivers the last one
     */
    <T> void run(ReplicaHost replicas, Operation<Q, T> operation, Function<Errors, T> failed,
            BiConsumer<A, T> fill, Runnable done) {
        // The other partitions could hold up the response, so they fail too.
        boolean isMisdirected = entries.stream().map(Entry::partition).anyMatch(replicas::isHandedOver);
        Map<ShardReplicas, List<PendingQuery<Q, T>>> byShard = new HashMap<>();
        FanOut.<Entry<Q, A>, T>run(entries,
                (each, callback) -> {
                    if (isMisdirected)
                        callback.accept(failed.apply(Errors.NOT_LEADER_OR_FOLLOWER));
                    else
                        byShard.computeIfAbsent(replicas.of(each.partition().topicPartition()),
                                _ -> new ArrayList<>())
                                .add(new PendingQuery<>(each.partition(), each.query(), callback));
                },
                results -> {
                    for (int i = 0; i < results.size(); i++)
                        fill.accept(entries.get(i).response(), results.get(i));
                    done.run();
                });
        byShard.forEach((on, pending) -> on.shard().dispatch(
                () -> pending.forEach(each -> run(on, each, operation, failed)),
                () -> pending
                        .forEach(each -> each.callback().accept(failed.apply(Errors.REQUEST_TIMED_OUT)))));
    }

    private static <Q, T> void run(ShardReplicas on, PendingQuery<Q, T> pending, Operation<Q, T> operation,
            Function<Errors, T> failed) {
        switch (on.find(pending.partition())) {
            case ShardReplicas.PartitionLookup.Hosted hosted ->
                operation.run(hosted.partition(), pending.query(), pending.callback());
            case ShardReplicas.PartitionLookup.Unavailable unavailable ->
                pending.callback().accept(failed.apply(unavailable.error()));
        }
    }
}
