package io.tidemark.deploy.recover;

import io.tidemark.broker.catalog.UploadedTopics;
import io.tidemark.broker.recovery.RecoveryFiles;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Disk;
import io.tidemark.common.system.IoReason;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.controller.identity.VoterFile;
import io.tidemark.controller.inspect.LoadedMetadata;
import io.tidemark.controller.inspect.UnreadableMetadata;
import io.tidemark.controller.raft.FirstSnapshot;
import io.tidemark.controller.raft.RaftSettings;
import io.tidemark.controller.storage.ImageFile;
import io.tidemark.controller.storage.MalformedImageFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.directory.KafkaLogs;
import io.tidemark.replication.directory.LogDirectoryView;
import io.tidemark.replication.directory.MetaProperties;
import io.tidemark.replication.directory.StoredLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/** Reads a node's directories and its remote storage into its {@link RecoveryReport}, once. Changes nothing. */
final class NodeInspection {
    private final Disk disk;
    private final NodeConfig config;
    private final SortedSet<String> clusterIds = new TreeSet<>();
    private final List<FoundMetadata> found = new ArrayList<>();
    private final List<StoredLog> logs = new ArrayList<>();
    private final List<FoundTransactions> transactions = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    NodeInspection(Disk disk, NodeConfig config) {
        this.disk = disk;
        this.config = config;
    }

    /** @param directoryId that of the node's new metadata log, if it is a controller */
    RecoveryReport report(List<Path> directories, Uuid directoryId, boolean isShared)
            throws IOException, CorruptStateFileException, CommandException {
        readMetadataLog(RaftSettings.directory(config));
        for (Path each : directories) {
            if (disk.exists(each))
                readDirectory(each);
        }
        if (clusterIds.size() > 1)
            throw new CommandException("This node's directories belong to the clusters " + clusterIds
                    + ": correct log.dirs and metadata.log.dir, or move away those of a cluster that was formed on empty disks");
        return new RecoveryReport(config.nodeId(), clusterIds.isEmpty() ? "" : clusterIds.first(), isShared,
                RecoveryFiles.recoveryId(disk, directories),
                config.roles().contains(NodeConfig.Role.CONTROLLER) ? FirstSnapshot.voter(config, directoryId)
                        : null,
                newest(), logs, transactions, uploadedTopics(), problems);
    }

    /** A store that is away does not keep the cluster from serving. */
    private List<Uuid> uploadedTopics() throws CommandException {
        if (logs.isEmpty() || !UploadedTopics.hasStore(config))
            return List.of();
        FoundMetadata metadata = newest();
        try {
            return new UploadedTopics(config, disk, SystemClock.INSTANCE, SystemRandomness.INSTANCE)
                    .unknownTo(metadata == null ? ClusterImage.EMPTY : metadata.image(), logs);
        } catch (IOException e) {
            problems.add("The remote storage was not read (" + IoReason.of(e)
                    + "). Repeat --prepare when it works."
                    + " Otherwise a topic that has got remote.storage.enable lately hides its remote records until"
                    + " you set that again.");
            return List.of();
        }
    }

    private @Nullable FoundMetadata newest() throws CommandException {
        FoundMetadata newest = found.stream().max(FoundMetadata.BY_PROGRESS).orElse(null);
        for (FoundMetadata each : found) {
            if (newest != null && each.isUnrelatedTo(newest))
                throw new CommandException(
                        ("The metadata in %s and in %s have no voter in common: move away the one that"
                                + " is obsolete, or was formed on empty disks")
                                .formatted(each.origin(), newest.origin()));
        }
        return newest;
    }

    private void readDirectory(Path directory)
            throws IOException, CorruptStateFileException, CommandException {
        MetaProperties identity = MetaProperties.read(disk, directory);
        if (identity != null && identity.nodeId() != config.nodeId())
            throw new CommandException(
                    "The directory %s belongs to node %d: correct node.id, log.dirs or metadata.log.dir"
                            .formatted(directory, identity.nodeId()));
        if (identity != null && !identity.isCopy())
            clusterIds.add(identity.clusterId());
        if (config.roles().contains(NodeConfig.Role.BROKER))
            readLogs(directory);
        Path copy = directory.resolve(RecoveryFiles.METADATA_COPY);
        try {
            if (disk.exists(copy))
                add(copy, disk.modifiedMs(copy), ImageFile.read(disk, copy));
        } catch (MalformedImageFile e) {
            problems.add("A copy of the metadata is not used: " + e.getMessage() + ".");
        }
    }

    private void readLogs(Path directory) throws IOException {
        Disk withJournal = new LogDirectoryView(disk, directory).withJournal();
        for (StoredLog each : StoredLog.allIn(withJournal, directory, problems::add)) {
            logs.add(each);
            if (each.id().topic().equals(Topic.TRANSACTION_STATE_TOPIC_NAME))
                transactions.add(new TransactionLogScan().read(withJournal, directory, each, problems::add));
        }
    }

    /** Uses a damaged log up to the damage. */
    private void readMetadataLog(Path directory) throws IOException {
        if (!disk.exists(directory) || !VoterFile.hasLog(disk, directory))
            return;
        try {
            LoadedMetadata loaded = LoadedMetadata.ofDirectory(disk, directory);
            loaded.problem()
                    .ifPresent(why -> problems.add("The end of the metadata log is not used: " + why + "."));
            NavigableMap<Long, Path> segments = KafkaLogs.segments(disk, directory);
            Path last = segments.isEmpty() ? loaded.snapshot().orElse(directory)
                    : segments.lastEntry().getValue();
            add(directory, disk.modifiedMs(last), loaded.image());
        } catch (UnreadableMetadata e) {
            problems.add("The metadata log is not used: " + e.getMessage() + ".");
        }
    }

    private void add(Path origin, long writtenMs, ClusterImage image) {
        if (image.clusterId().isEmpty())
            return;
        clusterIds.add(image.clusterId());
        found.add(FoundMetadata.of(origin, writtenMs, image));
    }
}
