package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.DurableDirectory;
import io.tidemark.replication.checkpoint.OffsetFileName;
import io.tidemark.replication.log.LogClosing;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogRecovery;
import io.tidemark.replication.log.LogRecovery.CheckpointedOffsets;
import io.tidemark.replication.log.LogRestoration;
import io.tidemark.replication.log.LogTruncation;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.SegmentDeletion;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.record.Damage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A log that belongs to no {@link LogStore}, with a lock and a checkpoint of its own beside its segments. The metadata
 * log is one; every record in it counts as a vote, so it is stricter than a partition's log: everything found at the
 * opening is flushed before it is used, and damage among flushed records makes the opening fail instead of shortening
 * the log.
 *
 * <p>Owned by one thread, or by several under one lock, like its {@link #log}; but {@link #checkpoint} needs no lock,
 * as long as one thread at a time writes. All methods block.
 */
public final class StandaloneLog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StandaloneLog.class);

    private static final String REMEDY = "; a voter with this directory must be removed from the quorum, and may "
            + "be added again with an empty one.";

    private final Disk disk;
    private final Path directory;
    private final PartitionLog log;
    private final Disk.Lock lock;
    private StandaloneCheckpoint checkpoint;

    private StandaloneLog(Disk disk, Path directory, PartitionLog log, Disk.Lock lock,
            StandaloneCheckpoint checkpoint) {
        this.disk = disk;
        this.directory = directory;
        this.log = log;
        this.lock = lock;
        this.checkpoint = checkpoint;
    }

    /**
     * Opens the log of a directory, or creates an empty one.
     *
     * @param firstOffset the log start offset of a new log
     * @throws LogDirectoryRefusedException if another process has it open, or flushed records are damaged or missing
     */
    public static StandaloneLog open(Path directory, LogEnvironment environment, LogConfig config,
            long firstOffset) throws IOException, LogDirectoryRefusedException {
        Disk disk = environment.disk();
        DurableDirectory.create(disk, directory);
        Disk.Lock lock = disk.tryLock(directory.resolve(LogDirectory.LOCK_FILE));
        if (lock == null)
            throw new LogDirectoryRefusedException(
                    "The log in " + directory + " is in use by another process.");
        try {
            return open(directory, environment, config, readCheckpoint(disk, directory, firstOffset), lock);
        } catch (CorruptStateFileException e) {
            lock.close();
            throw new LogDirectoryRefusedException(e.getMessage() + REMEDY);
        } catch (IOException | LogDirectoryRefusedException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /**
     * Reads the checkpoint. It is written before the first segment, so segments without one are an operator's error.
     */
    private static StandaloneCheckpoint readCheckpoint(Disk disk, Path directory, long firstOffset)
            throws IOException, CorruptStateFileException {
        StandaloneCheckpoint found = StandaloneCheckpoint.read(disk, directory);
        if (found != null)
            return found;
        for (Disk.Entry entry : disk.list(directory)) {
            if (OffsetFileName.offsetIn(entry.name(), SegmentFiles.LOG) >= 0)
                throw new CorruptStateFileException(directory.resolve(StandaloneCheckpoint.FILE_NAME),
                        "it is missing, but there is " + entry.name());
        }
        StandaloneCheckpoint first = new StandaloneCheckpoint(firstOffset, firstOffset, false);
        first.write(disk, directory);
        return first;
    }

    private static StandaloneLog open(Path directory, LogEnvironment environment, LogConfig config,
            StandaloneCheckpoint checkpoint, Disk.Lock lock)
            throws IOException, LogDirectoryRefusedException {
        SegmentFiles files = new SegmentFiles(directory, environment,
                (where, cause) -> LOG.error("The log in {} is offline until the next start: {}", where,
                        cause.toString()));
        CheckpointedOffsets checkpointedOffsets = checkpoint.restarting() ? CheckpointedOffsets.NOTHING
                : new CheckpointedOffsets(checkpoint.logStartOffset(), checkpoint.recoveryPoint(), 0, false);
        LogRecovery recovery = new LogRecovery(files, config, checkpointedOffsets);
        if (BrokerEpochMarker.read(environment.disk(), directory) != CleanShutdownMarker.NO_EPOCH)
            recovery.afterProcessCrash();
        PartitionLog log = recovery.open();
        try {
            if (!checkpoint.restarting())
                requireAllFlushed(directory, recovery.bitRot(), log, checkpoint);
            StandaloneLog opened = new StandaloneLog(environment.disk(), directory, log, lock, checkpoint);
            if (checkpoint.restarting())
                opened.restartAt(checkpoint.logStartOffset());
            opened.flush();
            BrokerEpochMarker.write(environment.disk(), directory, 0); // the epoch does not matter here
            return opened;
        } catch (IOException | LogDirectoryRefusedException | RuntimeException e) {
            log.retire();
            throw e;
        }
    }

    private static void requireAllFlushed(Path directory, List<Damage> rot, PartitionLog log,
            StandaloneCheckpoint checkpoint) throws LogDirectoryRefusedException {
        if (!rot.isEmpty())
            throw new LogDirectoryRefusedException("Bit rot: " + rot.getFirst() + REMEDY);
        if (log.logEndOffset() < checkpoint.recoveryPoint())
            throw new LogDirectoryRefusedException(
                    "The log in " + directory + " ends at offset " + log.logEndOffset()
                            + ", but was flushed up to " + checkpoint.recoveryPoint() + REMEDY);
        long begins = new LogRestoration(log).firstBaseOffset();
        if (begins > checkpoint.logStartOffset())
            throw new LogDirectoryRefusedException("The log in " + directory + " begins at offset " + begins
                    + " instead of " + checkpoint.logStartOffset() + REMEDY);
    }

    /** The log itself, for appends, reads and flushes. */
    public PartitionLog log() {
        return log;
    }

    /** The log start offset on disk; the log may still have records below it. */
    public long logStartOffset() {
        return checkpoint.logStartOffset();
    }

    /** Writes the staged batches, and syncs everything written to disk. */
    private void flush() throws IOException {
        log.flush();
        checkpoint();
    }

    /** Whether a segment was closed and flushed since the last checkpoint, so that recovery would take long. */
    public boolean isCheckpointDue() {
        return !log.isInActiveSegment(checkpoint.recoveryPoint())
                && log.recoveryPoint() > checkpoint.recoveryPoint();
    }

    /** Records the current recovery point. */
    public void checkpoint() throws IOException {
        write(new StandaloneCheckpoint(checkpoint.logStartOffset(), log.recoveryPoint(), false));
    }

    private void write(StandaloneCheckpoint next) throws IOException {
        if (next.equals(checkpoint))
            return;
        next.write(disk, directory);
        checkpoint = next;
    }

    /**
     * Deletes the records below {@code offset}, durably. They can be read until {@link #removeBelowStart}.
     *
     * @param offset the new log start offset, not above the log end offset
     */
    public void advanceLogStartOffset(long offset) throws IOException {
        if (offset > log.logEndOffset())
            throw new IllegalArgumentException(
                    "log start " + offset + " above log end " + log.logEndOffset());
        if (offset <= checkpoint.logStartOffset())
            return;
        write(new StandaloneCheckpoint(offset, log.recoveryPoint(), false));
    }

    /** Removes the segments that are wholly below the log start offset; the caller runs the returned deletion. */
    public SegmentDeletion removeBelowStart() {
        log.advanceHighWatermark(checkpoint.logStartOffset());
        return log.advanceLogStartOffset(checkpoint.logStartOffset());
    }

    /**
     * Truncates the log to {@code offset}; truncated records never come back.
     *
     * @param offset the new end, not below the log start offset
     */
    public void truncateTo(long offset) throws IOException {
        if (offset < checkpoint.logStartOffset())
            throw new IllegalArgumentException(
                    "log end " + offset + " below log start " + checkpoint.logStartOffset());
        if (offset < checkpoint.recoveryPoint())
            write(new StandaloneCheckpoint(checkpoint.logStartOffset(), offset, false));
        new LogTruncation(log).truncateTo(offset);
    }

    /**
     * Removes all records; the log then begins at {@code offset}. After a crash in between the next start completes
     * this.
     */
    public void restartAt(long offset) throws IOException {
        write(new StandaloneCheckpoint(offset, 0, true));
        new LogTruncation(log).truncateFullyAndStartAt(offset, null);
        write(new StandaloneCheckpoint(offset, offset, false));
    }

    /** Syncs and closes the log, unless its disk has failed. */
    @Override
    public void close() throws IOException {
        try {
            if (log.isOffline()) {
                BrokerEpochMarker.delete(disk, directory); // the disk may have lost writes
            } else {
                new LogClosing(log).closeCleanly();
                checkpoint();
            }
        } finally {
            log.retire();
            lock.close();
        }
    }
}
