package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.log.PartitionLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The checkpoint files of a log directory. A file is written only if its content has changed, so an idle node writes
 * nothing. Written by one thread at a time; {@link #areCurrent} is thread-safe.
 */
final class LogCheckpoints {
    private final Disk disk;
    private final Path directory;
    private final Map<TopicPartition, PartitionLog> logs;
    private final Checkpoint logStarts;
    private final Checkpoint cleaned;
    private final List<Checkpoint> all;

    /**
     * Creates the checkpoints of a directory.
     *
     * @param logs the directory's logs; logs that are added later are included
     */
    LogCheckpoints(Disk disk, Path directory, Map<TopicPartition, PartitionLog> logs) {
        this.disk = disk;
        this.directory = directory;
        this.logs = logs;
        cleaned = new Checkpoint(file(disk, directory, OffsetCheckpoint.CLEANED_OFFSETS),
                log -> log.cleanedUpTo() > 0 || log.config().compaction().isOn(), PartitionLog::cleanedUpTo);
        logStarts = new Checkpoint(file(disk, directory, OffsetCheckpoint.LOG_START_OFFSETS), _ -> true,
                PartitionLog::logStartOffset);
        all = List.of(
                new Checkpoint(file(disk, directory, OffsetCheckpoint.RECOVERY_POINTS), _ -> true,
                        PartitionLog::recoveryPoint),
                logStarts,
                new Checkpoint(file(disk, directory, OffsetCheckpoint.HIGH_WATERMARKS), _ -> true,
                        PartitionLog::safeHighWatermark),
                cleaned);
    }

    /** Only directories with compacted logs have a checkpoint of cleaned offsets. Called before the first write. */
    void findFiles() throws IOException {
        if (!disk.exists(cleaned.file.path()))
            cleaned.written = Map.of();
    }

    private static OffsetCheckpoint file(Disk disk, Path directory, String name) {
        return new OffsetCheckpoint(disk, directory.resolve(name));
    }

    /** Whether all files are up to date. Does not block. */
    boolean areCurrent() {
        return all.stream().allMatch(Checkpoint::isCurrent);
    }

    /** Writes the checkpoints that have changed; returns when they are synced to disk. */
    void write() throws IOException {
        for (Checkpoint each : all) each.write();
        setDurableLogStarts();
    }

    /** As {@link #write}, for the log start offsets only. */
    void writeLogStarts() throws IOException {
        logStarts.write();
        setDurableLogStarts();
    }

    private void setDurableLogStarts() {
        Map<TopicPartition, Long> written = logStarts.written;
        if (written == null)
            return;
        logs.forEach((partition, log) -> {
            Long start = written.get(partition);
            if (start != null)
                log.logStartCheckpointed(start);
        });
    }

    /** A log start offset must outlive a power failure, so its log must too. */
    private void syncCreations() throws IOException {
        for (PartitionLog log : logs.values()) {
            if (log.logStartOffset() > 0)
                log.creation().sync();
        }
    }

    private final class Checkpoint {
        private final OffsetCheckpoint file;
        private final Predicate<PartitionLog> includes;
        private final ToLongFunction<PartitionLog> offset;

        /** The file's content, never modified; null while it is unknown. */
        private volatile @Nullable Map<TopicPartition, Long> written;

        /** @param includes whether a log is included */
        Checkpoint(OffsetCheckpoint file, Predicate<PartitionLog> includes,
                ToLongFunction<PartitionLog> offset) {
            this.file = file;
            this.includes = includes;
            this.offset = offset;
        }

        boolean isCurrent() {
            Map<TopicPartition, Long> known = written;
            if (known == null)
                return false;
            int count = 0;
            for (TopicPartition each : logs.keySet()) {
                PartitionLog log = logs.get(each);
                if (log == null || !includes.test(log))
                    continue;
                Long then = known.get(each);
                if (then == null || then != offset.applyAsLong(log))
                    return false;
                count++;
            }
            return count == known.size();
        }

        private Map<TopicPartition, Long> offsets() {
            Map<TopicPartition, Long> offsets = HashMap.newHashMap(logs.size());
            logs.forEach((partition, log) -> {
                if (includes.test(log))
                    offsets.put(partition, offset.applyAsLong(log));
            });
            return offsets;
        }

        void write() throws IOException {
            Map<TopicPartition, Long> offsets = offsets();
            Map<TopicPartition, Long> before = written;
            if (offsets.equals(before))
                return;
            // A start reports a listed log that is missing, so the names of new ones must be on disk first.
            if (before == null || !before.keySet().containsAll(offsets.keySet()))
                disk.syncDirectory(directory);
            syncCreations();
            written = null;
            file.write(offsets);
            written = offsets;
        }
    }
}
