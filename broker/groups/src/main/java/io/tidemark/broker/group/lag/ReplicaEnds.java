package io.tidemark.broker.group.lag;

import io.tidemark.broker.metrics.ReplicaReading;
import io.tidemark.common.metadata.image.PartitionVector;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** The ends of the partitions of which this broker has a replica in sync. Owned by the thread of the metrics. */
final class ReplicaEnds {
    private static final class Topic {
        private final PartitionVector partitions;

        /** By partition; null for those without a replica in sync here. */
        private final @Nullable PartitionEnds[] ends;

        Topic(PartitionVector partitions) {
            this.partitions = partitions;
            ends = new PartitionEnds[partitions.size()];
        }
    }

    private static final Topic NONE = new Topic(PartitionVector.EMPTY);

    private final int brokerId;
    private final TopicsImage images;
    private final Map<Uuid, Topic> topics = new HashMap<>();

    ReplicaEnds(int brokerId, TopicsImage images, List<ReplicaReading> replicas) {
        this.brokerId = brokerId;
        this.images = images;
        replicas.stream().filter(ReplicaReading::isHighWatermarkKnown).forEach(this::add);
    }

    private void add(ReplicaReading replica) {
        Topic topic = topics.computeIfAbsent(replica.id().topicId(), this::topic);
        int number = replica.id().partition();
        if (number < topic.ends.length && topic.partitions.get(number).isr().contains(brokerId))
            topic.ends[number] = new PartitionEnds(replica.id(), replica.startOffset(),
                    replica.highWatermark(), replica.lastStableOffset());
    }

    private Topic topic(Uuid id) {
        TopicImage image = images.topic(id);
        return image == null ? NONE : new Topic(image.partitions());
    }

    /** Returns the ends of a partition; null if they are not known here. */
    @Nullable
    PartitionEnds get(Uuid topicId, int partition) {
        @Nullable
        PartitionEnds[] ends = topics.getOrDefault(topicId, NONE).ends;
        return partition < ends.length ? ends[partition] : null;
    }
}
