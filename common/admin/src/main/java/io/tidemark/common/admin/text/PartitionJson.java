package io.tidemark.common.admin.text;

import org.apache.kafka.common.TopicPartition;

/** A partition in JSON. */
public record PartitionJson(String topic, int partition) {
    public static PartitionJson of(TopicPartition partition) {
        return new PartitionJson(partition.topic(), partition.partition());
    }
}
