package io.tidemark.broker.backup.store;

import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** A partition of a topic with this id, whatever the topic's name. */
public record PartitionId(Uuid topicId, int partition) {
    public static PartitionId of(SavedLog log) {
        return new PartitionId(Uuid.fromString(log.getTopicId()), log.getPartition());
    }

    public static PartitionId of(TopicIdPartition id) {
        return new PartitionId(id.topicId(), id.partition());
    }
}
