package io.tidemark.controller.model;

import org.apache.kafka.common.Uuid;

/** An effect of a command that is visible in the log and can be attributed to it. */
sealed interface CommandEffect {
    record TopicCreated(String name) implements CommandEffect {}

    record TopicDeleted(Uuid id) implements CommandEffect {}

    /** Partitions were added to an existing topic, which has that many now. */
    record PartitionsCreated(String topic, int count) implements CommandEffect {}

    /** A key was set to a value that no other command sets. */
    record ConfigSet(String resource, String key, String value) implements CommandEffect {}

    /** A partition got this epoch. */
    record PartitionChanged(Uuid topicId, int partition, int partitionEpoch) implements CommandEffect {}

    /** Producer ids were allocated, from {@code first} to below {@code next}. */
    record ProducerIdsGiven(long first, long next) implements CommandEffect {}
}
