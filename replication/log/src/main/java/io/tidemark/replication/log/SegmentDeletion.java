package io.tidemark.replication.log;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.producer.ProducerSnapshots;
import io.tidemark.replication.producer.TransactionIndex;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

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
        this.baseOffsets = segments.stream().map(Segment::baseOffset).toList();
    }

    /** Whether there is nothing to delete. */
    public boolean isEmpty() {
        return baseOffsets.isEmpty();
    }

    /**
     * Renames the files, one segment after the other, and syncs each rename before the next, so that the log never has
     * a gap. Does nothing the second time, or if the log was truncated, emptied or retired meanwhile, since other files
     * may have the names then.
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
            long baseOffset = baseOffsets.get(markedSegments++);
            mark(files.path(baseOffset, SegmentFiles.LOG));
            disk.syncDirectory(files.directory());
            for (String suffix : OTHER_SUFFIXES) mark(files.path(baseOffset, suffix));
            if (isSliceOver.getAsBoolean())
                break;
        }
        done = markedSegments == baseOffsets.size();
        return done;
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

    private void mark(Path path) throws IOException {
        if (!disk.exists(path))
            return;
        Path renamed = path.resolveSibling(path.getFileName() + SegmentFiles.DELETED);
        try {
            disk.rename(path, renamed);
            marked.add(renamed);
        } catch (IOException e) {
            if (!Disk.lackedSpace(e))
                throw e;
            // The directory cannot grow for the new name. Readers that have the file open go on.
            disk.delete(path);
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
