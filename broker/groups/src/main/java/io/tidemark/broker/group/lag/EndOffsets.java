package io.tidemark.broker.group.lag;

import io.tidemark.broker.group.committed.LogBounds;
import io.tidemark.broker.peer.Peers;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Shard;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Asks the leaders of partitions for the ends of their logs, for one request. Thread-safe.
 *
 * @param shard owns the queries while they run
 */
public record EndOffsets(Shard shard, Peers peers, Supplier<ClusterImage> images) {
    /**
     * Finds the high watermarks of partitions; those whose leader does not answer are left out.
     *
     * @param offsets an offset of each partition, which is in its log or not far from it
     * @param callback called once, on any thread
     */
    public void find(Map<TopicIdPartition, Long> offsets, Consumer<Map<TopicIdPartition, Long>> callback) {
        find(offsets, PartitionEnds::highWatermark, callback);
    }

    /** As {@link #find(Map, Consumer)}, with the log start offsets. */
    public void findBounds(Map<TopicIdPartition, Long> offsets,
            Consumer<Map<TopicIdPartition, LogBounds>> callback) {
        find(offsets, ends -> new LogBounds(ends.logStartOffset(), ends.highWatermark()), callback);
    }

    private <T> void find(Map<TopicIdPartition, Long> offsets, Function<PartitionEnds, T> result,
            Consumer<Map<TopicIdPartition, T>> callback) {
        shard.dispatch(() -> {
            Map<TopicIdPartition, NavigableSet<Long>> wanted = new LinkedHashMap<>();
            offsets.forEach((partition, offset) -> wanted.put(partition, new TreeSet<>(List.of(offset))));
            LeaderQueries.run(shard, peers, images.get(), wanted, _ -> Map.of(), false, results -> {
                Map<TopicIdPartition, T> found = new HashMap<>();
                results.forEach((partition, ends) -> found.put(partition, result.apply(ends)));
                callback.accept(found);
            });
        }, () -> callback.accept(Map.of()));
    }
}
