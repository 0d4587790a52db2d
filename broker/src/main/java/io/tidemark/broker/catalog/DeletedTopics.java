package io.tidemark.broker.catalog;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.replication.tier.DamagedObjectException;
import io.tidemark.replication.tier.ObjectNames;
import io.tidemark.replication.tier.ObjectStore.StoredObject;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes what the store has of deleted topics. Their leaders try it too, but a partition may have had none at that
 * moment, and the store may have been away. A topic is done when a later pass finds nothing: an upload may have been on
 * its way.
 */
final class DeletedTopics {
    /** How many topics wait at most; the objects of others are left to {@code tidemark tier sweep}. */
    private static final int MAX_WAITING = 100_000;

    private static final Logger LOG = LoggerFactory.getLogger(DeletedTopics.class);

    /** @param wasVisited whether a pass has looked for its objects */
    private record Deleted(String name, Uuid id, int leaderEpoch, boolean wasVisited) {}

    private final Catalog catalog;
    private final Queue<Deleted> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();

    DeletedTopics(Catalog catalog) {
        this.catalog = catalog;
    }

    /** Adds a topic that was deleted. Safe on any thread. */
    void add(TopicImage topic) {
        if (count.get() < MAX_WAITING) {
            waiting.add(new Deleted(topic.name(), topic.id(), CatalogTopic.leaderEpochOf(topic), false));
            count.incrementAndGet();
        } else {
            LOG.warn(
                    "Objects of the deleted topic {} may stay in the remote storage: 'tidemark tier sweep' deletes them",
                    topic.name());
        }
    }

    /** Visits each waiting topic once. Called by one thread at a time; blocks. */
    void pass(Supplier<ClusterImage> images) throws IOException {
        for (int left = count.get(); left > 0; left--) {
            Deleted topic = waiting.element();
            boolean isDone = isRestored(topic, images.get()) || (delete(topic) == 0 && topic.wasVisited);
            waiting.remove();
            if (isDone)
                count.decrementAndGet();
            else
                waiting.add(new Deleted(topic.name, topic.id, topic.leaderEpoch, true));
        }
    }

    /** Returns whether this or another cluster has continued the topic from the store. */
    private boolean isRestored(Deleted topic, ClusterImage image) throws IOException {
        try {
            return image.topics().topic(topic.id) != null
                    || catalog.read(Catalog.nameOf(topic.id), CatalogTopic.class)
                            .filter(stored -> stored.leaderEpoch() > topic.leaderEpoch).isPresent();
        } catch (DamagedObjectException unusable) {
            return false;
        }
    }

    /** Deletes the description first, so that nobody restores a part; returns the number of other objects. */
    private int delete(Deleted topic) throws IOException {
        catalog.store().delete(List.of(Catalog.nameOf(topic.id)));
        List<String> names = catalog.list(ObjectNames.folderOf(topic.name, topic.id)).stream()
                .map(StoredObject::name)
                .toList();
        catalog.store().delete(names);
        return names.size();
    }
}
