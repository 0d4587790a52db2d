package io.tidemark.replication.log;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.DeletionMarker;
import io.tidemark.replication.checkpoint.OffsetFileName;
import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.producer.ProducerSnapshots;
import io.tidemark.replication.producer.TransactionIndex;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Deletes the files of removed segments in two steps: {@link #mark} renames them, so that a restart does not load them;
 * {@link #remove} deletes them later, when no reader uses them any more. Both block, and may run on any thread, one
 * after the other.
 */
public final class SegmentDeletion {
    /** The files that are renamed after the segment's log, since a crash in between may bring the segment back. */
    private static final List<String> OTHER_SUFFIXES = List.of(SegmentFiles.OFFSET_INDEX,
            SegmentFiles.TIME_INDEX,
            TransactionIndex.SUFFIX, ProducerSnapshots.SUFFIX);

    private final Disk disk;
    private final SegmentFiles files;
    private final List<Long> baseOffsets;
    private final long deletedBelow;
    private final Queue<Path> marked = new ArrayDeque<>(0);
    private final AtomicBoolean started = new AtomicBoolean();
    private volatile boolean done;
    private int markedSegments;

    /** Prepares the deletion of a log's last segments, or of all. */
    SegmentDeletion(SegmentFiles files, List<Segment> segments) {
        this(files, segments, 0);
    }

    /** @param deletedBelow for a log's first segments, the base offset of the first one that stays */
    SegmentDeletion(SegmentFiles files, List<Segment> segments, long deletedBelow) {
        this.deletedBelow = deletedBelow;
        this.disk = files.environment().disk();
        this.files = files;
        this.baseOffsets = new ArrayList<>(segments.stream().map(Segment::baseOffset).toList());
    }

    /**
     * Takes over the segments of the preceding deletion, so that both share their syncs. No thread may be working on
     * either of them.
     *
     * @return false if that one has been started or cancelled, or belongs to another log
     */
    public boolean tryAbsorb(SegmentDeletion preceding) {
        if (!files.equals(preceding.files) || preceding.started.get())
            return false;
        preceding.abandon();
        baseOffsets.addAll(0, preceding.baseOffsets);
        return true;
    }

    /** Whether there is nothing to delete. */
    public boolean isEmpty() {
        return baseOffsets.isEmpty();
    }

    /**
     * Renames the files, and syncs the renames. Does nothing the second time, or if the log was truncated, emptied or
     * retired meanwhile, since other files may have the names then.
     */
    public void mark() throws IOException {
        if (start())
            markRemaining(TimeSlice.ENDLESS);
    }

    /** As {@link #mark}, for one {@link TimeSlice}. The caller repeats it until it returns true. */
    public boolean markSlice(BooleanSupplier isSliceOver) throws IOException {
        return (markedSegments == 0 && !start()) || markRemaining(isSliceOver);
    }

    private boolean start() throws IOException {
        if (!started.compareAndSet(false, true))
            return false;
        if (deletedBelow > 0 && !isEmpty())
            files.deletionMarker().advanceTo(deletedBelow);
        return true;
    }

    private boolean markRemaining(BooleanSupplier isSliceOver) throws IOException {
        while (markedSegments < baseOffsets.size()) {
            markBatch(isSliceOver);
            if (isSliceOver.getAsBoolean())
                break;
        }
        done = markedSegments == baseOffsets.size();
        return done;
    }

    /**
     * A log's first segments share a sync, since {@link #recover} closes a gap among them. Any other segment is synced
     * before the next one.
     */
    private void markBatch(BooleanSupplier isSliceOver) throws IOException {
        int first = markedSegments;
        do {
            Path log = files.path(baseOffsets.get(markedSegments++), SegmentFiles.LOG);
            if (!tryRename(log)) {
                // This leaves no name by which a recovery could find a gap.
                disk.syncDirectory(files.directory());
                disk.delete(log);
            }
        } while (deletedBelow > 0 && markedSegments < baseOffsets.size() && !isSliceOver.getAsBoolean());
        disk.syncDirectory(files.directory());
        for (long baseOffset : baseOffsets.subList(first, markedSegments)) {
            for (String suffix : OTHER_SUFFIXES) {
                Path path = files.path(baseOffset, suffix);
                if (!tryRename(path))
                    disk.delete(path);
            }
        }
    }

    /**
     * Completes a batch of which a crash has kept only some renames: deletes the files before the last renamed segment.
     * That segment must be below a {@link DeletionMarker} at which a segment begins; other markers may be outdated.
     *
     * @param names the files in the log's directory
     * @param logs the base offsets of its segments; the deleted ones are removed
     * @return whether a file was deleted
     */
    static boolean recover(SegmentFiles files, List<String> names, NavigableSet<Long> logs)
            throws IOException {
        long marker = names.stream().mapToLong(DeletionMarker::offsetIn).filter(logs::contains).max()
                .orElse(0);
        long lastRenamed = names.stream()
                .mapToLong(name -> OffsetFileName.offsetIn(name, SegmentFiles.LOG + SegmentFiles.DELETED))
                .filter(offset -> offset < marker).max().orElse(OffsetFileName.NONE);
        if (lastRenamed == OffsetFileName.NONE)
            return false;
        logs.headSet(lastRenamed).clear();
        List<String> remains = names.stream().filter(name -> isSegmentFileBelow(name, logs.first())).toList();
        if (remains.isEmpty())
            return false;
        Disk disk = files.environment().disk();
        disk.syncDirectory(files.directory()); // a clean stop does not wait for the sync of the renames
        for (String name : remains) disk.delete(files.directory().resolve(name));
        disk.syncDirectory(files.directory());
        return true;
    }

    private static boolean isSegmentFileBelow(String name, long offset) {
        return Stream.concat(Stream.of(SegmentFiles.LOG), OTHER_SUFFIXES.stream())
                .mapToLong(suffix -> OffsetFileName.offsetIn(name, suffix))
                .anyMatch(base -> base != OffsetFileName.NONE && base < offset);
    }

    /** Whether the names are free, or will never be touched. */
    boolean isDone() {
        return done;
    }

    /** Cancels the deletion; the files are deleted with the directory. */
    void abandon() {
        if (started.compareAndSet(false, true))
            done = true;
    }

    /** Returns false if the directory cannot grow for the new name. Readers of a file that is then deleted go on. */
    private boolean tryRename(Path path) throws IOException {
        if (!disk.exists(path))
            return true;
        Path renamed = path.resolveSibling(path.getFileName() + SegmentFiles.DELETED);
        try {
            disk.rename(path, renamed);
            marked.add(renamed);
            return true;
        } catch (IOException e) {
            if (!Disk.lackedSpace(e))
                throw e;
            return false;
        }
    }

    /** Deletes the renamed files. */
    public void remove() throws IOException {
        removeSlice(TimeSlice.ENDLESS);
    }

    /** As {@link #remove}, for one {@link TimeSlice}. The caller repeats it until it returns true. */
    public boolean removeSlice(BooleanSupplier isSliceOver) throws IOException {
        while (!marked.isEmpty()) {
            disk.delete(marked.remove());
            if (isSliceOver.getAsBoolean())
                break;
        }
        return marked.isEmpty();
    }
}
