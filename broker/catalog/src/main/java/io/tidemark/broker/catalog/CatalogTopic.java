package io.tidemark.broker.catalog;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.id.RestoredTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.KeptTopic;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.replication.objectstore.JsonObject;
import io.tidemark.replication.tier.ObjectNames;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;

/**
 * A topic as the store describes it.
 *
 * @param originalName the name of its folder. Earlier releases know no other, and restore the topic under this one
 * @param renamedTo the name under which it was undeleted; empty if it has its original one
 * @param deletedAt when it was deleted, while its cluster keeps it for an undelete; otherwise empty
 * @param clusterId the cluster that has written this
 * @param leaderEpoch the greatest leader epoch of a partition then. A restored topic begins with a later one, so its
 *     former cluster leaves this object alone
 * @param metadataOffset the end of that cluster's metadata then
 * @param configs the topic's own configs
 * @param effective the values that decide which records are kept and copied, also where they are defaults of the brokers
 */
public record CatalogTopic(int format, @JsonProperty("name") String originalName,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String renamedTo,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String deletedAt, String id,
        String clusterId, int leaderEpoch,
        long metadataOffset,
        int partitions, int replicationFactor, Map<String, String> configs, Map<String, String> effective) {
    private static final List<ConfigKey<?>> DECISIVE = List.of(TopicKeys.CLEANUP_POLICY,
            TopicKeys.RETENTION_MS,
            TopicKeys.RETENTION_BYTES, TopicKeys.DELETE_RETENTION_MS, TopicKeys.MIN_COMPACTION_LAG_MS,
            TopicKeys.LOCAL_RETENTION_MS, TopicKeys.LOCAL_RETENTION_BYTES, TopicKeys.REMOTE_STORAGE_ENABLE);

    public CatalogTopic {
        if (!Uuid.fromString(id).toString().equals(id) || partitions < 1 || replicationFactor < 1)
            throw new IllegalArgumentException(
                    partitions + " partitions of " + id + " with " + replicationFactor + " replicas");
        Topic.validate(originalName);
        if (!renamedTo.isEmpty())
            Topic.validate(renamedTo);
        configs = new TreeMap<>(configs);
        effective = new TreeMap<>(effective);
    }

    static CatalogTopic of(TopicImage topic, ClusterImage image, TopicConfig config) {
        Map<String, String> effective = new TreeMap<>();
        DECISIVE.forEach(key -> effective.put(key.name(), text(config, key)));
        PartitionImage first = topic.partitions().get(0);
        return new CatalogTopic(JsonObject.FORMAT, topic.originalName(),
                topic.name().equals(topic.originalName()) ? "" : topic.name(), "",
                topic.id().toString(), image.clusterId(),
                leaderEpochOf(topic), image.endOffset(), topic.partitions().size(),
                Math.max(1, first.replicas().size() - first.addingReplicas().size()),
                image.configs().of(ConfigResource.topic(topic.name())).values(), effective);
    }

    /** Returns this description for the time after the topic's deletion. */
    CatalogTopic deleted(KeptTopic kept, ClusterImage image) {
        return new CatalogTopic(format, originalName, renamedTo,
                Instant.ofEpochMilli(kept.deletedAtMs()).toString(), id,
                image.clusterId(), leaderEpochOf(kept.topic()), image.endOffset(), partitions,
                replicationFactor, configs, effective);
    }

    private static <T> String text(TopicConfig config, ConfigKey<T> key) {
        return key.print(config.get(key));
    }

    static int leaderEpochOf(TopicImage topic) {
        int greatest = 0;
        for (int i = 0; i < topic.partitions().size(); i++)
            greatest = Math.max(greatest, topic.partitions().get(i).leaderEpoch());
        return greatest;
    }

    /** The name by which clients know it. */
    public String name() {
        return renamedTo.isEmpty() ? originalName : renamedTo;
    }

    public Uuid topicId() {
        return Uuid.fromString(id);
    }

    /** The folder with the objects of its partitions. */
    public String folder() {
        return ObjectNames.folderOf(originalName, topicId());
    }

    /** Whether the topic uses the store; otherwise its objects are being deleted. */
    public boolean usesStore() {
        return Boolean.parseBoolean(effective.get(TopicKeys.REMOTE_STORAGE_ENABLE.name()));
    }

    /** Returns whether this is a newer description of the same topic, and differs in what matters. */
    boolean supersedes(CatalogTopic stored) {
        boolean isNewer = leaderEpoch > stored.leaderEpoch
                || (leaderEpoch == stored.leaderEpoch && metadataOffset >= stored.metadataOffset);
        boolean isSame = clusterId.equals(stored.clusterId) && renamedTo.equals(stored.renamedTo)
                && deletedAt.equals(stored.deletedAt)
                && !RestoredTopic.isBetween(stored.leaderEpoch, leaderEpoch)
                && partitions == stored.partitions && replicationFactor == stored.replicationFactor
                && configs.equals(stored.configs) && effective.equals(stored.effective);
        return originalName.equals(stored.originalName) && isNewer && !isSame;
    }
}
