package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;

/**
 * The logs of a directory that lack records which they had when it was last used. The loss must be reported to the
 * controllers before this replica may lead, otherwise the other replicas would truncate their logs to match it. Until
 * then the file {@code .tidemark_lost_logs} lists them, in the format of an {@link OffsetCheckpoint}: a log that was
 * recreated or checkpointed meanwhile does not show the loss. Thread-safe, but one thread at a time may write.
 */
final class LostLogs {
    static final String FILE_NAME = ".tidemark_lost_logs";

    /** The end offset of a log of which it is not known how far it had got. */
    static final long UNKNOWN_END = 0;

    /**
     * What a log has lost.
     *
     * @param endOffset an offset that it had reached, or {@link #UNKNOWN_END}
     * @param isShortened whether only its end is missing after a crash, so that it may lead if no other replica can
     */
    record Loss(long endOffset, boolean isShortened) {
        /** Whether a log with this end offset has everything again, because its files were put back. */
        boolean isUndoneAt(long logEndOffset) {
            return endOffset != UNKNOWN_END && logEndOffset >= endOffset;
        }
    }

    private final OffsetCheckpoint file;
    private final Map<TopicPartition, Loss> losses = new ConcurrentHashMap<>();

    /** The file's content, never modified. */
    private volatile Map<TopicPartition, Long> written;

    /** @param listed the content of the file */
    LostLogs(Disk disk, Path directory, Map<TopicPartition, Long> listed) {
        file = new OffsetCheckpoint(disk, directory.resolve(FILE_NAME));
        written = listed;
        listed.forEach(this::addMissing);
    }

    /** Adds a log that is gone, or whose files were changed while the node was stopped. */
    void addMissing(TopicPartition partition, long endOffset) {
        losses.putIfAbsent(partition, new Loss(endOffset, false));
    }

    /** Adds a log whose end is missing after a crash. */
    void addShortened(TopicPartition partition, long endOffset) {
        losses.putIfAbsent(partition, new Loss(endOffset, true));
    }

    /** Removes a log: its loss was reported, or it was found, or it is not needed any more. */
    void remove(TopicPartition partition) {
        losses.remove(partition);
    }

    Set<TopicPartition> partitions() {
        return losses.keySet();
    }

    Map<TopicPartition, Loss> losses() {
        return losses;
    }

    /** Whether the file is up to date. Does not block. */
    boolean isWritten() {
        return endOffsets().equals(written);
    }

    /** Writes the file if it is out of date; returns when it is synced to disk. */
    void write() throws IOException {
        Map<TopicPartition, Long> endOffsets = endOffsets();
        if (endOffsets.equals(written))
            return;
        file.write(endOffsets);
        written = endOffsets;
    }

    private Map<TopicPartition, Long> endOffsets() {
        Map<TopicPartition, Long> endOffsets = new HashMap<>();
        losses.forEach((partition, loss) -> endOffsets.put(partition, loss.endOffset()));
        return endOffsets;
    }
}
