package io.tidemark.broker.backup.point;

import com.google.protobuf.ByteString;
import io.tidemark.broker.backup.store.SavedTopic;
import io.tidemark.broker.replica.TopicSettings;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.ConfigChanged;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.MovedTopicChanged;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclPermissionType;

/** The part of an image that a point stores: all that does not belong to particular nodes, except delegation tokens. */
record SavedMetadata(NodeConfig node, ClusterImage image) {
    /** With other defaults for these, a restored topic would lose or refuse records. */
    private static final List<ConfigKey<?>> DECISIVE = List.of(TopicKeys.CLEANUP_POLICY,
            TopicKeys.RETENTION_MS,
            TopicKeys.RETENTION_BYTES, TopicKeys.DELETE_RETENTION_MS, TopicKeys.MIN_COMPACTION_LAG_MS,
            TopicKeys.MAX_MESSAGE_BYTES, TopicKeys.MESSAGE_TIMESTAMP_TYPE);

    List<SavedTopic> describe(List<TopicImage> topics, ToIntFunction<TopicImage> partitionCount) {
        TopicConfig defaults = new TopicSettings(node, image).of("");
        Map<String, String> decisive = DECISIVE.stream()
                .collect(Collectors.toMap(ConfigKey::name, key -> text(defaults, key)));
        return topics.stream()
                .map(each -> describeTopic(each).setPartitionCount(partitionCount.applyAsInt(each))
                        .putAllDefaults(decisive).build())
                .toList();
    }

    private static <T> String text(TopicConfig config, ConfigKey<T> key) {
        return key.print(config.get(key));
    }

    private SavedTopic.Builder describeTopic(TopicImage topic) {
        PartitionImage first = topic.partitions().get(0);
        MirroredTopicChanged mirrored = image.mirrors().topic(topic.id());
        return SavedTopic.newBuilder().setId(topic.id().toString()).setName(topic.name())
                .setReplicationFactor(Math.max(1, first.replicas().size() - first.addingReplicas().size()))
                .putAllConfigs(image.configs().of(ConfigResource.topic(topic.name())).values())
                .setMirrored(mirrored == null || mirrored.getMirror().isEmpty() ? ByteString.EMPTY
                        : mirrored.toBuilder().clearBounds().build().toByteString());
    }

    /** Returns configs, quotas and ACLs. Denials come first, so that an interrupted restore grants too little. */
    List<MetadataRecord> settings() {
        List<MetadataRecord> records = configs(false);
        image.quotas().byEntity().values().forEach(quotas -> quotas.values()
                .forEach(each -> records
                        .add(MetadataRecord.newBuilder().setClientQuotaChanged(each).build())));
        image.access().acls().stream()
                .sorted(Comparator
                        .comparing(each -> each.getPermissionType() == AclPermissionType.ALLOW.code()))
                .forEach(each -> records.add(MetadataRecord.newBuilder().setAclAdded(each).build()));
        return records;
    }

    /** Returns secret configs, users and mirrors. */
    List<MetadataRecord> secrets() {
        List<MetadataRecord> records = configs(true);
        image.access().scram().values().forEach(
                each -> records.add(MetadataRecord.newBuilder().setScramCredentialChanged(each).build()));
        for (MirrorChanged mirror : image.mirrors().all()) {
            records.add(MetadataRecord.newBuilder().setMirrorChanged(mirror).build());
            image.mirrors().movedTopics(
                    mirror.getName()).forEach(
                            topic -> records.add(MetadataRecord.newBuilder()
                                    .setMovedTopicChanged(MovedTopicChanged.newBuilder()
                                            .setMirror(mirror.getName()).setTopic(topic).setMoved(true))
                                    .build()));
        }
        return records;
    }

    private List<MetadataRecord> configs(boolean areSecret) {
        List<MetadataRecord> records = new ArrayList<>();
        image.configs().byResource().forEach((resource, configs) -> {
            if (resource.type() == ConfigResourceType.TOPIC || resource.type() == ConfigResourceType.BROKER)
                return;
            List<ConfigEntry> entries = configs.entries().values().stream()
                    .filter(each -> !each.getKey().equals(QuorumRecovery.UNCONFIRMED_CONFIG))
                    .filter(each -> isSecret(resource, each.getKey()) == areSecret).toList();
            if (!entries.isEmpty())
                records.add(MetadataRecord.newBuilder().setConfigChanged(
                        ConfigChanged.newBuilder().setType(resource.type()).setName(resource.name())
                                .addAllEntries(entries))
                        .build());
        });
        return records;
    }

    /** An unknown key may be the password of a plug-in or a listener. */
    private static boolean isSecret(ConfigResource resource, String key) {
        return resource.equals(ConfigResource.CLUSTER_DEFAULT)
                && DynamicConfigKeys.BROKER.find(key).map(ConfigKey::isSecret).orElse(true);
    }
}
