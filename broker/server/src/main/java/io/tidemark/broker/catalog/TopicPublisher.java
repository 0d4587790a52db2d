package io.tidemark.broker.catalog;

import io.tidemark.broker.replica.TopicSettings;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.replication.tier.DamagedObjectException;
import io.tidemark.replication.tier.JsonObject;
import io.tidemark.replication.tier.ObjectStore.StoredObject;
import io.tidemark.replication.tier.PartitionClaim;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the store's descriptions of topics current, and writes the heartbeat. Used by one thread at a time; blocks. */
final class TopicPublisher {
    private static final Logger LOG = LoggerFactory.getLogger(TopicPublisher.class);

    private final Catalog catalog;
    private final StoreRegistration writer;

    /** What was read, so that an object is downloaded again only when the listing shows a change. */
    private final Map<StoredObject, CatalogTopic> known = new HashMap<>();
    private boolean hasHeartbeat;

    TopicPublisher(Catalog catalog, StoreRegistration writer) {
        this.catalog = catalog;
        this.writer = writer;
    }

    void publish(ClusterImage image, TopicSettings settings, long nowMs, long intervalMs) throws IOException {
        Map<String, StoredObject> listed = new HashMap<>();
        catalog.list(Catalog.TOPICS).forEach(each -> listed.put(each.name(), each));
        known.keySet().removeIf(each -> !each.equals(listed.get(each.name())));
        List<String> inUse = new ArrayList<>();
        for (TopicImage topic : image.topics().all()) {
            StoredObject object = listed.get(Catalog.nameOf(topic.id()));
            boolean usesStore = settings.of(topic.name()).get(TopicKeys.REMOTE_STORAGE_ENABLE);
            if (usesStore)
                inUse.add(topic.id().toString());
            if (usesStore || object != null)
                publish(CatalogTopic.of(topic, image, settings.of(topic.name())), object);
        }
        beat(new CatalogHeartbeat(JsonObject.FORMAT, image.clusterId(), nowMs, intervalMs, inUse));
    }

    /** Reads a description, by its name if the listing lacks it; returns nothing if it is missing or damaged. */
    private Optional<CatalogTopic> read(String name, @Nullable StoredObject listed) throws IOException {
        try {
            if (listed == null)
                return catalog.read(name, CatalogTopic.class);
            if (!known.containsKey(listed))
                catalog.read(name, CatalogTopic.class).ifPresent(read -> known.put(listed, read));
            return Optional.ofNullable(known.get(listed));
        } catch (DamagedObjectException e) {
            LOG.warn("Failed to read the description of a topic, which its owner writes again: {}",
                    e.getMessage());
            return Optional.empty();
        }
    }

    private void publish(CatalogTopic topic, @Nullable StoredObject listed) throws IOException {
        String name = Catalog.nameOf(topic.topicId());
        Optional<CatalogTopic> stored = read(name, listed);
        if (stored.isEmpty() || topic.supersedes(stored.get())) {
            if (isOwn(topic))
                catalog.put(name, topic);
        } else if (!topic.usesStore() && !stored.get().usesStore()
                && catalog.list(topic.folder()).isEmpty()) {
            catalog.store().delete(List.of(name));
        }
    }

    /** A topic belongs to the cluster that owns its first partition. */
    private boolean isOwn(CatalogTopic topic) throws IOException {
        try {
            return !new PartitionClaim(catalog.store(), writer, topic.folder() + "0/", topic.leaderEpoch())
                    .isSuperseded();
        } catch (DamagedObjectException reportedByTheLeader) {
            return false;
        }
    }

    private void beat(CatalogHeartbeat heartbeat) throws IOException {
        String name = Catalog.heartbeatOf(heartbeat.clusterId(), writer.writerId());
        if (!heartbeat.topicIds().isEmpty()) {
            hasHeartbeat = true;
            catalog.put(name, heartbeat);
        } else if (hasHeartbeat) {
            catalog.store().delete(List.of(name));
            hasHeartbeat = false;
        }
    }
}
