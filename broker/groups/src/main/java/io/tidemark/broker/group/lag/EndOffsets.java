package io.tidemark.broker.group.lag;

import io.tidemark.broker.peer.Peers;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.port.Countdown;
import io.tidemark.common.port.Shard;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;

/** Asks the leaders of partitions for their high watermarks, for one request. Thread-safe. */
public final class EndOffsets {
    private final Shard shard;
    private final Peers peers;
    private final Supplier<ClusterImage> images;

    /** @param shard owns the queries while they run */
    public EndOffsets(Shard shard, Peers peers, Supplier<ClusterImage> images) {
        this.shard = shard;
        this.peers = peers;
        this.images = images;
    }

    /**
     * Finds the high watermarks of partitions; those whose leader does not answer are left out.
     *
     * @param offsets an offset of each partition, which is in its log or not far from it
     * @param callback called once, on any thread
     */
    public void find(Map<TopicIdPartition, Long> offsets, Consumer<Map<TopicIdPartition, Long>> callback) {
        shard.dispatch(() -> ask(offsets, callback), () -> callback.accept(Map.of()));
    }

    private void ask(Map<TopicIdPartition, Long> offsets, Consumer<Map<TopicIdPartition, Long>> callback) {
        ClusterImage image = images.get();
        Map<Integer, Map<TopicIdPartition, NavigableSet<Long>>> byLeader = new HashMap<>();
        offsets.forEach((each, offset) -> {
            PartitionImage partition = image.topics().partition(each.topicId(), each.partition());
            if (partition != null && partition.hasLeader())
                byLeader.computeIfAbsent(partition.leader(), _ -> new HashMap<>()).put(each,
                        new TreeSet<>(List.of(offset)));
        });
        Map<TopicIdPartition, Long> found = new HashMap<>();
        Countdown running = new Countdown(byLeader.size() + 1, () -> callback.accept(found));
        byLeader.forEach((leader, partitions) -> new LeaderQueries(shard, peers, leader, partitions, Map.of(),
                false, results -> {
                    results.forEach((each, ends) -> found.put(each, ends.highWatermark()));
                    running.countDown();
                }).next());
        running.countDown();
    }
}
