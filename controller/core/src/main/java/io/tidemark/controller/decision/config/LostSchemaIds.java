package io.tidemark.controller.decision.config;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.InternalTopicKeys;
import io.tidemark.common.id.RegistryTopic;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.TopicDelta;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.ConfigChanged;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.port.Randomness;
import io.tidemark.controller.decision.partition.UncleanElections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Keeps the ids that {@code _schemas} may have lost from being used again, since records and running producers still
 * name them. It loses all when it is deleted, and the newest by an unclean election, a failover or a restore.
 */
public final class LostSchemaIds {
    private static final int RESTORE_SPREAD = 20 * RegistryTopic.ID_BLOCK;

    private LostSchemaIds() {}

    /** Returns the records of any decision, and after them those that an unclean election among them requires. */
    public static List<MetadataRecord> afterElections(ClusterImage image, List<MetadataRecord> decided,
            NodeConfig config) {
        TopicImage schemas = image.topics().topic(RegistryTopic.NAME);
        if (schemas == null)
            return decided;
        UuidValue id = UuidValues.of(schemas.id());
        if (decided.stream().map(MetadataRecord::getPartitionChanged)
                .noneMatch(each -> each.hasLeader() && each.getTopicId().equals(id)))
            return decided;
        ClusterDelta change = image.replay(decided, image.endOffset());
        TopicDelta elections = Objects.requireNonNull(change.topics().get(schemas.id()));
        return new UncleanElections(change, config).of(elections).findAny().isEmpty() ? decided
                : Stream.concat(decided.stream(), skip(change.after(), schemas.name()).stream()).toList();
    }

    /** Returns the records that must be committed when a topic loses records; none for any other topic. */
    public static List<MetadataRecord> skip(ClusterImage image, String topic) {
        return skip(image, topic, RegistryTopic.ID_BLOCK);
    }

    /** A point may be restored more than once, and no cluster knows of the others. So each begins at another id. */
    public static List<MetadataRecord> skipAfterRestore(ClusterImage image, String topic,
            Randomness randomness) {
        return topic.equals(RegistryTopic.NAME)
                ? skip(image, topic, RegistryTopic.ID_BLOCK + randomness.nextInt(RESTORE_SPREAD)) : List.of();
    }

    private static List<MetadataRecord> skip(ClusterImage image, String topic, int ids) {
        if (!topic.equals(RegistryTopic.NAME))
            return List.of();
        ConfigKey<Integer> key = InternalTopicKeys.SCHEMA_ID_FLOOR;
        long floor = key.valueIn(image.configs().of(ConfigResource.CLUSTER_DEFAULT)::value).orElse(0);
        long raised = Math.min(floor + ids, Integer.MAX_VALUE);
        return List.of(MetadataRecord.newBuilder()
                .setConfigChanged(ConfigChanged.newBuilder().setType(ConfigResourceType.CLUSTER_DEFAULT)
                        .addEntries(
                                ConfigEntry.newBuilder().setKey(key.name()).setValue(Long.toString(raised))))
                .build());
    }
}
