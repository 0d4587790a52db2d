package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.log.LogRelocation;
import io.tidemark.replication.log.LogTruncation;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.SegmentDeletion;
import io.tidemark.replication.producer.ProducerSnapshot;
import io.tidemark.replication.producer.ProducerTable;
import io.tidemark.replication.record.AppendOutcome.Refused;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a partition's log to another log directory of the node (KIP-113). Copies the log's batches as a follower would,
 * and replaces the log when the copy is complete. docs/internals/log.md describes the order of the steps, and the state
 * that a crash between them leaves.
 *
 * <p>Used by one thread at a time; all methods block and run on an I/O thread unless they say otherwise. Only
 * {@link #logEndOffset} and {@link #target} are thread-safe.
 */
public final class LogMove {
    private static final Logger LOG = LoggerFactory.getLogger(LogMove.class);

    private final LogStore store;
    private final LogStore.Setup setup;
    private final Disk disk;
    private final TopicPartition partition;
    private final LogDirectory target;
    private final PartitionLog copy;
    private @Nullable LogRemoval replaced;

    LogMove(LogStore store, LogStore.Setup setup, TopicPartition partition, LogDirectory target,
            PartitionLog copy) {
        this.store = store;
        this.setup = setup;
        this.disk = setup.disk();
        this.partition = partition;
        this.target = target;
        this.copy = copy;
    }

    /** The log directory that the replica moves to. On any thread. */
    public LogDirectory target() {
        return target;
    }

    /** The offset after the last copied record. On any thread. */
    public long logEndOffset() {
        return copy.logEndOffset();
    }

    /** The size of the copy. */
    public long sizeInBytes() {
        return copy.sizeInBytes();
    }

    /** The free space on the target's disk in bytes. */
    public long usableBytes() throws IOException {
        try {
            return disk.usableBytes(target.path());
        } catch (IOException e) {
            target.fail(e);
            throw e;
        }
    }

    // ---- copying

    /**
     * Appends the next batches of the log; ignores a partial one at the end. The very first batch may begin before the
     * log start offset, which is then inside it.
     *
     * @throws IOException if the disk fails, or the batches are damaged
     */
    public void append(ByteBuffer batches) throws IOException {
        long base = new RecordBatch().wrap(batches, batches.position()).baseOffset();
        boolean isEmpty = copy.logStartOffset() == copy.logEndOffset();
        if (isEmpty && base < copy.logEndOffset())
            restartAt(base, null);
        if (copy.appendAsFollower(batches) instanceof Refused(var error, String sentence))
            throw new LogMoveAbortedException(error + ": " + sentence);
        copy.write();
    }

    /** Thrown when a move cannot be completed for a reason other than an I/O error. */
    public static final class LogMoveAbortedException extends IOException {
        private static final long serialVersionUID = 1L;

        public LogMoveAbortedException(String message) {
            super(message);
        }
    }

    /** Syncs the copy to disk. */
    public void flush() {
        copy.flush();
    }

    /** Whether a segment was closed since the last flush. */
    public boolean isFlushDue() {
        return copy.flushing().hasClosedUnflushed();
    }

    /** Removes records that the log no longer has. */
    public void truncateTo(long offset) {
        LogTruncation truncation = new LogTruncation(copy);
        truncation.prepareTruncation(offset);
        truncation.truncateTo(offset);
    }

    /**
     * Returns the work that empties the copy, which then continues at the log's start with the producers that have no
     * batch from there on: these may be in remote storage, and be sent again. On the log's shard.
     */
    public Runnable restart(PartitionLog log) {
        long offset = log.logStartOffset();
        ProducerTable states = log.copyOfProducers();
        return () -> {
            ByteBuffer producers = ProducerSnapshot.encodeBefore(states, offset);
            restartAt(offset, ProducerSnapshot.isEmpty(producers) ? null : producers);
        };
    }

    private void restartAt(long offset, @Nullable ByteBuffer producers) {
        LogTruncation truncation = new LogTruncation(copy);
        truncation.prepareFullTruncation(offset);
        truncation.truncateFullyAndStartAt(offset, producers);
    }

    /** Sets the log's high watermark, and deletes the segments that are below its log start offset. */
    public void updateOffsets(long logStartOffset, long highWatermark) throws IOException {
        copy.advanceHighWatermark(highWatermark);
        if (logStartOffset <= copy.logStartOffset() || logStartOffset > copy.highWatermark())
            return;
        SegmentDeletion deletion = copy.advanceLogStartOffset(logStartOffset);
        deletion.mark();
        deletion.remove();
    }

    // ---- replacing the log

    /**
     * Copies the log's leader epochs, since an epoch may have no records. On the log's shard.
     *
     * @throws LogMoveAbortedException if the copy and the log do not end at the same offset and epoch
     */
    public void verifyComplete(PartitionLog log) throws LogMoveAbortedException {
        if (copy.logEndOffset() != log.logEndOffset()
                || copy.epochOfLastRecord() != log.epochOfLastRecord())
            throw new LogMoveAbortedException("the copy ends at offset " + copy.logEndOffset() + " of epoch "
                    + copy.epochOfLastRecord() + ", the log at " + log.logEndOffset() + " of epoch "
                    + log.epochOfLastRecord());
        new LogRelocation(copy).copyEpochs(log);
    }

    /**
     * Renames the copy to the log's name, and marks the log for deletion. When this returns, the copy is the replica,
     * even if the log's directory has failed meanwhile; when it throws, the log still is.
     *
     * @param log the log, which is on hold ({@link PartitionLog#hold}) and has no records that the copy lacks
     * @param from the log's directory
     */
    public void replaceLog(PartitionLog log, LogDirectory from) throws IOException {
        Path place = target.pathOf(partition);
        long number = Math.max(LogMoveMarker.read(disk, log.directory()) + 1, setup.clock().wallMs());
        prepare(number);
        try {
            disk.rename(copy.directory(), place);
            disk.syncDirectory(target.path());
        } catch (IOException e) {
            target.fail(e);
            target.unregister(partition);
            supersedeCopy(log, number + 1);
            throw e;
        }
        new LogRelocation(copy).renamed(place);
        store.moved(partition, copy, target);
        try {
            from.removeLog(partition);
            replaced = LogRemoval.mark(disk, log.directory(), partition, setup.randomness());
        } catch (IOException e) {
            from.fail(e);
        }
    }

    /** Syncs everything that the next start reads before the copy gets the name by which the start finds it. */
    private void prepare(long number) throws IOException {
        try {
            flush();
            copy.closeFiles();
            new LogMoveMarker(number).write(disk, copy.directory());
        } catch (IOException e) {
            target.fail(e);
            throw e;
        }
        target.register(partition, copy);
        try {
            target.checkpoint();
        } catch (IOException e) {
            target.unregister(partition);
            throw e;
        }
    }

    /**
     * Marks the log as the newer one: it is unknown whether the rename has succeeded, and if so the next start must not
     * use the copy.
     */
    private static void supersedeCopy(PartitionLog log, long number) {
        try {
            new LogMoveMarker(number).write(log.owner().disk(), log.directory());
        } catch (IOException e) {
            throw log.flushFailed(e);
        }
    }

    /**
     * Returns the copy as the replica's log, with the owner and configuration of the old log, which is retired. On its
     * shard.
     */
    public PartitionLog completeReplacement(PartitionLog log) {
        new LogRelocation(copy).replace(log);
        store.moves().ended(this);
        return copy;
    }

    /** Deletes the replaced log, and the marker that distinguishes the two. May run at any later time. */
    public void cleanUp() {
        LogRemoval removal = replaced;
        if (removal == null)
            return;
        try {
            if (store.areAllDirectoriesOnline())
                LogMoveMarker.delete(disk, copy.directory());
            removal.remove();
        } catch (IOException e) {
            LOG.warn("Failed to delete the source of the move of {}; the next start will delete it: {}",
                    partition,
                    e.toString());
        }
    }

    // ---- cancelling

    /**
     * Closes the copy's files and leaves them; the next start deletes them and begins the move again. On any thread.
     */
    public void close() {
        copy.retire();
        store.moves().ended(this);
    }

    /** Closes the copy's files and deletes them. */
    public void discard() {
        close();
        try {
            LogRemoval.mark(disk, copy.directory(), partition, setup.randomness()).remove();
        } catch (IOException e) {
            LOG.warn("Failed to delete the copy {}: {}", copy.directory(), e.toString());
        }
    }
}
