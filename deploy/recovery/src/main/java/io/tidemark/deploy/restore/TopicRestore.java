package io.tidemark.deploy.restore;

import io.tidemark.broker.catalog.CatalogTopic;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.id.RestoredTopic;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.tier.PartitionFolder;
import io.tidemark.replication.tier.RemoteLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * A topic to restore, with what the store has of its partitions.
 *
 * @param leaderEpoch the greatest leader epoch that the store knows of
 * @param isInCluster whether an earlier attempt has created it already
 */
public record TopicRestore(CatalogTopic topic, List<Extent> partitions, int leaderEpoch, boolean isInCluster) {
    /** The records of a partition. */
    public record Extent(long startOffset, long endOffset, long bytes) {}

    /** Reads the manifests of a topic's partitions. */
    public static TopicRestore read(ObjectStore store, CatalogTopic topic, boolean isInCluster) throws IOException {
        List<Extent> partitions = new ArrayList<>();
        int leaderEpoch = topic.leaderEpoch();
        for (int i = 0; i < topic.partitions(); i++) {
            PartitionFolder folder = PartitionFolder.list(store, topic.folder() + i + "/", "")
                    .withAllManifests();
            RemoteLog log = folder.log();
            partitions.add(new Extent(log.startOffset(), log.endOffset(), log.sizeInBytes()));
            leaderEpoch = Math.max(leaderEpoch, folder.greatestEpoch());
        }
        return new TopicRestore(topic, partitions, leaderEpoch, isInCluster);
    }

    /** The number of offsets; a compacted topic has fewer records. */
    public long offsets() {
        return partitions.stream().mapToLong(each -> each.endOffset - each.startOffset).sum();
    }

    public long bytes() {
        return partitions.stream().mapToLong(Extent::bytes).sum();
    }

    /**
     * Returns the request that creates the topic. Defaults of its former brokers become its own configs where the new ones
     * have others: a shorter retention would delete what was just restored.
     *
     * @param defaults the configs that a new topic gets in the cluster
     */
    public NewTopic request(int replicationFactor, Config defaults) {
        Map<String, String> configs = new TreeMap<>(topic.configs());
        configs.remove(TopicKeys.LEADER_REPLICATION_THROTTLED_REPLICAS.name());
        configs.remove(TopicKeys.FOLLOWER_REPLICATION_THROTTLED_REPLICAS.name());
        topic.effective().forEach((key, value) -> {
            ConfigEntry here = defaults.get(key);
            if (here == null || !value.equals(here.value()))
                configs.putIfAbsent(key, value);
        });
        configs.put(RestoredTopic.CONFIG,
                new RestoredTopic(topic.topicId(), leaderEpoch + RestoredTopic.EPOCH_GAP,
                        topic.renamedTo().isEmpty() ? "" : topic.originalName()).toString());
        return new NewTopic(topic.name(), topic.partitions(), (short) replicationFactor).configs(configs);
    }
}
