package io.tidemark.replication.log;

import io.tidemark.common.port.Disk;
import io.tidemark.common.task.StopRequest;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.DeletionMarker;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.checkpoint.LogMarker;
import io.tidemark.replication.checkpoint.OffsetFileName;
import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.producer.ProducerSnapshot;
import io.tidemark.replication.producer.ProducerSnapshots;
import io.tidemark.replication.producer.ProducerStates;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.DamagedLogException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a partition's directory: after a clean shutdown by reading the end of the active segment, after a crash by
 * reading everything from the segment with the recovery point on. Owned by one thread; blocks.
 */
public final class LogRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);

    /**
     * The partition's offsets in the checkpoints of the log directory.
     *
     * @param logStartOffset the first offset that readers may see
     * @param recoveryPoint the offset below which everything was flushed
     * @param highWatermark the last checkpointed high watermark
     * @param clean whether the directory was shut down cleanly
     * @param cleanedUpTo the offset below which everything has been compacted
     */
    public record CheckpointedOffsets(long logStartOffset, long recoveryPoint, long highWatermark,
            boolean clean, long cleanedUpTo) {
        public static final CheckpointedOffsets NOTHING = new CheckpointedOffsets(0, 0, 0, false);

        public CheckpointedOffsets(long logStartOffset, long recoveryPoint, long highWatermark,
                boolean clean) {
            this(logStartOffset, recoveryPoint, highWatermark, clean, 0);
        }

        /** Whether nothing here shows that the log's {@linkplain UnsyncedCreation creation} was synced. */
        public boolean mayBeOfNewLog() {
            return !clean && recoveryPoint == 0 && logStartOffset == 0;
        }

        /** Returns these offsets moved into a log from the segment {@code first} to the offset {@code end}. */
        private CheckpointedOffsets within(Segment first, long end) {
            long start = Math.min(Math.max(logStartOffset, first.baseOffset()), end);
            long flushed = Math.min(recoveryPoint, end);
            return new CheckpointedOffsets(start, flushed, Math.clamp(highWatermark, start, end), clean,
                    Math.min(cleanedUpTo, flushed));
        }
    }

    private final SegmentFiles files;
    private final Disk disk;
    private final LogConfig config;
    private final CheckpointedOffsets checkpointedOffsets;
    private final StopRequest stop;
    private final List<Damage> rot = new ArrayList<>(0);
    private long cutBytes;
    private long deletedBelow;
    private boolean hasSnapshots;
    private boolean wasBeingTruncated;
    private boolean isMarkedGapless;
    private boolean isMarkedLost;
    private boolean isMarkedSynced;
    private boolean isEverythingWritten;
    private boolean isStartExact;
    private boolean hasCutWrittenBatches;
    private long newestSnapshot = ProducerSnapshots.NONE;

    public LogRecovery(SegmentFiles files, LogConfig config, CheckpointedOffsets checkpointedOffsets) {
        this(files, config, checkpointedOffsets, new StopRequest());
    }

    /** @param stop aborts the recovery; the effect is that of a crash */
    public LogRecovery(SegmentFiles files, LogConfig config, CheckpointedOffsets checkpointedOffsets,
            StopRequest stop) {
        this.stop = stop;
        this.files = files;
        this.disk = files.environment().disk();
        this.config = config;
        this.checkpointedOffsets = checkpointedOffsets;
    }

    /**
     * Sets that only the process has crashed: all writes are there, except for a part of the last one. So damage before
     * other batches is bit rot, although they had not been flushed.
     */
    public LogRecovery afterProcessCrash() {
        isEverythingWritten = true;
        return this;
    }

    /**
     * Sets that the log has deleted no segment above its checkpointed log start offset and its {@link DeletionMarker}.
     * That is unknown after a crash of Kafka, or of a release without that marker.
     */
    public LogRecovery withExactStart() {
        isStartExact = true;
        return this;
    }

    /** The bit rot that the recovery has found. */
    public List<Damage> bitRot() {
        return rot;
    }

    /** The number of bytes of a torn tail that were truncated. */
    public long truncatedBytes() {
        return cutBytes;
    }

    /** Whether more than an interrupted write was truncated, so that acknowledged records may be gone. */
    public boolean hasCutWrittenBatches() {
        return hasCutWrittenBatches;
    }

    /**
     * Opens the log. If a power failure has left nothing at or above the log start offset, the log begins there again,
     * so that no offset below it is reused.
     */
    public PartitionLog open() throws IOException {
        List<Segment> found = findSegments();
        boolean isNew = found.isEmpty();
        if (isNew)
            found.add(new Segment(files, checkpointedOffsets.logStartOffset(), 0));
        SegmentList segments = new SegmentList(found);
        if (isNew)
            createFiles(segments.active());
        checkFirstSegment(segments);
        LeaderEpochs epochs = readEpochs(segments);
        PartitionLog log = new PartitionLog(files, segments, epochs == null ? new LeaderEpochs() : epochs,
                config);
        LogParts parts = log.parts();
        if (!isMarkedGapless)
            parts.integrity().foundNoMarker();
        long end = checkpointedOffsets.clean() && epochs != null ? openClean(parts)
                : recover(parts, epochs != null);
        finish(parts, end, isNew);
        if (wasBeingTruncated)
            syncTruncation(segments.active());
        if (end < checkpointedOffsets.logStartOffset())
            new LogTruncation(log).truncateFullyAndStartAt(checkpointedOffsets.logStartOffset(), null);
        return log;
    }

    /** Creates an empty log in a directory that was just created. Syncs nothing. */
    public PartitionLog createUnsynced() throws IOException {
        Segment first = new Segment(files, checkpointedOffsets.logStartOffset(), 0);
        LogMarker.GAPLESS.set(disk, files.directory());
        first.openLog(true);
        PartitionLog log = new PartitionLog(files, new SegmentList(List.of(first)), new LeaderEpochs(),
                config);
        finish(log.parts(), first.baseOffset(), true);
        return log;
    }

    /** The offset below which a power failure has taken nothing, by the checkpoints. Known once the log is open. */
    public long durableOffset() {
        return Math.max(checkpointedOffsets.recoveryPoint(),
                isMarkedSynced ? checkpointedOffsets.highWatermark() : 0);
    }

    private void createFiles(Segment first) throws IOException {
        files.producerSnapshots().deleteAll();
        newestSnapshot = ProducerSnapshots.NONE;
        LogMarker.GAPLESS.set(disk, files.directory());
        isMarkedGapless = true;
        if (deletedBelow > first.baseOffset())
            files.deletionMarker().resetTo(first.baseOffset());
        first.openLog(true);
        disk.syncDirectory(files.directory()); // otherwise a later segment could count as the first one
    }

    private void syncTruncation(Segment active) throws IOException {
        active.openLog(true).file().force();
        LogMarker.TRUNCATING.clear(disk, files.directory());
    }

    /**
     * Puts an empty segment in the place of missing first ones, so that they are repaired like any others. Otherwise the
     * log would begin later, and its followers would delete their copies.
     */
    private void keepStart(SegmentList segments) throws IOException {
        long start = Math.max(checkpointedOffsets.logStartOffset(), deletedBelow);
        long found = segments.first().baseOffset();
        if (start >= found)
            return;
        LOG.error(
                "The segments of {} with offsets {} to {} are missing. They are restored if another replica has"
                        + " them; to delete them, use 'tidemark records delete'",
                files.directory(), start, found - 1);
        markLostStart();
        Segment empty = new Segment(files, start, 0);
        empty.openLog(true).file().force();
        disk.syncDirectory(files.directory());
        segments.insert(empty);
    }

    private void markLostStart() throws IOException {
        LogMarker.LOST_START.set(disk, files.directory());
        disk.syncDirectory(files.directory());
    }

    /** A cleaner empties a segment together with its indexes, so entries show that another program has truncated it. */
    private void checkFirstSegment(SegmentList segments) throws IOException {
        Segment first = segments.first();
        if (first.size() > 0 && isMarkedLost)
            LogMarker.LOST_START.clear(disk, files.directory());
        if (first.size() > 0 || isMarkedLost || segments.count() == 1)
            return;
        Path index = files.path(first.baseOffset(), SegmentFiles.TIME_INDEX);
        if (disk.exists(index) && disk.size(index) > 0)
            markLostStart();
    }

    private void finish(LogParts parts, long end, boolean isNew) throws IOException {
        // With another end after a clean shutdown, these may be the files of another log, which were copied here.
        if (isStartExact && (!checkpointedOffsets.clean() || end == checkpointedOffsets.recoveryPoint()))
            keepStart(parts.segments());
        if (newestSnapshot > end)
            files.producerSnapshots().deleteAbove(end);
        CheckpointedOffsets found = checkpointedOffsets.within(parts.segments().first(), end);
        parts.offsets().open(found, end);
        parts.offsets().advanceDurableOffset(Math.min(durableOffset(), end));
        parts.unsynced().opened(isNew || !checkpointedOffsets.clean());
        parts.epochs().truncateFromEnd(end);
        completeEpochs(parts.epochs(), parts.segments(), found.logStartOffset());
        parts.epochs().truncateFromStart(found.logStartOffset());
        parts.flushing().opened(isMarkedSynced);
        parts.producers().opened();
        parts.integrity().recovered(rot);
        parts.appender().restart();
    }

    /**
     * Reads missing epochs at the beginning of the log from its batches. They are missing if the epochs were written
     * after the log start offset had advanced, and the log start offset itself was not.
     */
    private static void completeEpochs(LeaderEpochs epochs, SegmentList segments, long logStartOffset)
            throws IOException {
        if (known(epochs) <= logStartOffset)
            return;
        LeaderEpochs complete = new LeaderEpochs();
        int firstKnown = epochs.size() == 0 ? Integer.MAX_VALUE : epochs.entry(0).leaderEpoch();
        long next = logStartOffset;
        for (int i = Math.max(0, segments.floor(logStartOffset)); i < segments.count(); i++) {
            if (segments.get(i).baseOffset() >= known(epochs))
                break;
            BatchScanner scanner = segments.get(i).headers();
            while (scanner.peek() == Found.BATCH && scanner.batch().baseOffset() < known(epochs)) {
                // A greater one is damaged, and would displace the known epochs.
                if (scanner.batch().leaderEpoch() <= firstKnown)
                    complete.assignIfLater(scanner.batch().leaderEpoch(),
                            Math.min(next, scanner.batch().baseOffset()));
                next = scanner.batch().nextOffset();
                scanner.advance();
            }
        }
        epochs.prepend(complete);
    }

    /** The first offset whose epoch is known. */
    private static long known(LeaderEpochs epochs) {
        return epochs.size() == 0 ? 0 : epochs.entry(0).offset();
    }

    // ---- finding the files

    /**
     * Finds the log's segments. After a crash it syncs the directory first: changes that a killed process has made
     * there may be visible but not on disk.
     */
    private List<Segment> findSegments() throws IOException {
        if (!checkpointedOffsets.clean())
            disk.syncDirectory(files.directory());
        TreeSet<Long> logs = new TreeSet<>();
        List<String> names = disk.names(files.directory());
        if (SegmentSwap.recover(disk, files.directory(), names))
            names = disk.names(files.directory());
        for (String name : names) {
            long base = OffsetFileName.offsetIn(name, SegmentFiles.LOG);
            if (base >= 0)
                logs.add(base);
        }
        if (SegmentDeletion.recover(files, names, logs))
            names = disk.names(files.directory());
        wasBeingTruncated = names.contains(LogMarker.TRUNCATING.fileName);
        isMarkedGapless = names.contains(LogMarker.GAPLESS.fileName);
        isMarkedLost = names.contains(LogMarker.LOST_START.fileName);
        isMarkedSynced = names.contains(LogMarker.SYNCED.fileName);
        deletedBelow = DeletionMarker.offsetIn(names);
        for (String name : names) classify(name, logs);
        List<Segment> segments = new ArrayList<>(logs.size() + 1);
        for (long base : logs) {
            Path path = files.path(base, SegmentFiles.LOG);
            long size = disk.size(path);
            if (size > Integer.MAX_VALUE)
                throw new IOException(path + " has " + size + " bytes, more than 2^31 - 1");
            segments.add(new Segment(files, base, (int) size));
        }
        return segments;
    }

    /** Finds snapshots; deletes what a crash has left of deletions, and indexes without a segment. */
    private void classify(String name, Set<Long> logs) throws IOException {
        long snapshot = OffsetFileName.offsetIn(name, ProducerSnapshots.SUFFIX);
        if (snapshot >= 0) {
            hasSnapshots = true;
            newestSnapshot = Math.max(newestSnapshot, snapshot);
        }
        if (SegmentFiles.isLeftover(name, logs))
            disk.delete(files.directory().resolve(name));
    }

    /** Reads the epochs from their file; returns null if the log has records, but the file is missing or corrupt. */
    private @Nullable LeaderEpochs readEpochs(SegmentList segments) throws IOException {
        boolean isEmpty = segments.count() == 1 && segments.active().size() == 0;
        try {
            boolean exists = disk.exists(LeaderEpochs.file(disk, files.directory()).path());
            return exists || isEmpty ? LeaderEpochs.read(disk, files.directory()) : null;
        } catch (CorruptStateFileException e) {
            LOG.warn("Rebuilding the leader epochs from the log: {}", e.getMessage());
            return null;
        }
    }

    // ---- after a clean shutdown

    private long openClean(LogParts parts) throws IOException {
        Segment active = parts.segments().active();
        long end = active.baseOffset();
        if (active.size() > 0) {
            try {
                end = active.readTail();
            } catch (DamagedLogException e) {
                return recoverFrom(parts, parts.segments().count() - 1, checkpointedOffsets.recoveryPoint());
            }
        }
        if (checkpointedOffsets.recoveryPoint() > 0 && end != checkpointedOffsets.recoveryPoint()) {
            LOG.error("{} ends at offset {}, but was closed at {}; recovering it",
                    active.path(), end, checkpointedOffsets.recoveryPoint());
            return recoverFrom(parts, parts.segments().count() - 1, checkpointedOffsets.recoveryPoint());
        }
        if (newestSnapshot == end)
            parts.producers().load(end, null);
        else if (end > parts.segments().first().baseOffset() || hasSnapshots)
            parts.producers().restore(end);
        return end;
    }

    // ---- after a crash

    /**
     * Recovers from the segment on that ends at the recovery point: if it was closed later, its indexes may be torn.
     */
    private long recover(LogParts parts, boolean epochsAreKnown) throws IOException {
        if (!epochsAreKnown && checkpointedOffsets.cleanedUpTo() > 0)
            parts.integrity().copyGap(); // the rebuilt epochs are as inexact as those of a copy
        int from = epochsAreKnown
                ? Math.max(0, parts.segments().floor(checkpointedOffsets.recoveryPoint() - 1))
                : 0;
        // Compacted segments had been flushed, and may have gaps that are no losses.
        return recoverFrom(parts, from,
                Math.max(checkpointedOffsets.recoveryPoint(), checkpointedOffsets.cleanedUpTo()));
    }

    private long recoverFrom(LogParts parts, int from, long flushed) throws IOException {
        long flushedUpTo = Math.max(Math.max(flushed, durableOffset()),
                isEverythingWritten ? parts.segments().active().baseOffset() : 0);
        return recoverFrom(parts, from, flushed, flushedUpTo);
    }

    /**
     * @param epochsUpTo the offset up to which the leader epochs in their file are right
     * @param flushedUpTo the offset below which a crash cannot have torn anything
     */
    private long recoverFrom(LogParts parts, int from, long epochsUpTo, long flushedUpTo) throws IOException {
        long start = parts.segments().get(from).baseOffset();
        LeaderEpochs flushed = parts.epochs().copy();
        flushed.truncateFromEnd(epochsUpTo);
        parts.epochs().truncateFromEnd(start);
        parts.producers().restore(start);
        long end = recoverSegments(parts, from, flushedUpTo);
        parts.epochs().prepend(flushed); // compaction may have taken the batches that an epoch began with
        return end;
    }

    /** Recovers the segments from an index on, and returns the end offset. */
    private long recoverSegments(LogParts parts, int from, long flushedUpTo) throws IOException {
        SegmentList segments = parts.segments();
        long end = segments.get(from).baseOffset();
        // A broker recovers its logs before it knows their settings, so the gaps themselves are evidence too.
        boolean isCompacted = config.compaction().isOn() || checkpointedOffsets.cleanedUpTo() > 0;
        for (int i = from; i < segments.count(); i++) {
            Segment segment = segments.get(i);
            if (segment.baseOffset() > end && end >= flushedUpTo) {
                dropFrom(segments, i, end);
                break;
            }
            SegmentRecovery recovery = new SegmentRecovery(segment, parts, config, flushedUpTo,
                    isEverythingWritten,
                    isCompacted, stop);
            recovery.run();
            isCompacted = recovery.isCompacted();
            end = recovery.nextOffset();
            rot.addAll(recovery.bitRot());
            cutBytes += recovery.truncatedBytes();
            hasCutWrittenBatches |= recovery.hasCutWrittenBatches();
            if (recovery.truncatedBytes() > 0 && end >= flushedUpTo)
                dropFrom(segments, i + 1, end);
            if (i < segments.count() - 1)
                close(parts, segments.get(i), segments.get(i + 1).baseOffset());
        }
        return end;
    }

    /**
     * Deletes the segments after a torn one: they were written after the lost bytes, and are no longer part of the log.
     */
    private void dropFrom(SegmentList segments, int index, long end) throws IOException {
        List<Segment> lost = segments.removeFrom(index);
        if (lost.isEmpty())
            return;
        for (Segment segment : lost) {
            LOG.warn("Deleting {}: the log ends before it, at {}", segment.path(), end);
            cutBytes += segment.size();
            segment.release();
        }
        SegmentDeletion deletion = new SegmentDeletion(files, lost);
        deletion.mark();
        deletion.remove();
        // Otherwise a power failure may restore a snapshot, which would be wrong for the records that are appended
        // next.
        disk.syncDirectory(files.directory());
    }

    /** Completes the rolling of a segment, which a crash may have interrupted; the snapshot may have been lost. */
    private void close(LogParts parts, Segment closed, long nextBaseOffset) throws IOException {
        closed.seal();
        ProducerStates producers = parts.producers().states();
        if (producers.producerIdCount() == 0)
            return;
        AtomicFile snapshot = files.producerSnapshots().file(nextBaseOffset);
        if (nextBaseOffset <= checkpointedOffsets.recoveryPoint()) {
            snapshot.write(ProducerSnapshot.encode(producers));
        } else {
            // The next flush syncs it with its segment. Until then, each recovery writes it again.
            snapshot.writeUnsynced(ProducerSnapshot.encode(producers));
            parts.unsynced().directoryChanged();
        }
    }
}
