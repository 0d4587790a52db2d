package io.tidemark.deploy.recover;

import io.tidemark.broker.recovery.RecoveryFiles;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.metadata.record.VoterAdded;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.Randomness;
import io.tidemark.controller.identity.VoterFile;
import io.tidemark.controller.raft.FirstSnapshot;
import io.tidemark.controller.raft.RaftSettings;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.DurableDirectory;
import io.tidemark.replication.directory.KafkaDirectories;
import io.tidemark.replication.directory.LogDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a recovery on one node. Each checks everything before it changes anything, and can be repeated. From the
 * first change to the last, the node keeps its own report: that file stops the node from starting, and gives a repeated
 * step the same input.
 */
public record NodeRecovery(Disk disk, NodeConfig config, Randomness randomness) {
    /** Returns the outcome for the operator. */
    public String prepare(Path folder) throws IOException, CorruptStateFileException, CommandException {
        try (HeldLocks locks = new HeldLocks()) {
            lock(locks);
            RecoveryReport own = disk.exists(begun()) ? RecoveryReport.read(disk, begun()) : inspect(true);
            DurableDirectory.create(disk, folder);
            keep(own);
            own.write(disk, folder.resolve(own.fileName()));
            return "Prepared node %d, which has %s. Copy %s to all other nodes.".formatted(own.nodeId(),
                    RecoveryResult.ReportedNode.of(own).contents(), folder.resolve(own.fileName()));
        }
    }

    /** Returns the outcome for the operator. */
    public String undo() throws IOException, CommandException {
        try (HeldLocks locks = new HeldLocks()) {
            lock(locks);
            if (disk.exists(begun()))
                throw new CommandException(
                        "The recovery has begun to change this node: complete it with --yes");
            if (!disk.exists(prepared()))
                return "This node is not prepared. Nothing was changed.";
            new AtomicFile(disk, prepared()).delete();
            return "This node starts as before. Delete all copies of its report.";
        }
    }

    /**
     * A dry run takes no lock, so the node may be running.
     *
     * @param folder has the reports of all nodes; null to recover from this node alone
     */
    public RecoveryResult recover(@Nullable Path folder, Set<Integer> without, boolean isDryRun)
            throws IOException, CorruptStateFileException, CommandException {
        try (HeldLocks locks = new HeldLocks()) {
            if (!isDryRun)
                lock(locks);
            RecoveryReport own = folder == null ? soleReport() : keptReport();
            List<RecoveryReport> all = folder == null ? List.of(Objects.requireNonNull(own))
                    : reportsIn(folder);
            RecoveryPlan plan = RecoveryPlan.of(new RecoveryReports(all, without));
            if (own == null && RecoveryFiles.recoveryId(disk, directories()) == plan.id())
                return RecoveryResult.of(plan, "This node is recovered already. Nothing was changed.");
            if (own == null || !all.contains(own))
                throw new CommandException("The folder has no current report of node " + config.nodeId()
                        + ": run --prepare on this node, and copy its report to all others");
            if (isDryRun)
                return RecoveryResult.of(plan, "Nothing was changed.");
            install(own, plan);
            return RecoveryResult.of(plan, (own.isShared()
                    ? "Recovered. Once all nodes show this recovery id, start them."
                    : "Recovered. Run this command on no other node. Start this node, then the others, and add the other"
                            + " controllers with 'tidemark quorum add'.")
                    + " Retention and compaction are suspended until 'tidemark quorum confirm'.");
        }
    }

    // ---- reports

    private List<RecoveryReport> reportsIn(Path folder)
            throws IOException, CorruptStateFileException, CommandException {
        List<RecoveryReport> all = disk.exists(folder) ? RecoveryReport.readAll(disk, folder) : List.of();
        if (all.isEmpty())
            throw new CommandException("There are no reports in " + folder
                    + ": first run this command with --prepare on all nodes, and copy their reports into that folder");
        return all;
    }

    private RecoveryReport soleReport() throws IOException, CorruptStateFileException, CommandException {
        RecoveryReport kept = keptReport();
        if (kept != null && kept.isShared())
            throw new CommandException(
                    "This node was prepared together with others: add --reports, or run --undo first");
        return kept == null ? inspect(false) : kept;
    }

    private @Nullable RecoveryReport keptReport() throws IOException, CorruptStateFileException {
        Path file = disk.exists(begun()) ? begun() : prepared();
        return disk.exists(file) ? RecoveryReport.read(disk, file) : null;
    }

    /** A repeated step keeps the new directory id, so that unchanged disks result in the same report. */
    private RecoveryReport inspect(boolean isShared)
            throws IOException, CorruptStateFileException, CommandException {
        Optional<String> foreign = KafkaDirectories.refusal(disk, directories());
        if (foreign.isPresent())
            throw new CommandException(foreign.get());
        Uuid directoryId = Optional.ofNullable(keptReport()).map(RecoveryReport::voter)
                .map(each -> UuidValues.toUuid(each.getDirectoryId()))
                .orElseGet(() -> VoterFile.newId(randomness));
        return new NodeInspection(disk, config).report(directories(), directoryId, isShared);
    }

    // ---- changes

    private void keep(RecoveryReport own) throws IOException {
        DurableDirectory.create(disk, config.metadataLogDir());
        if (!disk.exists(begun()))
            own.write(disk, prepared());
    }

    private void install(RecoveryReport own, RecoveryPlan plan) throws IOException {
        keep(own);
        if (!disk.exists(begun()))
            disk.rename(prepared(), begun());
        disk.syncDirectory(config.metadataLogDir());
        VoterAdded voter = own.voter();
        if (voter != null)
            replaceMetadataLog(new VoterFile(own.nodeId(), UuidValues.toUuid(voter.getDirectoryId()),
                    plan.image().clusterId(), "", plan.id()), plan.image());
        for (Path each : directories()) {
            if (disk.exists(each))
                RecoveryFiles.writeRecoveryId(disk, each, plan.id());
        }
        new AtomicFile(disk, begun()).delete();
    }

    /** Also sets aside what an interrupted run has written, which is safer than telling it from the former log. */
    private void replaceMetadataLog(VoterFile voter, ClusterImage image) throws IOException {
        Path log = RaftSettings.directory(config);
        if (disk.exists(log))
            RecoveryFiles.setAside(disk, log);
        new FirstSnapshot(disk, log).write(voter, image);
    }

    // ---- directories

    private List<Path> directories() {
        Stream<Path> ofBroker = config.roles().contains(NodeConfig.Role.BROKER) ? config.logDirs().stream()
                : Stream.empty();
        return Stream.concat(Stream.of(config.metadataLogDir()), ofBroker).map(Path::normalize).distinct()
                .toList();
    }

    private Path prepared() {
        return config.metadataLogDir().resolve(RecoveryFiles.PREPARED);
    }

    private Path begun() {
        return config.metadataLogDir().resolve(RecoveryFiles.BEGUN);
    }

    /** A broker locks its log directories, and a controller only its log. */
    private void lock(HeldLocks locks) throws IOException, CommandException {
        for (Path each : Stream.concat(directories().stream(), Stream.of(RaftSettings.directory(config)))
                .toList()) {
            if (!disk.exists(each))
                continue;
            Disk.Lock lock = disk.tryLock(each.resolve(LogDirectory.LOCK_FILE));
            if (lock == null)
                throw new CommandException(
                        "The directory " + each
                                + " is in use: stop the node, and wait until its process has ended");
            locks.held.add(lock);
        }
    }

    private static final class HeldLocks implements AutoCloseable {
        private final List<Disk.Lock> held = new ArrayList<>();

        @Override
        public void close() throws IOException {
            for (Disk.Lock each : held)
                each.close();
        }
    }
}
