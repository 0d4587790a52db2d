package io.tidemark.replication.log;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.checkpoint.LogMarker;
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
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One flush of a log up to its end when the flush was created. The log's thread creates it ({@link
 * LogFlushing#prepare}), an I/O thread {@link #run}s it, and the log's thread completes it ({@link
 * LogFlushing#completed}). Everything that recovery relies on below the new recovery point is on disk before the point
 * advances: closed segments and their indexes, producer snapshots, the leader epochs, the directory entries of all
 * these files, and the log's {@linkplain UnsyncedCreation creation}.
 */
public final class LogFlush {
    /** What a flush does to the marker {@link LogMarker#SYNCED} once the records are on disk. */
    enum Marking {
        KEEP, SET, SET_UNSYNCED, CLEAR
    }

    /** From this many closed segments on, one sync of the file system replaces the four that each takes. */
    static final int MIN_SEGMENTS_FOR_BULK_SYNC = 16;

    private final Disk disk;
    private final Path directory;
    private final FlushStage<Path> fileSyncs;

    /** In this order, a snapshot gets its name only after it and the records that it covers are on disk. */
    private final List<FlushStage<?>> stages;

    private final Covered changes;
    private final @Nullable String abortedCounts;
    private final @Nullable SharedFile active;
    private final Marking marking;
    private final long segments;
    private final long upTo;
    private final long decidedUpTo;

    /**
     * @param active the active segment; null if it is among the closed files
     * @param abortedCounts the text of the file with the sizes of the transaction indexes; null if it stays
     * @param allowsBulkSync whether it may sync the file system instead of each file
     */
    LogFlush(SegmentFiles files, List<Path> closedFiles, @Nullable SharedFile active, Covered changes,
            @Nullable String abortedCounts, long upTo, ProducerStates producers, boolean allowsBulkSync,
            Marking marking) {
        this.disk = files.environment().disk();
        this.directory = files.directory();
        List<PendingSnapshot> snapshots = oneForEachOffset(changes.snapshots());
        List<Path> unsynced = new ArrayList<>(closedFiles);
        snapshots.forEach(each -> unsynced.add(fileOf(each).temporary()));
        this.segments = closedFiles.stream().filter(each -> each.toString().endsWith(SegmentFiles.LOG))
                .count();
        boolean isBulk = allowsBulkSync && segments >= MIN_SEGMENTS_FOR_BULK_SYNC;
        this.fileSyncs = new FlushStage<>(unsynced, each -> forceIfThere(disk, each));
        this.stages = List.of(new FlushStage<>(snapshots, each -> fileOf(each).writeTemporary(each.encode())),
                new FlushStage<>(isBulk ? List.of(directory) : List.of(), this::syncFileSystem), fileSyncs,
                new FlushStage<>(snapshots, each -> fileOf(each).takeName()));
        this.changes = changes;
        this.abortedCounts = abortedCounts;
        this.active = active;
        this.marking = marking;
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

    Marking marking() {
        return marking;
    }

    @Nullable
    String abortedCounts() {
        return abortedCounts;
    }

    /** Runs the flush, once; blocks. On any thread. */
    public void run() throws IOException {
        try {
            for (FlushStage<?> stage : stages) stage.run(TimeSlice.ENDLESS);
            changes.creation().sync();
            for (var each : replacements().entrySet()) each.getKey().write(each.getValue());
            if (active != null)
                active.file().force();
            if (changes.hasDirectoryChanged() || rolls() > 0)
                disk.syncDirectory(directory);
            mark();
        } finally {
            release();
        }
    }

    private void mark() throws IOException {
        if (marking == Marking.KEEP)
            return;
        if (marking == Marking.CLEAR)
            LogMarker.SYNCED.clear(disk, directory);
        else
            LogMarker.SYNCED.set(disk, directory);
        if (marking != Marking.SET_UNSYNCED)
            disk.syncDirectory(directory);
    }

    /**
     * As {@link #run}, but a flush of several closed segments stops after a slice. Its {@link #currentStage}s and then
     * {@link #run} do the rest.
     *
     * @return whether the flush is complete
     */
    boolean runFirstSlice(BooleanSupplier isSliceOver) throws IOException {
        if (segments > 1) {
            try {
                for (FlushStage<?> stage = currentStage(); stage != null; stage = currentStage()) {
                    stage.run(isSliceOver);
                    if (isSliceOver.getAsBoolean())
                        return false;
                }
            } catch (IOException e) {
                release();
                throw e;
            }
        }
        run();
        return true;
    }

    /** The first incomplete stage, or null. */
    @Nullable
    FlushStage<?> currentStage() {
        return stages.stream().filter(stage -> !stage.isComplete()).findFirst().orElse(null);
    }

    /** The completed part of the stages, from 0 to 1. */
    double progress() {
        return (double) stages.stream().mapToInt(FlushStage::completedSteps).sum()
                / stages.stream().mapToInt(FlushStage::steps).sum();
    }

    /** The number of rolls that it covers; each has left a snapshot. */
    int rolls() {
        return changes.snapshots().size();
    }

    void release() {
        if (active != null)
            active.release();
    }

    /** A log may be rolled and closed at the same offset. */
    private static List<PendingSnapshot> oneForEachOffset(List<PendingSnapshot> pending) {
        Map<Long, PendingSnapshot> byOffset = new LinkedHashMap<>();
        pending.forEach(snapshot -> byOffset.put(snapshot.offset(), snapshot));
        return List.copyOf(byOffset.values());
    }

    private AtomicFile fileOf(PendingSnapshot snapshot) {
        return new ProducerSnapshots(disk, directory).file(snapshot.offset());
    }

    private void syncFileSystem(Path path) throws IOException {
        if (disk.syncFileSystem(path))
            fileSyncs.skip();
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

    /** Syncs a file unless it is missing, as when retention or a truncation has deleted it meanwhile. */
    static void forceIfThere(Disk disk, Path file) throws IOException {
        try (DiskFile open = disk.open(file, Disk.Mode.READ)) {
            open.force();
        } catch (NoSuchFileException deleted) {
            // Nothing is left to sync.
        }
    }
}
