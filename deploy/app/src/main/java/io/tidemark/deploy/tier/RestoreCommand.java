package io.tidemark.deploy.tier;

import io.tidemark.broker.catalog.Catalog;
import io.tidemark.broker.catalog.CatalogTopic;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.deploy.restore.GroupRestore;
import io.tidemark.deploy.restore.StoredTopics;
import io.tidemark.deploy.restore.TopicRestore;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates the topics that the remote storage describes, so that they continue after their records there. */
@Command(name = "restore", description = "Restores topics from remote storage, with their configs, records and the offsets of "
        + "their groups. The cluster takes over their objects; nothing is copied.", footer = {"",
            "Examples:",
            "  tidemark tier restore --dry-run", "  tidemark tier restore",
            "  tidemark tier restore orders payments"})
final class RestoreCommand extends StoreCommand {
    /** How long the leaders of a topic may take to read what is in the store. */
    private static final int LOAD_TIMEOUT_MS = 300_000;

    @Parameters(paramLabel = "TOPIC", arity = "0..*", description = "Only these topics, by name or id. Default: all that "
            + "the cluster lacks.")
    List<String> named = List.of();

    @Option(names = "--replication-factor", paramLabel = "N", description = "The replication factor (default: each topic's original one).")
    private @Nullable Short replicationFactor;

    @Option(names = "--force", description = "Restore even if another cluster has used the topics recently. That cluster can no "
            + "longer upload afterwards.")
    private boolean isForced;

    @Option(names = "--dry-run", description = "Show what would be restored, but change nothing.")
    private boolean dryRun;

    @Option(names = "--json", description = "One JSON object per line for each topic and each group.")
    private boolean json;

    @Override
    void run(ClusterClient cluster, ObjectStore store) throws CommandException, IOException {
        Catalog catalog = new Catalog(store);
        List<TopicRestore> topics = new ArrayList<>();
        StoredTopics stored = new StoredTopics(cluster, catalog, problems::add);
        for (CatalogTopic each : chosen(stored))
            read(store, stored, each).filter(topic -> create(cluster, topic)).ifPresent(topics::add);
        List<GroupRestore> groups = new ArrayList<>(GroupRestore
                .of(catalog.offsets(damage -> problems.add("Left out: " + damage.getMessage())).values(),
                        topics));
        if (!dryRun) {
            topics.forEach(each -> awaitLeaders(cluster, each.topic()));
            groups.removeIf(each -> !commit(cluster, each));
        }
        new RestoreReport(topics, groups, dryRun).print(out(), json);
    }

    private Set<CatalogTopic> chosen(StoredTopics stored) throws CommandException {
        Set<CatalogTopic> chosen = new LinkedHashSet<>();
        for (String each : named)
            chosen.add(StoredTopics.toRestore(stored.all(), each));
        for (CatalogTopic each : named.isEmpty() ? stored.all() : List.<CatalogTopic>of()) {
            if (!each.usesStore() || stored.isInCluster(each.topicId()) || stored.isKept(each.topicId()))
                continue;
            if (each.deletedAt().isEmpty())
                chosen.add(StoredTopics.toRestore(stored.all(), each.name()));
            else
                err().printf("Left out the deleted topic '%s'; 'tidemark tier restore %s' brings it back%n",
                        each.name(), each.id());
        }
        for (CatalogTopic each : chosen) {
            if (stored.isKept(each.topicId()))
                throw new CommandException(
                        "This cluster keeps the deleted topic '%s'; 'tidemark topics undelete' brings all of it back"
                                .formatted(each.name()));
            Optional<String> user = stored.userOf(each.id(), each.name());
            if (user.isPresent() && !isForced && !stored.isInCluster(each.topicId()))
                throw new CommandException(
                        user.get()
                                + ". Two clusters cannot share a topic: stop that one and wait, or use --force if it is "
                                + "permanently gone");
        }
        return chosen;
    }

    private Optional<TopicRestore> read(ObjectStore store, StoredTopics stored, CatalogTopic topic)
            throws IOException, CommandException {
        try {
            return Optional.of(TopicRestore.read(store, topic, stored.isInCluster(topic.topicId())));
        } catch (DamagedObjectException e) {
            problems.add(
                    "The topic '%s' is not restored: %s; 'tidemark tier repair %s' rebuilds its manifests"
                            .formatted(topic.name(), e.getMessage(), topic.id()));
            return Optional.empty();
        }
    }

    /** Creates a topic, or in a dry run checks that it can be created; returns whether that has succeeded. */
    private boolean create(ClusterClient cluster, TopicRestore restore) {
        if (restore.isInCluster())
            return true;
        String name = restore.topic().name();
        try {
            Config defaults = cluster.await(cluster.admin()
                    .createTopics(List.of(new NewTopic(name, 1, (short) 1)),
                            new CreateTopicsOptions().validateOnly(true))
                    .config(name));
            NewTopic request = restore.request(
                    replicationFactor == null ? restore.topic().replicationFactor() : replicationFactor,
                    defaults);
            cluster.await(
                    cluster.admin()
                            .createTopics(List.of(request), new CreateTopicsOptions().validateOnly(dryRun))
                            .all());
            return true;
        } catch (CommandException e) {
            problems.add("The topic '" + name + "' is not restored: " + e.getMessage());
            return false;
        }
    }

    private boolean commit(ClusterClient cluster, GroupRestore group) {
        try {
            group.commit(cluster);
            return true;
        } catch (CommandException e) {
            problems.add(
                    "The offsets of the group '" + group.group() + "' are not restored (" + e.getMessage()
                            + "): stop its members, and repeat the command with the names of its topics");
            return false;
        }
    }

    /** Waits until the leaders serve: they answer only when they have read what is in the store. */
    private void awaitLeaders(ClusterClient cluster, CatalogTopic topic) {
        Map<TopicPartition, OffsetSpec> starts = new HashMap<>();
        for (int i = 0; i < topic.partitions(); i++)
            starts.put(new TopicPartition(topic.name(), i), OffsetSpec.earliest());
        try {
            cluster.await(cluster.admin()
                    .listOffsets(starts, new ListOffsetsOptions().timeoutMs(LOAD_TIMEOUT_MS)).all());
        } catch (CommandException e) {
            problems.add("The topic '" + topic.name() + "' is created, but not served yet (" + e.getMessage()
                    + "): 'tidemark cluster status' says whether the brokers reach the store");
        }
    }
}
