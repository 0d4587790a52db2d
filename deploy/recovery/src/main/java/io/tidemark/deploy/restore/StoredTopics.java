package io.tidemark.deploy.restore;

import io.tidemark.broker.catalog.Catalog;
import io.tidemark.broker.catalog.CatalogTopic;
import io.tidemark.broker.catalog.WriterLease;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.DeletedTopicSummary;
import io.tidemark.common.admin.cluster.DeletedTopicsClient;
import io.tidemark.common.id.RestoredTopic;
import io.tidemark.common.system.SystemClock;
import io.tidemark.replication.tier.PartitionClaim;
import io.tidemark.replication.tier.PartitionClaim.Owner;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.jspecify.annotations.Nullable;

/** The topics that the store describes, and which cluster has each of them now. */
public final class StoredTopics {
    private final ClusterClient cluster;
    private final Catalog catalog;
    private final List<CatalogTopic> topics;
    private final RunningClusters running;
    private final Map<Uuid, Boolean> inCluster = new HashMap<>();
    private @Nullable Set<String> keptIds;

    /** @param problems gets a sentence for each object that cannot be used */
    public StoredTopics(ClusterClient cluster, Catalog catalog, Consumer<String> problems) throws IOException {
        this.cluster = cluster;
        this.catalog = catalog;
        this.topics = catalog.topics(damage -> problems.accept("Left out: " + damage.getMessage()));
        this.running = RunningClusters.read(catalog, SystemClock.INSTANCE,
                damage -> problems.accept("Left out: " + damage.getMessage()));
    }

    public List<CatalogTopic> all() {
        return topics;
    }

    public boolean has(String nameOrId) {
        return topics.stream().anyMatch(each -> each.name().equals(nameOrId) || each.id().equals(nameOrId));
    }

    /** Returns the topic with a name or an id. */
    public CatalogTopic named(String nameOrId) throws CommandException {
        return single(topics, nameOrId);
    }

    /** As {@link #named}, but a name means a deleted topic only if no other has it. */
    public static CatalogTopic toRestore(List<CatalogTopic> topics, String nameOrId) throws CommandException {
        List<CatalogTopic> served = topics.stream()
                .filter(each -> each.name().equals(nameOrId) && each.deletedAt().isEmpty()).toList();
        return single(served.isEmpty() ? topics : served, nameOrId);
    }

    private static CatalogTopic single(List<CatalogTopic> topics, String nameOrId) throws CommandException {
        List<CatalogTopic> found = topics.stream()
                .filter(each -> each.name().equals(nameOrId) || each.id().equals(nameOrId)).toList();
        if (found.isEmpty())
            throw new CommandException("The remote storage has no topic '" + nameOrId
                    + "'; 'tidemark tier restore --dry-run' shows what it has");
        if (found.size() > 1)
            throw new CommandException(
                    "The remote storage has several topics '%s'; name the id of one: %s".formatted(
                            nameOrId, found.stream()
                                    .map(each -> each.id() + " of cluster " + each.clusterId()).toList()));
        return found.getFirst();
    }

    /** Returns whether the cluster has a topic. Fails if it does not say so, for example for lack of a right. */
    public boolean isInCluster(Uuid topicId) throws CommandException {
        Boolean known = inCluster.get(topicId);
        if (known == null) {
            known = cluster.awaitUnless(UnknownTopicIdException.class,
                    cluster.admin().describeTopics(TopicCollection.ofTopicIds(List.of(topicId)))
                            .allTopicIds())
                    .isPresent();
            inCluster.put(topicId, known);
        }
        return known;
    }

    /** Returns whether the cluster has deleted a topic, and can still undelete it. */
    public boolean isKept(Uuid topicId) throws CommandException {
        if (keptIds == null)
            keptIds = DeletedTopicsClient.open(cluster).all().stream().map(DeletedTopicSummary::id)
                    .collect(Collectors.toSet());
        return keptIds.contains(topicId.toString());
    }

    /** Returns the lease of the broker that has claimed a partition's folder. */
    public Optional<WriterLease> ownerOf(String folder) throws IOException {
        Optional<Owner> owner = PartitionClaim.ownerOf(catalog.store(), folder);
        return owner.isEmpty() ? Optional.empty() : catalog.lease(owner.get().token().writerId());
    }

    public static boolean isRunning(WriterLease lease) {
        return lease.remainingMs(SystemClock.INSTANCE.wallMs()) > 0;
    }

    /** Returns whether a running cluster has restored a topic, and has not described it yet. */
    public boolean isBeingRestored(CatalogTopic topic) throws IOException {
        String first = topic.folder() + "0/";
        return PartitionClaim.ownerOf(catalog.store(), first)
                .filter(owner -> RestoredTopic.isBetween(topic.leaderEpoch(), owner.leaderEpoch()))
                .isPresent()
                && ownerOf(first).filter(StoredTopics::isRunning).isPresent();
    }

    /** Says in a sentence which running cluster uses a topic, if one does. */
    public Optional<String> userOf(String topicId, String name) {
        return running.userOf(topicId, name);
    }
}
