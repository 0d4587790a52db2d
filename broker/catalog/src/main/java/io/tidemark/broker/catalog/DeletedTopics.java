package io.tidemark.broker.catalog;

import io.tidemark.common.id.RestoredTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import io.tidemark.replication.objectstore.StoreWriter;
import io.tidemark.replication.tier.ObjectNames;
import io.tidemark.replication.tier.PartitionClaim;
import io.tidemark.replication.tier.PartitionFolder;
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
 * its way. A topic of which another cluster owns anything is left alone.
 */
final class DeletedTopics {
    /** How many topics wait at most; the objects of others are left to {@code tidemark tier sweep}. */
    static final int MAX_WAITING = 100_000;

    private static final Logger LOG = LoggerFactory.getLogger(DeletedTopics.class);

    /** @param wasVisited whether a pass has looked for its objects */
    private record Deleted(String name, String originalName, Uuid id, int partitions, int leaderEpoch,
            boolean wasVisited) {}

    private final Catalog catalog;
    private final StoreWriter writer;
    private final Queue<Deleted> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();

    DeletedTopics(Catalog catalog, StoreWriter writer) {
        this.catalog = catalog;
        this.writer = writer;
    }

    boolean isEmpty() {
        return count.get() == 0;
    }

    /** Adds a topic that was deleted. Safe on any thread. */
    void add(TopicImage topic) {
        if (count.get() < MAX_WAITING) {
            waiting.add(new Deleted(topic.name(), topic.originalName(), topic.id(), topic.partitions().size(),
                    CatalogTopic.leaderEpochOf(topic), false));
            count.incrementAndGet();
        } else {
            LOG.warn(
                    "Objects of the deleted topic {} may remain in remote storage: 'tidemark tier sweep' deletes them",
                    topic.name());
        }
    }

    /** Visits each waiting topic once. Called by one thread at a time; blocks. */
    void pass(Supplier<ClusterImage> images) throws IOException {
        for (int left = count.get(); left > 0; left--) {
            Deleted topic = waiting.element();
            ClusterImage image = images.get();
            boolean isDone = image.topics().topic(topic.id) != null || image.deletions().isKept(topic.id)
                    || visit(topic);
            waiting.remove();
            if (isDone)
                count.decrementAndGet();
            else
                waiting.add(new Deleted(topic.name, topic.originalName, topic.id, topic.partitions,
                        topic.leaderEpoch, true));
        }
    }

    /** Deletes the description first, so that nobody restores a part; returns whether the topic is done. */
    private boolean visit(Deleted topic) throws IOException {
        String folder = ObjectNames.folderOf(topic.originalName, topic.id);
        List<String> names = catalog.list(folder).stream().map(StoredObject::name).toList();
        try {
            if (isDescribedByAnother(topic) || isClaimedByAnother(topic, folder, names)) {
                LOG.info(
                        "The objects of the deleted topic {} stay in the remote storage: another cluster owns them",
                        topic.name);
                return true;
            }
        } catch (DamagedObjectException e) {
            LOG.warn(
                    "The objects of the deleted topic {} stay in the remote storage until 'tidemark tier sweep"
                            + " --abandon {}' deletes them: {}",
                    topic.name, topic.id, e.getMessage());
            return true;
        }
        catalog.store().delete(List.of(Catalog.nameOf(topic.id)));
        catalog.store().delete(names);
        return names.isEmpty() && topic.wasVisited;
    }

    private boolean isDescribedByAnother(Deleted topic) throws IOException {
        return catalog.read(Catalog.nameOf(topic.id), CatalogTopic.class)
                .filter(stored -> stored.leaderEpoch() > topic.leaderEpoch
                        || !stored.originalName().equals(topic.originalName))
                .isPresent();
    }

    /** A cluster that restores a topic claims its partitions at once, but describes it only in its next interval. */
    private boolean isClaimedByAnother(Deleted topic, String folder, List<String> names) throws IOException {
        List<String> inFolders = names.stream().map(each -> each.substring(each.lastIndexOf('/') + 1))
                .toList();
        if (RestoredTopic.isBetween(topic.leaderEpoch,
                new PartitionFolder(catalog.store(), folder, inFolders).greatestEpoch()))
            return true;
        for (int i = 0; i < topic.partitions; i++) {
            if (new PartitionClaim(catalog.store(), writer, folder + i + "/", topic.leaderEpoch)
                    .isSuperseded())
                return true;
        }
        return false;
    }
}
