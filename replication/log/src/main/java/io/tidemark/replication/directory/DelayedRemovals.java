package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.Randomness;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The logs of deleted topics in one log directory whose files stay for {@code file.delete.delay.ms}. Thread-safe; blocks
 * unless a method says otherwise.
 */
public final class DelayedRemovals {
    /** Beyond this many logs, the oldest ones are removed early. */
    static final int MAX_LOGS = 100_000;

    private static final Logger LOG = LoggerFactory.getLogger(DelayedRemovals.class);

    private record PendingRemoval(long dueMs, String name) {}

    private final Disk disk;
    private final Path directory;
    private final ConcurrentSkipListSet<PendingRemoval> pending = new ConcurrentSkipListSet<>(
            Comparator.comparingLong(PendingRemoval::dueMs).thenComparing(PendingRemoval::name));

    DelayedRemovals(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /** Renames the directory of a log that is not in use; the caller syncs the log directory. */
    void mark(Path log, TopicPartition partition, long dueMs, Randomness randomness) throws IOException {
        PartitionDirectoryName name = PartitionDirectoryName.toDeleteAt(partition, dueMs, randomness);
        disk.rename(log, directory.resolve(name.toString()));
        add(name);
    }

    void add(PartitionDirectoryName marked) {
        pending.add(new PendingRemoval(marked.deleteAtMs(), marked.toString()));
    }

    /** Does not block. */
    public boolean isEmpty() {
        return pending.isEmpty();
    }

    /** Removes the logs whose delay has passed, and further ones, the oldest first, until so much space is free. */
    public void removeDue(long wallMs, long wantedFreeBytes) throws IOException {
        for (PendingRemoval next : pending) {
            boolean isEarly = next.dueMs() > wallMs;
            if (isEarly && pending.size() <= MAX_LOGS && disk.usableBytes(directory) >= wantedFreeBytes)
                return;
            if (!pending.remove(next))
                continue;
            Path path = directory.resolve(next.name());
            if (isEarly)
                LOG.warn("Removing {} before file.delete.delay.ms has passed, to make room", path);
            if (disk.exists(path))
                LogRemoval.ofMarked(disk, path).remove();
        }
    }
}
