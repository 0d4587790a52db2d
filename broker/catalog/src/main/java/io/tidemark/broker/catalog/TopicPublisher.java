package io.tidemark.broker.catalog;

import io.tidemark.broker.replica.TopicSettings;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KeptTopic;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.JsonObject;
import io.tidemark.replication.tier.PartitionClaim;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps the store's descriptions of topics current, and writes the heartbeat. Used by one thread at a time; blocks. */
final class TopicPublisher {
    private final Catalog catalog;
    private final StoreRegistration writer;
    private final TopicDescriptions descriptions;
    private boolean hasHeartbeat;

    TopicPublisher(Catalog catalog, StoreRegistration writer, TopicDescriptions descriptions) {
        this.catalog = catalog;
        this.writer = writer;
        this.descriptions = descriptions;
    }

    void publish(ClusterImage image, TopicSettings settings, long nowMs, long intervalMs) throws IOException {
        descriptions.refresh();
        List<String> inUse = new ArrayList<>();
        for (TopicImage topic : image.topics().all()) {
            boolean usesStore = settings.of(topic.name()).get(TopicKeys.REMOTE_STORAGE_ENABLE);
            if (usesStore)
                inUse.add(topic.id().toString());
            // After a recovery of the quorum, the stored description may be newer than the image.
            if (descriptions.isListed(topic.id()) ? !QuorumRecovery.isUnconfirmed(image) : usesStore)
                publish(CatalogTopic.of(topic, image, settings.of(topic.name())));
        }
        for (KeptTopic each : image.deletions().kept()) {
            if (settings.of(each).get(TopicKeys.REMOTE_STORAGE_ENABLE))
                inUse.add(each.id().toString());
            if (descriptions.isListed(each.id()) && !QuorumRecovery.isUnconfirmed(image))
                markDeleted(each, image);
        }
        beat(new CatalogHeartbeat(JsonObject.FORMAT, image.clusterId(), nowMs, intervalMs, inUse));
    }

    private void publish(CatalogTopic topic) throws IOException {
        String name = Catalog.nameOf(topic.topicId());
        Optional<CatalogTopic> stored = descriptions.read(topic.topicId());
        if (stored.isEmpty() || topic.supersedes(stored.get())) {
            if (isOwn(topic))
                catalog.put(name, topic);
        } else if (!topic.usesStore() && !stored.get().usesStore()
                && catalog.list(topic.folder()).isEmpty()) {
            catalog.store().delete(List.of(name));
        }
    }

    private void markDeleted(KeptTopic kept, ClusterImage image) throws IOException {
        Optional<CatalogTopic> stored = descriptions.read(kept.id());
        if (stored.isPresent())
            publish(stored.get().deleted(kept, image));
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
