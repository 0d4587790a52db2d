package io.tidemark.replication.directory;

import io.tidemark.replication.checkpoint.LogMarker;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * The logs from which a power failure has taken no record that their replicas had counted as replicated. Each had
 * {@link LogMarker#SYNCED} at the start, and lacks nothing that the checkpoints list. A starting broker registers with
 * them, so that these replicas stay eligible to lead. One of the {@link TornLogs} counts too: it was never flushed, so its
 * replica has counted nothing.
 *
 * @param brokerEpoch the epoch in which they were written; the controllers ignore them if another process has run since
 */
public record SyncedLogs(long brokerEpoch, List<TopicPartition> partitions) {
    public static final SyncedLogs NONE = new SyncedLogs(CleanShutdownMarker.NO_EPOCH, List.of());

    /** Returns those of a store that no replica has used yet; none if the previous process has lost no write. */
    public static SyncedLogs in(LogStore store) {
        if (store.hasAllWrites())
            return NONE;
        List<LogDirectory> directories = store.directories();
        long epoch = directories.stream().mapToLong(each -> each.previousRun().epochOfSyncMarks()).max()
                .orElse(CleanShutdownMarker.NO_EPOCH);
        Set<TopicPartition> lost = store.lostLogs();
        List<TopicPartition> synced = new ArrayList<>();
        for (LogDirectory directory : directories) {
            if (directory.failure() != null || directory.previousRun().epochOfSyncMarks() != epoch)
                continue;
            for (TopicPartition each : directory.previousRun().markedSynced()) {
                // An interrupted move leaves a log in two directories, and only one of them is used.
                LogDirectory used = store.directoryOf(each);
                if (!lost.contains(each) && (used == null || used.equals(directory)))
                    synced.add(each);
            }
        }
        return new SyncedLogs(epoch, synced);
    }
}
