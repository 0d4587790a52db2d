package io.tidemark.broker.api;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/** Looks up the partitions that a request names. */
public final class RequestedPartitions {
    private RequestedPartitions() {}

    /** Returns the partition; null if the topic or the partition does not exist. */
    public static @Nullable TopicIdPartition find(ClusterImage image, String topic, int number) {
        return find(image.topics().topic(topic), number);
    }

    /** Returns the partition; null if the topic is null or has no such partition. */
    public static @Nullable TopicIdPartition find(@Nullable TopicImage topic, int number) {
        return topic == null || number < 0 || number >= topic.partitions().size() ? null
                : new TopicIdPartition(topic.id(), number, topic.name());
    }
}
