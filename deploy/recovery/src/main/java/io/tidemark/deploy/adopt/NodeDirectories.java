package io.tidemark.deploy.adopt;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.port.Disk;
import io.tidemark.controller.identity.VoterFile;
import io.tidemark.controller.raft.FirstSnapshot;
import io.tidemark.controller.raft.RaftSettings;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.directory.KafkaDirectory;
import io.tidemark.replication.directory.KafkaDirectory.Stage;
import io.tidemark.replication.directory.KafkaLogs;
import io.tidemark.replication.directory.LogDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The directories of one node, and all changes to them. Metadata logs are exchanged only while the directories are
 * {@link Stage#PREPARED}, so after a crash neither program starts with a part of a change.
 */
final class NodeDirectories implements AutoCloseable {
    private final Disk disk;
    /** That of the metadata log is the first: Kafka cannot start without it, while it would skip any other. */
    private final List<KafkaDirectory> directories = new ArrayList<>();
    private final List<KafkaLogs> logs = new ArrayList<>();
    private final List<Disk.Lock> locks = new ArrayList<>();
    private final Path liveLog;
    private final Path keptLog;

    NodeDirectories(Disk disk, NodeConfig config)
            throws IOException, CorruptStateFileException, CommandException {
        this.disk = disk;
        liveLog = RaftSettings.directory(config);
        keptLog = liveLog.resolveSibling(liveLog.getFileName() + KafkaDirectory.KEPT_SUFFIX);
        Stream<Path> ofBroker = config.roles().contains(NodeConfig.Role.BROKER) ? config.logDirs().stream()
                : Stream.empty();
        for (Path path : Stream.concat(Stream.of(config.metadataLogDir()), ofBroker).map(Path::normalize)
                .distinct().toList()) {
            KafkaDirectory found = KafkaDirectory.read(disk, path);
            directories.add(found);
            logs.add(new KafkaLogs(disk, path));
            if (found.nodeId() != config.nodeId() || !found.clusterId().equals(ofMetadata().clusterId()))
                throw new CommandException(
                        "The directory %s belongs to node %d of cluster %s: correct node.id or log.dirs."
                                .formatted(path, found.nodeId(), found.clusterId()));
        }
        requireUnused();
    }

    private void requireUnused() throws IOException, CorruptStateFileException, CommandException {
        boolean hasRun = new FirstSnapshot(disk, liveLog).hasJoinedQuorum();
        for (KafkaDirectory each : directories)
            hasRun |= each.hasServed();
        if (hasRun || (disk.exists(keptLog) && hasEntries(liveLog)))
            throw new CommandException(
                    "Tidemark has run on this node, so Kafka's metadata no longer describes it: start it"
                            + " with 'tidemark node'. The only way back to Kafka is to copy the topics.");
        if (!disk.exists(kafkaLog().resolve(KafkaMetadataLog.QUORUM_STATE)))
            throw new CommandException("There is no metadata log of Kafka in " + kafkaLog()
                    + ": correct log.dirs or metadata.log.dir. A cluster with ZooKeeper must be migrated to KRaft first.");
    }

    private boolean hasEntries(Path log) throws IOException {
        if (!disk.exists(log))
            return false;
        for (Path segment : KafkaLogs.segments(disk, log).values()) {
            if (disk.size(segment) > 0)
                return true;
        }
        return false;
    }

    KafkaDirectory ofMetadata() {
        return directories.getFirst();
    }

    List<Uuid> ids() {
        return directories.stream().map(KafkaDirectory::directoryId).toList();
    }

    List<KafkaLogs> logs() {
        return logs;
    }

    /** Whether all directories have passed {@link #prepare}, so that their logs have been scanned and are unchanged. */
    boolean arePrepared() {
        return directories.stream().noneMatch(each -> each.stage() == Stage.UNTOUCHED);
    }

    Path kafkaLog() throws IOException {
        return disk.exists(keptLog) ? keptLog : liveLog;
    }

    /** Keeps both programs from running until {@link #close}. */
    void lock() throws IOException, CommandException {
        for (KafkaDirectory each : directories)
            hold(each.tryLock(), each.path());
        // A controller of ours locks only its log.
        Path ofController = liveLog.resolve(LogDirectory.LOCK_FILE);
        if (disk.exists(ofController))
            hold(disk.tryLock(ofController), liveLog);
    }

    private void hold(Disk.@Nullable Lock lock, Path directory) throws CommandException {
        if (lock == null)
            throw new CommandException("The directory " + directory
                    + " is in use: stop the node, and wait until its process has ended.");
        locks.add(lock);
    }

    /** Shuts both programs out. What a killed Kafka has left in the page cache is flushed, since reports count on it. */
    void prepare() throws IOException, CorruptStateFileException {
        for (KafkaLogs each : logs)
            each.markGaps();
        for (KafkaDirectory each : directories) {
            each.enter(Stage.PREPARED);
            if (!disk.syncFileSystem(each.path()) && System.getProperty("os.name").equals("Linux"))
                throw new IOException("Failed to flush " + each.path() + ": the system refuses syncfs");
        }
    }

    void adopt(AdoptionPlan plan) throws IOException, CorruptStateFileException {
        prepare();
        KafkaDirectory own = ofMetadata();
        if (disk.exists(keptLog))
            delete(liveLog);
        else
            disk.rename(liveLog, keptLog);
        disk.syncDirectory(own.path());
        if (plan.image().quorum().voter(own.nodeId()) != null)
            new FirstSnapshot(disk, liveLog).write(
                    new VoterFile(own.nodeId(), own.directoryId(), own.clusterId(), plan.id(),
                            QuorumRecovery.NONE),
                    plan.image());
        for (KafkaDirectory each : directories.reversed())
            each.enter(Stage.ADOPTED);
    }

    void undo() throws IOException, CorruptStateFileException {
        prepare();
        for (KafkaLogs each : logs)
            each.unmarkGaps();
        if (disk.exists(keptLog)) {
            delete(liveLog);
            disk.syncDirectory(ofMetadata().path());
            disk.rename(keptLog, liveLog);
            disk.syncDirectory(ofMetadata().path());
        }
        for (KafkaDirectory each : directories.reversed())
            each.enter(Stage.UNTOUCHED);
    }

    /** Deletes an earlier run's first snapshot; {@link #requireUnused} has found no vote and no entry beside it. */
    private void delete(Path directory) throws IOException {
        if (!disk.exists(directory))
            return;
        for (Disk.Entry entry : disk.list(directory)) {
            if (entry.isDirectory())
                delete(directory.resolve(entry.name()));
            else
                disk.delete(directory.resolve(entry.name()));
        }
        disk.delete(directory);
    }

    @Override
    public void close() throws IOException {
        for (Disk.Lock lock : locks)
            lock.close();
    }
}
