package io.tidemark.broker.replica;

import io.tidemark.broker.placement.ShardPlacement;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicDelta;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Keeps the placement of the replicas in step with the metadata. Owned by the shard that applies the metadata. */
record PlacementUpdates(int brokerId, ShardPlacement placement, List<ShardReplicas> shards) {

    /** Called before the new image is published, so that a request which finds a replica there finds its shard too. */
    void onDelta(ClusterDelta delta) {
        if (shards.size() == 1)
            return;
        // Removals come first, since a new topic may take the name of a deleted one.
        delta.topics().values().forEach(this::removeLost);
        delta.topics().values().forEach(this::addGained);
    }

    private void removeLost(TopicDelta topic) {
        TopicImage before = topic.before();
        if (before == null)
            return;
        IntStream changed = topic.isDeleted() ? IntStream.range(0, before.partitions().size())
                : topic.changedPartitions();
        changed.filter(number -> isOurs(topic.before(number)) && !isOurs(topic.after(number)))
                .forEach(number -> remove(new TopicPartition(topic.name(), number)));
    }

    private void remove(TopicPartition partition) {
        ShardReplicas owner = shards.get(placement.shardOf(partition));
        Runnable free = placement.remove(partition);
        owner.shard().execute(() -> owner.lifecycle().whenReleased(partition, free));
    }

    private void addGained(TopicDelta topic) {
        TopicImage after = topic.after();
        if (after != null && topic.changedPartitions()
                .anyMatch(number -> isOurs(topic.after(number)) && !isOurs(topic.before(number))))
            placement.add(after);
    }

    private boolean isOurs(@Nullable PartitionImage partition) {
        return partition != null && partition.replicas().contains(brokerId);
    }
}
