package io.tidemark.broker.catalog;

import io.tidemark.broker.replica.TopicSettings;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.replication.tier.DamagedObjectException;
import io.tidemark.replication.tier.JsonObject;
import io.tidemark.replication.tier.ObjectStore.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps the store's descriptions of topics current, and writes the heartbeat. Used by one thread at a time; blocks. */
final class TopicPublisher {
    private final Catalog catalog;

    /** What was read, so that an object is downloaded again only when the listing shows a change. */
    private final Map<StoredObject, CatalogTopic> known = new HashMap<>();
    private boolean hasHeartbeat;

    TopicPublisher(Catalog catalog) {
        this.catalog = catalog;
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
                publish(CatalogTopic.of(topic, image, settings.of(topic.name())),
                        object == null ? Optional.empty() : read(object));
        }
        beat(new CatalogHeartbeat(JsonObject.FORMAT, image.clusterId(), nowMs, intervalMs, inUse));
    }

    private Optional<CatalogTopic> read(StoredObject object) throws IOException {
        try {
            if (!known.containsKey(object))
                catalog.read(object.name(), CatalogTopic.class).ifPresent(read -> known.put(object, read));
            return Optional.ofNullable(known.get(object));
        } catch (DamagedObjectException unusable) {
            return Optional.empty();
        }
    }

    private void publish(CatalogTopic topic, Optional<CatalogTopic> stored) throws IOException {
        String name = Catalog.nameOf(topic.topicId());
        if (stored.isEmpty() || topic.supersedes(stored.get()))
            catalog.put(name, topic);
        else if (!topic.usesStore() && !stored.get().usesStore() && catalog.list(topic.folder()).isEmpty())
            catalog.store().delete(List.of(name));
    }

    private void beat(CatalogHeartbeat heartbeat) throws IOException {
        String name = Catalog.heartbeatOf(heartbeat.clusterId());
        if (!heartbeat.topicIds().isEmpty()) {
            hasHeartbeat = true;
            catalog.put(name, heartbeat);
        } else if (hasHeartbeat) {
            catalog.store().delete(List.of(name));
            hasHeartbeat = false;
        }
    }
}
