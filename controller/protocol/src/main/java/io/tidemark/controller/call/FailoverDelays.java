package io.tidemark.controller.call;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.record.ConfigResourceType;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The values of {@code leader.failover.delay.ms} in an image: the topic's own, else that of all brokers, else the one in
 * the active controller's file. Controllers and leaders both use this class, so that they agree. Immutable.
 */
public record FailoverDelays(ClusterImage image, int fileDelayMs) {
    private static final ConfigKey<Integer> OF_TOPIC = TopicKeys.LEADER_FAILOVER_DELAY_MS;
    private static final ConfigKey<Integer> OF_BROKERS = ReplicationKeys.LEADER_FAILOVER_DELAY_MS;

    public static int inFile(NodeConfig config) {
        return config.get(OF_BROKERS);
    }

    public int ofTopic(String topic) {
        return OF_TOPIC.valueIn(image.configs().of(ConfigResource.topic(topic))::value)
                .orElseGet(this::ofCluster);
    }

    /** Returns every delay that a topic may have, and 0. It reads the configs of all topics. */
    public NavigableSet<Integer> all() {
        NavigableSet<Integer> delays = new TreeSet<>(List.of(0, ofCluster()));
        image.configs().byResource().forEach((resource, config) -> {
            if (resource.type() == ConfigResourceType.TOPIC)
                OF_TOPIC.valueIn(config::value).ifPresent(delays::add);
        });
        return delays;
    }

    private int ofCluster() {
        return OF_BROKERS.valueIn(image.configs().of(ConfigResource.CLUSTER_DEFAULT)::value)
                .orElse(fileDelayMs);
    }
}
