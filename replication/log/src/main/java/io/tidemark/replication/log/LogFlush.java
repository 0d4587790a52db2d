package io.tidemark.replication.log;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.log.UnsyncedChanges.Covered;
import io.tidemark.replication.log.UnsyncedChanges.PendingSnapshot;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.producer.ProducerSnapshots;
import io.tidemark.replication.producer.ProducerStates;
import io.tidemark.replication.producer.TransactionIndexCounts;
import io.tidemark.replication.record.SharedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One flush of a log up to its end when the flush was created. The log's thread creates it ({@link
 * LogFlushing#prepare}), an I/O thread {@link #run}s it, and the log's thread completes it ({@link
 * LogFlushing#completed}). Everything that recovery relies on below the new recovery point is on disk before the point
 * advances: closed segments and their indexes, producer snapshots, the leader epochs, and the directory entries of all
 * these files.
 */
public final class LogFlush {
    private final Disk disk;
    private final Path directory;
    private final List<Path> closedFiles;
    private final Covered changes;
    private final @Nullable String abortedCounts;
    private final @Nullable SharedFile active;
    private final long upTo;
    private final long decidedUpTo;

    /**
     * @param active the active segment; null if it is among the closed files
     * @param abortedCounts the text of the file with the sizes of the transaction indexes; null if it stays
     */
    LogFlush(SegmentFiles files, List<Path> closedFiles, @Nullable SharedFile active, Covered changes,
            @Nullable String abortedCounts, long upTo, ProducerStates producers) {
        this.disk = files.environment().disk();
        this.directory = files.directory();
        this.closedFiles = closedFiles;
        this.changes = changes;
        this.abortedCounts = abortedCounts;
        this.active = active;
        this.upTo = upTo;
        this.decidedUpTo = producers.decidedUpTo(upTo);
    }

    /** The log end offset when the flush was created. */
    public long upTo() {
        return upTo;
    }

    /** The offset below which all transactions had ended when the flush was created. */
    long decidedUpTo() {
        return decidedUpTo;
    }

    Covered changes() {
        return changes;
    }

    @Nullable
    String abortedCounts() {
        return abortedCounts;
    }

    /** Runs the flush, once; blocks. On any thread. */
    public void run() throws IOException {
        try {
            for (Path file : closedFiles) forceIfThere(file);
            writeSnapshots();
            for (var each : replacements().entrySet()) each.getKey().write(each.getValue());
            if (active != null)
                active.file().force();
            if (changes.hasDirectoryChanged())
                disk.syncDirectory(directory);
        } finally {
            release();
        }
    }

    void release() {
        if (active != null)
            active.release();
    }

    /** Encodes one snapshot at a time, and one for each offset: a log may be rolled and closed at the same one. */
    private void writeSnapshots() throws IOException {
        Map<Long, PendingSnapshot> byOffset = new LinkedHashMap<>();
        changes.snapshots().forEach(snapshot -> byOffset.put(snapshot.offset(), snapshot));
        for (PendingSnapshot snapshot : byOffset.values())
            new ProducerSnapshots(disk, directory).write(snapshot.offset(), snapshot.encode());
    }

    /** The small files to replace. */
    private Map<AtomicFile, ByteBuffer> replacements() {
        Map<AtomicFile, ByteBuffer> contents = new LinkedHashMap<>();
        String epochs = changes.epochs();
        if (epochs != null)
            contents.put(LeaderEpochs.file(disk, directory), StandardCharsets.UTF_8.encode(epochs));
        if (abortedCounts != null)
            contents.put(TransactionIndexCounts.file(disk, directory),
                    StandardCharsets.UTF_8.encode(abortedCounts));
        return contents;
    }

    /** Syncs a file unless retention or a truncation has deleted it meanwhile. */
    private void forceIfThere(Path file) throws IOException {
        try (DiskFile open = disk.open(file, Disk.Mode.READ)) {
            open.force();
        } catch (NoSuchFileException deleted) {
            // Nothing is left to sync.
        }
    }
}
