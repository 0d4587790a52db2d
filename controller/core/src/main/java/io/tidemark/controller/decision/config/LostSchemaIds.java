package io.tidemark.controller.decision.config;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.InternalTopicKeys;
import io.tidemark.common.id.RegistryTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.record.ConfigChanged;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import java.util.List;

/** Keeps the ids of a deleted {@code _schemas} from being used again, since records of other topics still name them. */
public final class LostSchemaIds {
    private LostSchemaIds() {}

    /** Returns the records that must be committed with the deletion of a topic; none for any other topic. */
    public static List<MetadataRecord> skip(ClusterImage image, String deletedTopic) {
        if (!deletedTopic.equals(RegistryTopic.NAME))
            return List.of();
        ConfigKey<Integer> key = InternalTopicKeys.SCHEMA_ID_FLOOR;
        long floor = key.valueIn(image.configs().of(ConfigResource.CLUSTER_DEFAULT)::value).orElse(0);
        long raised = Math.min(floor + RegistryTopic.ID_BLOCK, Integer.MAX_VALUE);
        return List.of(MetadataRecord.newBuilder()
                .setConfigChanged(ConfigChanged.newBuilder().setType(ConfigResourceType.CLUSTER_DEFAULT)
                        .addEntries(
                                ConfigEntry.newBuilder().setKey(key.name()).setValue(Long.toString(raised))))
                .build());
    }
}
