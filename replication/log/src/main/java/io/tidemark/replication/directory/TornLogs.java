package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.DeletionMarker;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.journal.GenerationMarker;
import io.tidemark.replication.log.UnsyncedCreation;
import io.tidemark.replication.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * The logs of a directory of which a power failure has taken the topic id or the first segment. That can happen until
 * their {@linkplain UnsyncedCreation creation is synced}. Their records may be another topic's, or lack their beginning,
 * so they are not opened. None of the records was flushed, so they do not count as {@link LostLogs}. Used by the thread
 * that opens the directory; blocks.
 */
final class TornLogs {
    private final LogStore.Setup setup;
    private final Disk disk;
    private final LogDirectory directory;
    private final Set<TopicPartition> torn = new LinkedHashSet<>();

    TornLogs(LogStore.Setup setup, LogDirectory directory) {
        this.setup = setup;
        this.disk = setup.disk();
        this.directory = directory;
    }

    /** Removes them from the logs that the start has found, and from those that it expects. */
    void takeFrom(List<TopicPartition> found) throws IOException {
        PreviousRun previousRun = directory.previousRun();
        // Without the checkpoint, logs of any age would look new.
        if (previousRun.hasAllWrites()
                || !disk.exists(directory.path().resolve(OffsetCheckpoint.RECOVERY_POINTS)))
            return;
        for (TopicPartition each : found) {
            if (previousRun.checkpointedOffsets(each).mayBeOfNewLog() && isTorn(directory.pathOf(each)))
                torn.add(each);
        }
        found.removeAll(torn);
        torn.forEach(each -> directory.losses().addPending(each, RecordLoss.Cause.POWER_FAILURE, 0,
                previousRun.checkpointedOffsets(each).highWatermark()));
        torn.forEach(previousRun::remove);
    }

    private boolean isTorn(Path log) throws IOException {
        if (disk.exists(LeaderEpochs.file(disk, log).path()) || GenerationMarker.isAnySet(disk, log))
            return false;
        NavigableMap<Long, Path> segments = KafkaLogs.segments(disk, log);
        boolean lacksStart = !segments.isEmpty() && segments.firstKey() > 0
                && DeletionMarker.offsetIn(disk.names(log)) == 0;
        return lacksStart || !PartitionMetadata.isReadable(disk, log);
    }

    /**
     * Keeps those with records as strays, and deletes the others. The checkpoints must no longer list them, otherwise the
     * next start would report them as lost.
     */
    void setAside() throws IOException {
        for (TopicPartition each : torn) {
            Path log = directory.pathOf(each);
            if (hasRecords(log))
                StrayLogs.rename(setup, log, each,
                        "a power failure has taken its topic id or its first segment before it was ever flushed");
            else
                LogRemoval.mark(disk, log, each, setup.randomness()).remove();
        }
    }

    /** Also counts segments with a further suffix. */
    private boolean hasRecords(Path log) throws IOException {
        for (String name : disk.names(log)) {
            if (name.contains(SegmentFiles.LOG) && disk.size(log.resolve(name)) > 0)
                return true;
        }
        return false;
    }
}
