package io.tidemark.controller.decision.topic;

import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.InternalTopicKeys;
import io.tidemark.common.config.key.ReplicationKeys;
import org.apache.kafka.common.internals.Topic;

/** The default numbers of partitions and replicas of new topics. */
final class TopicSizes {
    private TopicSizes() {}

    static int partitions(String topic, NodeConfig config) {
        return config.get(partitionsKey(topic));
    }

    /** @param brokers the number of registered brokers, cordoned ones included: a cordon must not lower the result */
    static int replicationFactor(String topic, NodeConfig config, int brokers) {
        return InternalTopics.factor(InternalTopics.NAMES.contains(topic) ? InternalTopics.factorKey(topic)
                : ReplicationKeys.DEFAULT_REPLICATION_FACTOR, config, brokers);
    }

    /** Returns whether a client's topic would get more replicas in a larger cluster. Internal ones are known by name. */
    static boolean lacksBrokers(String topic, NodeConfig config, int brokers) {
        return !InternalTopics.NAMES.contains(topic)
                && replicationFactor(topic, config, brokers) < replicationFactor(topic, config,
                        Integer.MAX_VALUE);
    }

    private static ConfigKey<Integer> partitionsKey(String topic) {
        return switch (topic) {
            case Topic.GROUP_METADATA_TOPIC_NAME -> InternalTopicKeys.OFFSETS_TOPIC_NUM_PARTITIONS;
            case Topic.TRANSACTION_STATE_TOPIC_NAME -> InternalTopicKeys.TRANSACTION_STATE_LOG_NUM_PARTITIONS;
            case Topic.SHARE_GROUP_STATE_TOPIC_NAME ->
                InternalTopicKeys.SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS;
            default -> ReplicationKeys.NUM_PARTITIONS;
        };
    }
}
