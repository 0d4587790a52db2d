package io.tidemark.broker.catalog;

import io.tidemark.common.id.RestoredTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.JsonObject;
import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import io.tidemark.replication.objectstore.StoreWriter;
import io.tidemark.replication.tier.FormerLogs;
import io.tidemark.replication.tier.ObjectNames;
import io.tidemark.replication.tier.PartitionClaim;
import io.tidemark.replication.tier.PartitionFolder;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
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
 *
 * <p>While the cluster may be an undetected copy, the objects stay as {@link FormerLogs} do. The store then has a note of
 * the purge, so that a restart does not leave them there for ever.
 */
final class DeletedTopics {
    /** How many topics wait at most; the objects of others are left to {@code tidemark tier sweep}. */
    static final int MAX_WAITING = 100_000;

    private static final Logger LOG = LoggerFactory.getLogger(DeletedTopics.class);

    /**
     * A waiting topic, and the JSON of its note.
     *
     * @param notBeforeMs the time until which the purge was postponed; 0 if it was not
     * @param wasVisited whether a pass has looked for its objects
     */
    private record Deleted(int format, String name, String originalName, String id, int partitions,
            int leaderEpoch,
            long notBeforeMs, boolean wasVisited) {
        Uuid topicId() {
            return Uuid.fromString(id);
        }

        Deleted visited(long newNotBeforeMs) {
            return new Deleted(format, name, originalName, id, partitions, leaderEpoch, newNotBeforeMs, true);
        }
    }

    private final Catalog catalog;
    private final StoreWriter writer;
    private final Queue<Deleted> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();
    private boolean hasReadNotes;

    DeletedTopics(Catalog catalog, StoreWriter writer) {
        this.catalog = catalog;
        this.writer = writer;
    }

    boolean isEmpty() {
        return count.get() == 0;
    }

    /** Adds a topic that was deleted. Safe on any thread. */
    void add(TopicImage topic) {
        add(new Deleted(JsonObject.FORMAT, topic.name(), topic.originalName(), topic.id().toString(),
                topic.partitions().size(), CatalogTopic.leaderEpochOf(topic), 0, false));
    }

    private void add(Deleted topic) {
        if (count.get() < MAX_WAITING) {
            waiting.add(topic);
            count.incrementAndGet();
        } else {
            LOG.warn(
                    "Objects of the deleted topic {} may remain in remote storage: 'tidemark tier sweep' deletes them",
                    topic.name());
        }
    }

    /** Adds the purges that earlier processes have postponed, once. Called by the thread of the passes; blocks. */
    void addPostponed(String clusterId) throws IOException {
        if (!hasReadNotes)
            catalog.readAll(catalog.list(Catalog.purgesOf(clusterId)), Deleted.class,
                    damage -> LOG.warn("Ignoring a postponed purge: {}", damage.getMessage())).values()
                    .forEach(this::add);
        hasReadNotes = true;
    }

    /** Visits each waiting topic once. Called by one thread at a time; blocks. */
    void pass(Supplier<ClusterImage> images, long nowMs) throws IOException {
        String notes = Catalog.purgesOf(images.get().clusterId());
        for (int left = count.get(); left > 0; left--) {
            Deleted topic = waiting.element();
            ClusterImage image = images.get();
            boolean exists = image.topics().topic(topic.topicId()) != null
                    || image.deletions().isKept(topic.topicId());
            Optional<Deleted> next = exists ? Optional.empty()
                    : nowMs < topic.notBeforeMs ? Optional.of(topic) : visit(topic, notes + topic.id, nowMs);
            if (next.isEmpty() && topic.notBeforeMs > 0)
                catalog.store().delete(List.of(notes + topic.id));
            waiting.remove();
            next.ifPresentOrElse(waiting::add, count::decrementAndGet);
        }
    }

    /** Deletes the description first, so that nobody restores a part; returns nothing if the topic is done. */
    private Optional<Deleted> visit(Deleted topic, String note, long nowMs) throws IOException {
        String folder = ObjectNames.folderOf(topic.originalName, topic.topicId());
        List<String> names = catalog.list(folder).stream().map(StoredObject::name).toList();
        PartitionFolder listing = new PartitionFolder(catalog.store(), folder,
                names.stream().map(each -> each.substring(each.lastIndexOf('/') + 1)).toList());
        try {
            if (isDescribedByAnother(topic) || isClaimedByAnother(topic, listing)) {
                LOG.info(
                        "The objects of the deleted topic {} stay in the remote storage: another cluster owns them",
                        topic.name);
                return Optional.empty();
            }
        } catch (DamagedObjectException e) {
            LOG.warn(
                    "The objects of the deleted topic {} stay in the remote storage until 'tidemark tier sweep"
                            + " --abandon {}' deletes them: {}",
                    topic.name, topic.id, e.getMessage());
            return Optional.empty();
        }
        // A partition without a leader has no former log yet. Later reboots must not postpone the purge again and again.
        long untilMs = Math.max(FormerLogs.lastUntilMs(listing),
                topic.wasVisited || names.isEmpty() ? 0 : writer.mayBeCopyUntilMs());
        if (untilMs > nowMs) {
            catalog.put(note, topic.visited(untilMs));
            LOG.info(
                    "The objects of the deleted topic {} stay in the remote storage until {}, since a broker has been"
                            + " rebooted or moved. 'tidemark tier sweep --abandon {}' deletes them now",
                    topic.name, Instant.ofEpochMilli(untilMs), topic.id);
            return Optional.of(topic.visited(untilMs));
        }
        catalog.store().delete(List.of(Catalog.nameOf(topic.topicId())));
        catalog.store().delete(names);
        return names.isEmpty() && topic.wasVisited ? Optional.empty()
                : Optional.of(topic.visited(topic.notBeforeMs));
    }

    private boolean isDescribedByAnother(Deleted topic) throws IOException {
        return catalog.read(Catalog.nameOf(topic.topicId()), CatalogTopic.class)
                .filter(stored -> stored.leaderEpoch() > topic.leaderEpoch
                        || !stored.originalName().equals(topic.originalName))
                .isPresent();
    }

    /** A cluster that restores a topic claims its partitions at once, but describes it only in its next interval. */
    private boolean isClaimedByAnother(Deleted topic, PartitionFolder listing) throws IOException {
        if (RestoredTopic.isBetween(topic.leaderEpoch,
                listing.greatestEpoch()))
            return true;
        for (int i = 0; i < topic.partitions; i++) {
            if (new PartitionClaim(catalog.store(), writer, listing.folder() + i + "/", topic.leaderEpoch)
                    .isSuperseded())
                return true;
        }
        return false;
    }
}
