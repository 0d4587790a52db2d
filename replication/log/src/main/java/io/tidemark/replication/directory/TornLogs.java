package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.DeletionMarker;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.log.UnsyncedCreation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import org.apache.kafka.common.TopicPartition;

/**
 * The logs of a directory of which a power failure has kept records, but not the topic id or the first segment. That can
 * happen until their {@linkplain UnsyncedCreation creation is synced}. The records may be another topic's, or lack their
 * beginning, so the logs become strays. None of the records was flushed, so they do not count as {@link LostLogs}. Used
 * by the thread that opens the directory; blocks.
 */
final class TornLogs {
    private final LogStore.Setup setup;
    private final Disk disk;
    private final LogDirectory directory;
    private final List<TopicPartition> torn = new ArrayList<>();

    TornLogs(LogStore.Setup setup, LogDirectory directory) {
        this.setup = setup;
        this.disk = setup.disk();
        this.directory = directory;
    }

    /** Removes them from the logs that the start has found, and from those that it expects. */
    void takeFrom(List<TopicPartition> found) throws IOException {
        PreviousRun previousRun = directory.previousRun();
        // Without the checkpoint, logs of any age would look new.
        if (previousRun.hasAllWrites() || !disk.exists(directory.path().resolve(OffsetCheckpoint.RECOVERY_POINTS)))
            return;
        for (TopicPartition each : found) {
            if (previousRun.checkpointedOffsets(each).mayBeOfNewLog() && isTorn(directory.pathOf(each)))
                torn.add(each);
        }
        found.removeAll(torn);
        torn.forEach(previousRun::remove);
    }

    private boolean isTorn(Path log) throws IOException {
        if (disk.exists(LeaderEpochs.file(disk, log).path()))
            return false;
        NavigableMap<Long, Path> segments = KafkaLogs.segments(disk, log);
        if (segments.isEmpty())
            return false;
        if (segments.firstKey() > 0)
            return DeletionMarker.offsetIn(disk.names(log)) == 0;
        boolean hasRecords = segments.size() > 1 || disk.size(segments.firstEntry().getValue()) > 0;
        return hasRecords && !hasTopicId(log);
    }

    private boolean hasTopicId(Path log) throws IOException {
        try {
            return PartitionMetadata.read(disk, log) != null;
        } catch (CorruptStateFileException e) {
            return false;
        }
    }

    /** Renames them. The checkpoints must no longer list them, otherwise the next start would report them as lost. */
    void setAside() throws IOException {
        for (TopicPartition each : torn)
            StrayLogs.rename(setup, directory.pathOf(each), each,
                    "a power failure has taken its topic id or its first segment before it was ever flushed");
    }
}
