package io.tidemark.broker.catalog;

import io.tidemark.broker.replica.TopicSettings;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.TieringKeys;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KeptTopic;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.Randomness;
import io.tidemark.replication.directory.StoredLog;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.RemoteStorageKeys;
import io.tidemark.replication.s3.ObjectStores;
import io.tidemark.replication.tier.ObjectNames;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;

/** Finds the topics of a stopped broker that have segments in its remote storage. Changes no object; blocks. */
public record UploadedTopics(NodeConfig config, Disk disk, Clock clock, Randomness randomness) {
    public static boolean hasStore(NodeConfig config) {
        return config.get(TieringKeys.REMOTE_LOG_STORAGE_SYSTEM_ENABLE)
                && config.get(RemoteStorageKeys.REMOTE_LOG_STORAGE_URL).isPresent();
    }

    /**
     * Returns those for which an image does not enable remote storage. It lists the folder of each candidate, since the
     * catalog describes a topic only up to an interval after its first upload.
     */
    public List<Uuid> unknownTo(ClusterImage image, List<StoredLog> logs) throws IOException {
        TopicSettings settings = new TopicSettings(config, image);
        Map<String, Uuid> candidates = new TreeMap<>();
        for (StoredLog each : logs) {
            Uuid id = each.id().topicId();
            KeptTopic kept = image.deletions().kept(id);
            TopicImage topic = kept == null ? image.topics().topic(id) : kept.topic();
            if (topic == null || !(kept == null ? settings.of(topic.name()) : settings.of(kept))
                    .get(TopicKeys.REMOTE_STORAGE_ENABLE))
                candidates.put(ObjectNames.folderOf(
                        topic != null ? topic.originalName() : each.id().topic(), id), id);
        }
        return withSegments(candidates);
    }

    private List<Uuid> withSegments(Map<String, Uuid> byFolder) throws IOException {
        Set<Uuid> found = new TreeSet<>();
        try (ObjectStore store = ObjectStores.open(
                config.get(RemoteStorageKeys.REMOTE_LOG_STORAGE_URL).orElseThrow(),
                RemoteStorage.s3(config), disk, clock, randomness)) {
            requireOwn(store);
            for (Map.Entry<String, Uuid> topic : byFolder.entrySet())
                store.list(topic.getKey(), each -> {
                    if (each.name().endsWith(ObjectNames.LOG))
                        found.add(topic.getValue());
                });
        }
        return List.copyOf(found);
    }

    /** An empty mount point must not pass for a store without segments. */
    private void requireOwn(ObjectStore store) throws IOException {
        Optional<String> used = new WriterFiles(disk, config.logDirs()).read().filter(WriterState::isBound)
                .map(WriterState::storeId);
        if (used.isPresent() && !used.equals(new Catalog(store).identity()))
            throw new IOException(
                    "the store at remote.log.storage.url is not the one that this broker has used");
    }
}
