package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.log.LogRecovery;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Creates empty logs in one log directory. It writes all their files, syncs those with the topic ids, renames them, and
 * syncs the directories; for many logs, each of the two syncs is one of the whole file system. So a crash leaves no torn
 * topic id, only empty logs without one, and these get it when they are next opened. Used once, by one thread; blocks.
 */
final class BulkLogCreation {
    private final LogStore.Setup setup;
    private final Disk disk;
    private final LogDirectory directory;
    private final LogEnvironment environment;
    private final Map<TopicPartition, PartitionLog> created = new LinkedHashMap<>();

    BulkLogCreation(LogStore.Setup setup, LogDirectory directory) {
        this.setup = setup;
        this.disk = setup.disk();
        this.directory = directory;
        environment = new LogEnvironment(disk, setup.clock(), setup.randomness(), setup.faultHandler(), 1);
    }

    /**
     * Returns the new logs once they are synced to disk. Leaves out partitions of which the directory has any trace.
     *
     * @param areMany whether to sync the whole file system, which also waits for the unflushed writes of all others
     */
    Map<TopicPartition, PartitionLog> create(List<LogStore.NewLog> logs, boolean areMany) throws IOException {
        for (LogStore.NewLog each : logs) {
            Path path = directory.path().resolve(PartitionDirectoryName.ofLog(each.partition()).toString());
            if (!isCheckpointed(each.partition()) && !disk.exists(path))
                created.put(each.partition(), createUnsynced(each, path));
        }
        if (areMany && disk.syncFileSystem(directory.path())) {
            nameTopicIds();
            disk.syncFileSystem(directory.path());
        } else {
            syncEach();
        }
        return created;
    }

    private boolean isCheckpointed(TopicPartition partition) {
        return !directory.previousRun().checkpointedOffsets(partition)
                .equals(LogRecovery.CheckpointedOffsets.NOTHING);
    }

    private PartitionLog createUnsynced(LogStore.NewLog wanted, Path path) throws IOException {
        disk.createDirectories(path);
        PartitionMetadata.file(disk, path).writeTemporary(new PartitionMetadata(wanted.topicId()).text());
        PartitionLog log = new LogRecovery(new SegmentFiles(path, environment, directory.failureListener()),
                setup.configs().apply(wanted.partition()),
                LogRecovery.CheckpointedOffsets.NOTHING.ofNewDirectory()).createUnsynced();
        log.assignTopicId(wanted.topicId());
        log.transferTo(setup.owners().apply(wanted.partition()));
        return log;
    }

    private void nameTopicIds() throws IOException {
        for (PartitionLog log : created.values()) PartitionMetadata.file(disk, log.directory()).takeName();
    }

    /** Finishes each step for all logs before the next, so that a file system's journal commits it only once. */
    private void syncEach() throws IOException {
        for (PartitionLog log : created.values())
            PartitionMetadata.file(disk, log.directory()).syncTemporary();
        nameTopicIds();
        for (PartitionLog log : created.values()) disk.syncDirectory(log.directory());
        disk.syncDirectory(directory.path());
    }
}
