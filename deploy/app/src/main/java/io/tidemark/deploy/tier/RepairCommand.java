package io.tidemark.deploy.tier;

import io.tidemark.broker.catalog.Catalog;
import io.tidemark.broker.catalog.CatalogTopic;
import io.tidemark.broker.catalog.WriterLease;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.RemoteStoragePart;
import io.tidemark.common.status.RemoteStorageStatus;
import io.tidemark.common.status.TieredPartition;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.deploy.restore.StoredTopics;
import io.tidemark.deploy.restore.TopicFolders;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.tier.FolderRepair;
import io.tidemark.replication.tier.FolderRepair.Plan;
import io.tidemark.replication.tier.RemoteLocation;
import io.tidemark.replication.tier.RemoteLog;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Ends the states in which brokers refuse to use the remote storage because they lack evidence. */
@Command(name = "repair", description = "Rebuilds lost or damaged manifests from the segments in remote storage. Deletes "
        + "no records.", footer = {"", "Examples:", "  tidemark tier repair --dry-run",
            "  tidemark tier repair orders",
            "  tidemark tier repair --take-over"})
final class RepairCommand extends StoreCommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** One thing that was done, or in a dry run would be; the offsets are those of the new manifest, if there is one. */
    private record Repair(String object, String action, Optional<RemoteLog> log) {}

    @Parameters(paramLabel = "TOPIC", arity = "0..*", description = "These topics, by name, or by id if the cluster lacks them. Default: all that fail in "
            + "the cluster.")
    List<String> named = List.of();

    @Option(names = "--init", description = "Instead, declare that an empty store is the right one, and not a file system "
            + "that is not mounted.")
    private boolean initializes;

    @Option(names = "--take-over", description = "Instead, take the store over from the original or a copy of this cluster "
            + "that is permanently gone. What that one has added is listed as diverged.")
    private boolean takesOver;

    @Option(names = "--dry-run", description = "Show what would be repaired, but change nothing.")
    private boolean dryRun;

    @Option(names = "--json", description = "One JSON object per line for each repair.")
    private boolean json;

    private final List<Repair> repairs = new ArrayList<>();

    @Override
    void run(ClusterClient cluster, ObjectStore store) throws CommandException, IOException {
        if ((initializes && takesOver) || ((initializes || takesOver) && !named.isEmpty()))
            throw new CommandException("Give only one of --init, --take-over and names of topics");
        Catalog catalog = new Catalog(store);
        StoredTopics stored = new StoredTopics(cluster, catalog, problems::add);
        TopicFolders folders = new TopicFolders(store, stored.all());
        if (initializes)
            initialize(catalog);
        else if (takesOver)
            takeOver(cluster, catalog, stored, folders);
        else
            for (TopicIdPartition each : chosen(cluster, stored))
                rebuild(store, folders.locate(each));
        print(out());
    }

    private void initialize(Catalog catalog) throws IOException {
        if (catalog.identity().isPresent())
            return;
        if (!dryRun)
            catalog.initialize(Catalog.randomId(SystemRandomness.INSTANCE));
        repairs.add(new Repair(Catalog.FOLDER, "initialize", Optional.empty()));
    }

    // ---- manifests

    private List<TopicIdPartition> chosen(ClusterClient cluster, StoredTopics stored)
            throws CommandException {
        Set<String> names = new LinkedHashSet<>(named);
        if (named.isEmpty())
            failing(statuses(cluster)).forEach(each -> names.add(each.getTopic()));
        Set<String> inCluster = cluster.await(cluster.admin().listTopics().names());
        List<TopicIdPartition> partitions = new ArrayList<>();
        for (String name : names) {
            if (inCluster.contains(name)) {
                TopicDescription topic = cluster.topic(name);
                partitions.addAll(partitionsOf(topic.name(), topic.topicId(), topic.partitions().size()));
            } else {
                CatalogTopic topic = stored.named(name);
                partitions.addAll(partitionsOf(topic.name(), topic.topicId(), topic.partitions()));
            }
        }
        return partitions;
    }

    private static List<TopicIdPartition> partitionsOf(String topic, Uuid id, int count) {
        return IntStream.range(0, count).mapToObj(each -> new TopicIdPartition(id, each, topic)).toList();
    }

    private void rebuild(ObjectStore store, RemoteLocation location) throws IOException {
        try {
            Optional<Plan> plan = FolderRepair.of(store, location).rebuild();
            if (plan.isPresent())
                carryOut(location, "rebuild", plan.get());
        } catch (DamagedObjectException e) {
            problems.add("Left out " + location.partition().topicPartition() + ": " + e.getMessage()
                    + "; put that object back, or move it out of the store to go on without it");
        }
    }

    private void carryOut(RemoteLocation location, String action, Plan plan) throws IOException {
        if (!dryRun)
            plan.change().run();
        repairs.add(new Repair(location.folder(), action, Optional.of(plan.log())));
    }

    private List<RemoteStorageStatus> statuses(ClusterClient cluster) throws CommandException {
        List<RemoteStorageStatus> statuses = new ArrayList<>();
        cluster.nodeStatusClient().ask(cluster.brokers(),
                NodeStatusRequest.newBuilder().setIncludeTiers(true).build(), TIMEOUT)
                .forEach((node, result) -> {
                    if (result instanceof NodeStatusResult.Answered answer)
                        statuses.add(answer.part(RemoteStoragePart.class).getRemoteStorage());
                    else
                        problems.add("Broker " + node.id() + " does not report its partitions");
                });
        return statuses;
    }

    /** Returns the partitions whose leaders report a problem with the store. */
    private static List<TieredPartition> failing(List<RemoteStorageStatus> statuses) {
        return statuses.stream().flatMap(each -> each.getPartitionsList().stream())
                .filter(each -> !each.getProblem().isEmpty()).toList();
    }

    // ---- taking over

    /** Leases and grants go last, and only if nothing was left out: with that the brokers write again. */
    private void takeOver(ClusterClient cluster, Catalog catalog, StoredTopics stored, TopicFolders folders)
            throws CommandException, IOException {
        List<RemoteStorageStatus> statuses = statuses(cluster);
        for (TieredPartition each : failing(statuses)) {
            TopicIdPartition partition = new TopicIdPartition(cluster.topic(each.getTopic()).topicId(),
                    each.getPartition(), each.getTopic());
            RemoteLocation location = folders.locate(partition);
            Optional<WriterLease> owner = stored.ownerOf(location.folder());
            if (owner.filter(StoredTopics::isRunning).isPresent())
                requireOwnBroker(partition, owner.get(), statuses);
            else if (owner.filter(lease -> isUnchanged(lease, statuses)).isEmpty())
                carryOut(location, "take over",
                        FolderRepair.of(catalog.store(), location).takeOver(each.getLocalStartOffset()));
        }
        if (problems.isEmpty())
            releaseLeases(catalog, cluster.await(cluster.admin().describeCluster().clusterId()), statuses);
        if (problems.isEmpty())
            grant(catalog, statuses);
    }

    /** A folder whose owner is a running broker of this cluster stays as it is: that was an earlier leader. */
    private void requireOwnBroker(TopicIdPartition partition, WriterLease owner,
            List<RemoteStorageStatus> statuses) {
        if (statuses.stream().noneMatch(broker -> broker.getRunId().equals(owner.runId())))
            problems.add(
                    "Left out %s: its owner, broker %d of the cluster %s, counts as running for another %s"
                            .formatted(partition.topicPartition(), owner.brokerId(), owner.clusterId(),
                                    Wording.duration(owner.remainingMs(SystemClock.INSTANCE.wallMs()))));
    }

    /** Returns whether a lease is as a broker's disks left it. Then they have only moved, and nothing has diverged. */
    private static boolean isUnchanged(WriterLease lease, List<RemoteStorageStatus> statuses) {
        return statuses.stream().anyMatch(broker -> broker.getLeaseRunId().equals(lease.runId()));
    }

    private void grant(Catalog catalog, List<RemoteStorageStatus> statuses) throws IOException {
        for (RemoteStorageStatus each : statuses) {
            if (!each.getNeedsGrant())
                continue;
            if (!dryRun)
                catalog.grant(each.getRunId());
            repairs.add(new Repair(Catalog.grantOf(each.getRunId()), "grant", Optional.empty()));
        }
    }

    private void releaseLeases(Catalog catalog, String clusterId, List<RemoteStorageStatus> statuses)
            throws IOException {
        long readMs = SystemClock.INSTANCE.wallMs();
        for (Map.Entry<String, WriterLease> each : catalog.leases(damage -> problems.add(damage.getMessage()))
                .entrySet()) {
            WriterLease lease = each.getValue();
            if (!lease.clusterId().equals(clusterId) || lease.remainingMs(readMs) > 0
                    || isUnchanged(lease, statuses))
                continue;
            if (!dryRun)
                catalog.store().delete(List.of(each.getKey()));
            repairs.add(new Repair(each.getKey(), "release", Optional.empty()));
        }
    }

    // ---- the result

    private void print(PrintWriter out) {
        if (json) {
            printJson(new JsonLines(out));
        } else if (repairs.isEmpty()) {
            out.println(dryRun ? "Nothing would be repaired" : "Nothing was repaired");
        } else {
            out.println(dryRun ? "This would repair:" : "Repaired; the brokers try again within a minute:");
            Table table = new Table("WHERE", "ACTION", "REMOTE OFFSETS", "SEGMENTS");
            repairs.forEach(each -> table.row(each.object, each.action,
                    each.log.filter(log -> !log.isEmpty())
                            .map(log -> log.startOffset() + "-" + (log.endOffset() - 1))
                            .orElse(null),
                    each.log.map(RemoteLog::segmentCount).orElse(null)));
            table.print(out, "  ");
        }
    }

    private void printJson(JsonLines lines) {
        record Remote(long remoteStartOffset, long remoteEndOffset, long remoteSegments) {}
        record Line(String object, String action, @Inline Optional<Remote> remote, boolean dryRun) {}
        for (Repair each : repairs)
            lines.write(new Line(each.object, each.action,
                    each.log.map(log -> new Remote(log.startOffset(), log.endOffset(), log.segmentCount())),
                    dryRun));
    }
}
