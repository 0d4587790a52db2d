package io.tidemark.broker.coordinator;

import io.tidemark.common.config.ConfigSource;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ConfigKey;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.TopicConfig;

/** Builds the configs of a coordinator's topic. */
public final class CoordinatorTopic {
    private final NodeConfig node;
    private final Map<String, String> configs = new HashMap<>();

    /** Begins with a topic that only its coordinator compresses, and that keeps the newest record of each key. */
    public CoordinatorTopic(NodeConfig node, ConfigKey<Integer> segmentBytes) {
        this.node = node;
        configs.put(TopicConfig.COMPRESSION_TYPE_CONFIG, "producer");
        configs.put(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT);
        configs.put(TopicConfig.SEGMENT_BYTES_CONFIG, Integer.toString(node.get(segmentBytes)));
    }

    public CoordinatorTopic with(String key, String value) {
        configs.put(key, value);
        return this;
    }

    /** If the node does not set the key, the topic has the default of all topics, which depends on its replicas. */
    public CoordinatorTopic withMinIsr(ConfigKey<Integer> key) {
        return node.source(key) == ConfigSource.DEFAULT_CONFIG ? this
                : with(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, Integer.toString(node.get(key)));
    }

    public Map<String, String> configs() {
        return Map.copyOf(configs);
    }
}
