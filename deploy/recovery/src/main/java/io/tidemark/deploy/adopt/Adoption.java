package io.tidemark.deploy.adopt;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.port.Disk;
import io.tidemark.common.sasl.TokenSecret;
import io.tidemark.controller.raft.FirstSnapshot;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.directory.KafkaLogs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The steps of an adoption on one node. Each checks everything before it changes anything, and can be repeated.
 *
 * @param progress gets lines for the operator while the logs are scanned
 */
public record Adoption(Disk disk, NodeConfig config, Consumer<String> progress) {
    private static final long PROGRESS_BYTES = 1L << 30;

    /** Checks what one node can know. Takes no lock, so Kafka may be running. */
    public AdoptionResult check() throws IOException, CorruptStateFileException, CommandException {
        try (NodeDirectories directories = new NodeDirectories(disk, config)) {
            NodeReport own = inspect(directories, List.of());
            return AdoptionResult.of(config, own, own.image(), null,
                    "Nothing on this node prevents an adoption. Nothing was changed.");
        }
    }

    public AdoptionResult prepare(ReportFolder folder)
            throws IOException, CorruptStateFileException, CommandException {
        try (NodeDirectories directories = new NodeDirectories(disk, config)) {
            NodeReport own = lockAndInspect(directories);
            directories.prepare();
            return AdoptionResult.of(config, own, own.image(), null,
                    "Prepared: Kafka no longer starts here. Copy " + folder.write(own.forOthers())
                            + " to all other nodes.");
        }
    }

    /** Takes the directories over. The folder is null for a cluster of one node. */
    public AdoptionResult adopt(@Nullable ReportFolder folder, boolean isDryRun)
            throws IOException, CorruptStateFileException, CommandException {
        try (NodeDirectories directories = new NodeDirectories(disk, config)) {
            NodeReport own = lockAndInspect(directories).forOthers();
            if (folder != null && !folder.disk().exists(folder.path()))
                throw new CommandException(folder.path() + " does not exist: first run this command with"
                        + " --prepare on all nodes, and copy their reports into that folder.");
            List<NodeReport> all = folder == null ? List.of(own) : folder.read();
            if (!all.contains(own))
                throw new CommandException("The folder has no report of node " + own.nodeId()
                        + " that matches its disks and"
                        + " settings. If Kafka has run since --prepare, prepare all nodes again, and copy the new reports.");
            ClusterReports reports = new ClusterReports(all);
            AdoptionRules.requireNone(AdoptionRules.problems(reports.kafka(), config));
            AdoptionPlan plan = AdoptionPlan.of(reports);
            if (!isDryRun)
                directories.adopt(plan);
            return AdoptionResult.of(config, reports.source(), plan.image(), plan.id(), isDryRun
                    ? "This node can be adopted. Nothing was changed."
                    : "Adopted. Once all nodes are, start them with 'tidemark node'; until then --undo goes back to Kafka.");
        }
    }

    public void undo(boolean isDryRun) throws IOException, CorruptStateFileException, CommandException {
        try (NodeDirectories directories = new NodeDirectories(disk, config)) {
            directories.lock();
            if (!isDryRun)
                directories.undo();
        }
    }

    private NodeReport lockAndInspect(NodeDirectories directories)
            throws IOException, CorruptStateFileException, CommandException {
        directories.lock();
        List<KafkaLogs.End> replicas = new ArrayList<>();
        for (KafkaLogs logs : directories.logs())
            replicas.addAll(logs.ends());
        return inspect(directories, replicas);
    }

    private NodeReport inspect(NodeDirectories directories, List<KafkaLogs.End> replicas)
            throws IOException, CorruptStateFileException, CommandException {
        KafkaMetadata metadata = new KafkaMetadata(TokenSecret.of(config));
        NodeReport.Quorum quorum = KafkaMetadataLog.read(disk, directories.kafkaLog(), metadata);
        int minIsr = config.get(ReplicationKeys.MIN_INSYNC_REPLICAS).orElse(NodeReport.Broker.UNSET);
        NodeReport report = new NodeReport(directories.ofMetadata().clusterId(), config.nodeId(), quorum,
                config.roles().contains(NodeConfig.Role.CONTROLLER)
                        ? FirstSnapshot.voter(config, directories.ofMetadata().directoryId()) : null,
                config.roles().contains(NodeConfig.Role.BROKER)
                        ? new NodeReport.Broker(minIsr, directories.ids(), replicas) : null,
                metadata.toRecords());
        List<String> problems = new ArrayList<>(AdoptionRules.problems(report.image(), config));
        for (KafkaLogs logs : directories.logs())
            problems.addAll(logs.problems());
        if (!directories.arePrepared()) {
            for (KafkaLogs logs : directories.logs())
                problems.addAll(logs.scan(PROGRESS_BYTES, progress));
        }
        AdoptionRules.requireNone(problems);
        return report;
    }

}
