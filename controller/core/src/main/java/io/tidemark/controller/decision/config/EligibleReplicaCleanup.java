package io.tidemark.controller.decision.config;

import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.DecisionContext;
import java.util.ArrayList;
import java.util.List;

/**
 * Clears eligible leader replicas (KIP-966) after {@code min.insync.replicas} changed: those of partitions whose ISR is
 * now large enough for the high watermark to rise without them.
 */
final class EligibleReplicaCleanup {
    private static final String KEY = TopicKeys.MIN_INSYNC_REPLICAS.name();

    private EligibleReplicaCleanup() {}

    /** Returns whether a change of that key, for that resource, can affect them. */
    static boolean matter(ConfigResource resource, String key) {
        return key.equals(KEY) && (resource.type() == ConfigResourceType.TOPIC
                || resource.type() == ConfigResourceType.CLUSTER_DEFAULT);
    }

    /**
     * Returns the events that clear them.
     *
     * @param after the image with the new value
     * @param resource the topic that has the value, or all brokers
     */
    static List<MetadataRecord> clear(ClusterImage after, ConfigResource resource, DecisionContext context) {
        TopicConfigs configs = new TopicConfigs(after, context);
        List<MetadataRecord> records = new ArrayList<>();
        if (resource.type() == ConfigResourceType.TOPIC) {
            TopicImage topic = after.topics().topic(resource.name());
            if (topic != null)
                clear(topic, configs.of(topic), records);
            return records;
        }
        for (TopicImage topic : after.topics().all()) {
            if (after.configs().of(ConfigResource.topic(topic.name())).value(KEY) == null)
                clear(topic, configs.of(topic), records);
        }
        return records;
    }

    private static void clear(TopicImage topic, TopicConfig config, List<MetadataRecord> records) {
        for (int number = 0; number < topic.partitions().size(); number++) {
            PartitionImage partition = topic.partitions().get(number);
            if (partition.eligibleLeaderReplicas().isEmpty())
                continue;
            if (partition.isr().size() >= needed(partition, config))
                new PartitionChangeBuilder(topic.id(), number, partition)
                        .eligibleLeaderReplicas(BrokerIds.NONE)
                        .toRecord().ifPresent(records::add);
        }
    }

    /** As everywhere, replicas that are being added do not count yet. */
    private static int needed(PartitionImage partition, TopicConfig config) {
        int replicas = Math.max(1, partition.replicas().size() - partition.addingReplicas().size());
        return Math.min(config.minInsyncReplicas(replicas), replicas);
    }
}
