package io.tidemark.replication.log;

import io.tidemark.common.id.OffsetAndEpoch;
import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.log.LogReader.Reader;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.producer.ProducerState;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The log of one partition: its segments and everything that belongs to them. Opened by {@code LogStore} and owned by
 * one thread, the partition's shard; only the offsets may be read on any thread.
 *
 * <p>Appending blocks only as far as writing to the page cache does. Methods that may block longer
 * ({@link #truncateTo}, reading cold data, timestamp lookups, {@link LogFlush#run}) are documented so, and must not be
 * called where they would delay the owner.
 *
 * <p>When the disk fails, the current call and all later ones throw {@link LogOfflineException}, and the log directory
 * goes offline. Damage in a log's bytes is not such a failure: it is part of a read's result.
 */
public final class PartitionLog {
    private final LogState state;
    private final LogAppender appender;
    private final LogReader reader;
    private final LogFlushing flushing;
    private final RecordBatch batch = new RecordBatch();

    PartitionLog(LogState state) {
        this.state = state;
        this.appender = new LogAppender(state);
        this.reader = new LogReader(state);
        this.flushing = new LogFlushing(state, appender);
        state.durableLogStart.set(state.logStartOffset);
    }

    // ---- state

    /** The log's directory, {@code topic-partition}. */
    public Path directory() {
        return state.files.directory();
    }

    /** The first offset that readers may see. On any thread. */
    public long logStartOffset() {
        return state.logStartOffset;
    }

    /**
     * The log start offset that is on disk: records below it stay deleted after any crash ({@code LogStartCommits}). On
     * any thread.
     */
    public long durableLogStartOffset() {
        return Math.min(state.durableLogStart.get(), state.logStartOffset);
    }

    /** The offset after the last written record. On any thread. */
    public long logEndOffset() {
        return state.logEndOffset;
    }

    /** The base offset of the next batch, after the staged ones. */
    public long nextOffset() {
        return appender.nextOffset();
    }

    /** The offset below which everything is replicated, as last reported to this replica. On any thread. */
    public long highWatermark() {
        return state.highWatermark;
    }

    /** The offset below which everything is synced to disk. On any thread. */
    public long recoveryPoint() {
        return state.recoveryPoint;
    }

    /** The offset below which a reader of committed records may read (KIP-98). */
    public long lastStableOffset() {
        return state.producers.lastStableOffset(state.logStartOffset, state.highWatermark);
    }

    /** The latest leader epoch, or {@link OffsetAndEpoch#NO_EPOCH}. */
    public int latestEpoch() {
        return state.epochs.latestEpoch();
    }

    /** Returns the end of the greatest epoch that is not above {@code leaderEpoch} (KIP-279). */
    public EpochEndOffset endOffsetForEpoch(int leaderEpoch) {
        return state.epochs.endOffsetFor(leaderEpoch, state.logEndOffset);
    }

    /** The leader epoch of the record at {@code offset}, or {@link OffsetAndEpoch#NO_EPOCH}. */
    public int epochAt(long offset) {
        return state.epochs.epochFor(offset);
    }

    /** Whether the log has the state of a producer, and so checks its next sequence number. */
    public boolean hasProducer(long producerId) {
        return state.producers.state(producerId) != null;
    }

    /** Whether a client's batch is in the log already, and is sent again since its producer got no response. */
    public boolean isDuplicate(ByteBuffer bytes) {
        return BatchChecks.checkFrame(bytes) == null
                && state.producers
                        .check(batch.wrap(bytes, bytes.position())) instanceof AppendOutcome.Duplicate;
    }

    /** Whether a producer has an open transaction in this partition, in this epoch. */
    public boolean isInTransaction(long producerId, short epoch) {
        ProducerState known = state.producers.state(producerId);
        return known != null && known.producerEpoch() == epoch && known.hasOpenTransaction();
    }

    /** Passes the states of all producers to {@code sink}, in the order of their ids. */
    public void forEachProducer(Consumer<ProducerState> sink) {
        state.producers.forEach(sink);
    }

    /** The offset below which everything has been compacted. On any thread. */
    public long cleanedUpTo() {
        return state.cleanedUpTo;
    }

    /** The number of segments, including the active one. */
    public int segmentCount() {
        return state.segments.count();
    }

    /** Whether an offset is in the active segment. */
    public boolean isInActiveSegment(long offset) {
        return offset >= state.segments.active().baseOffset();
    }

    /** The size of all segments. */
    public long sizeInBytes() {
        long bytes = 0;
        for (int i = 0; i < state.segments.count(); i++) bytes += state.segments.get(i).writtenSize();
        return bytes;
    }

    /** The size of all closed segments with records from an offset on. */
    public long closedSizeFrom(long offset) {
        return sizeFrom(offset) - state.segments.active().writtenSize();
    }

    /** The size of all segments with records from an offset on. */
    public long sizeFrom(long offset) {
        long bytes = 0;
        for (int i = state.segments.count() - 1; i >= 0; i--) {
            bytes += state.segments.get(i).writtenSize();
            if (state.segments.get(i).baseOffset() <= offset)
                break;
        }
        return bytes;
    }

    /** Whether the log is offline, because its disk has failed or it is retired. */
    public boolean isOffline() {
        return state.isOffline();
    }

    public LogConfig config() {
        return state.config;
    }

    public void reconfigure(LogConfig config) {
        state.config = config;
        new LogRetention(state, appender).skipLostStart();
    }

    // ---- appending

    /**
     * Validates a batch, assigns its offsets and stages it for the next {@link #write}. The buffer must not be changed
     * until then. Writes to the buffer: the base offset, the leader epoch and, for LogAppendTime, the timestamp.
     *
     * @param bytes exactly one batch, from the position to the limit
     * @param leaderEpoch the epoch in which this node leads, not below {@link #latestEpoch}
     */
    public AppendOutcome append(ByteBuffer bytes, int leaderEpoch, AppendOrigin origin) {
        state.checkOnline();
        try {
            return appender.appendAsLeader(bytes, leaderEpoch, origin, batch);
        } catch (IOException e) {
            throw state.fail(e);
        }
    }

    /** Stages the whole batches of a fetch response on a follower; ignores a partial one at the end. */
    public AppendOutcome appendAsFollower(ByteBuffer bytes) {
        return state.onDisk(() -> appender.appendAsFollower(bytes, batch));
    }

    /**
     * Writes the staged batches and advances the log end offset. Called once per iteration of the owner's event loop.
     */
    public void write() {
        state.checkOnline();
        try {
            appender.write();
        } catch (IOException e) {
            throw state.fail(e);
        }
    }

    /** Assigns a new leader epoch to the records from the log's end on, when this node becomes the leader (KIP-101). */
    public void beginEpoch(int leaderEpoch) {
        state.epochs.assign(leaderEpoch, appender.nextOffset());
    }

    /**
     * Removes the epochs at the log's end without records: this node was the leader in them, and appended nothing. A
     * follower calls this before it fetches from another leader, whose records may have an earlier epoch.
     */
    public void removeEmptyEpochs() {
        state.epochs.truncateFromEnd(appender.nextOffset());
    }

    /** The leader epoch of the last record; {@link OffsetAndEpoch#NO_EPOCH} if there is none. */
    public int epochOfLastRecord() {
        long end = state.logEndOffset;
        return end == 0 ? OffsetAndEpoch.NO_EPOCH : state.epochs.epochFor(end - 1);
    }

    /** Advances the high watermark to {@code offset}, at most to the log end offset; never lowers it. */
    public void advanceHighWatermark(long offset) {
        long bounded = Math.min(offset, state.logEndOffset);
        if (bounded <= state.highWatermark)
            return;
        state.highWatermark = bounded;
        state.producers.onHighWatermark(bounded);
    }

    // ---- reading

    /**
     * Finds batches, from the one that contains {@code offset} on.
     *
     * @param upTo the offset below which the reader may see records: a high watermark, a last stable offset, or the log
     *     end offset for a follower
     * @param maxBytes the maximal number of bytes to return; the last batch may be partial
     * @param atLeastOneBatch whether the first batch is returned whole even if it is larger
     */
    public LogRead read(long offset, long upTo, int maxBytes, boolean atLeastOneBatch) {
        return read(offset, upTo, maxBytes, atLeastOneBatch, Reader.COPYING);
    }

    /** As {@link #read}, for a consumer: the result begins with a batch that has records. */
    public LogRead readRecords(long offset, long upTo, int maxBytes, boolean atLeastOneBatch) {
        return read(offset, upTo, maxBytes, atLeastOneBatch, Reader.CONSUMING);
    }

    /**
     * As {@link #read} of everything that is written, without verifying records: only indexes and headers are read
     * here. For callers that verify the bytes themselves on a thread that may block.
     */
    public LogRead locate(long offset, int maxBytes) {
        return read(offset, state.logEndOffset, maxBytes, true, Reader.CHECKING);
    }

    private LogRead read(long offset, long upTo, int maxBytes, boolean atLeastOneBatch, Reader reader) {
        if (state.held && reader != Reader.CHECKING)
            return LogRead.Nothing.AT_END;
        state.checkOnline();
        try {
            return this.reader.read(offset, upTo, maxBytes, atLeastOneBatch, reader);
        } catch (IOException e) {
            throw state.fail(e);
        }
    }

    /** Returns the aborted transactions with records from {@code offset} up to {@code upTo} (KIP-98); may block. */
    public List<AbortedTransaction> abortedTransactions(long offset, long upTo) {
        return state.onDisk(() -> AbortedTransactions.collect(state, offset, upTo));
    }

    /** Returns the aborted transactions for a reader that fetches from {@code offset} on and gets {@code region}. */
    public List<AbortedTransaction> abortedTransactions(long offset, LogRegion region) {
        return state.onDisk(() -> AbortedTransactions.collect(state, offset, region));
    }

    // ---- truncation and retention

    /**
     * Prepares a truncation: lowers the recovery point, the high watermark and the other checkpointed offsets to
     * {@code offset}, so that no checkpoint written from now on exceeds the new end.
     *
     * @return whether an offset was lowered, so that the checkpoints must be written before the truncation
     */
    public boolean prepareTruncation(long offset) {
        return state.onDisk(() -> new LogTruncation(state, appender).prepareTruncation(offset));
    }

    /** As {@link #prepareTruncation}, before {@link #truncateFullyAndStartAt}. */
    public void prepareFullTruncation(long offset) {
        state.doOnDisk(() -> new LogTruncation(state, appender).prepareFullTruncation(offset));
    }

    /**
     * Truncates the log to {@code offset}, or to the beginning of the batch that contains it. The checkpoints must have
     * been lowered before ({@code LogDirectory#truncate} does both). Blocks.
     */
    public void truncateTo(long offset) {
        state.doOnDisk(() -> new LogTruncation(state, appender).truncateTo(offset));
    }

    /** Removes all records; the log then begins at {@code offset}. Otherwise as {@link #truncateTo}. Blocks. */
    public void truncateFullyAndStartAt(long offset) {
        truncateFullyAndStartAt(offset, null);
    }

    /** As the other method, with a snapshot of the producers' states at that offset, or null. */
    public void truncateFullyAndStartAt(long offset, @Nullable ByteBuffer producers) {
        state.doOnDisk(() -> new LogTruncation(state, appender).restartAt(offset, producers));
    }

    /**
     * Removes the segments that exceed the configured retention.
     *
     * @return the deletion of their files, to be run on a thread that may block
     */
    public SegmentDeletion applyRetention() {
        return state.onDisk(() -> {
            long nowMs = state.environment().clock().agreedMs();
            return state.deletionOf(new LogRetention(state, appender).apply(nowMs));
        });
    }

    /**
     * Advances the log start offset (for DeleteRecords, or to follow the leader), and removes the segments that are
     * wholly below it.
     *
     * @param offset the new log start offset, not above the high watermark
     */
    public SegmentDeletion advanceLogStartOffset(long offset) {
        state.checkOnline();
        if (offset > state.highWatermark) {
            throw new IllegalArgumentException(
                    "log start " + offset + " above high watermark " + state.highWatermark);
        }
        if (offset > state.logStartOffset)
            state.logStartOffset = offset;
        return state.deletionOf(new LogRetention(state, appender).removeBelowLogStart());
    }

    /** Removes the producers that have written nothing for {@code producer.id.expiration.ms}; returns their number. */
    public int expireProducers() {
        return state.producers.expire(state.environment().clock().agreedMs(),
                state.config.producerIdExpirationMs());
    }

    // ---- remote storage

    /** Sets the offset below which everything is in remote storage; 0 if this replica does not know it. */
    public void setCopiedUpTo(long offset) {
        state.copiedUpTo = offset;
    }

    /** Whether the segment with an offset is closed, flushed and stable, and {@code remote.copy.lag.*} is over. */
    public boolean isDueForUpload(long offset) {
        long nowMs = state.environment().clock().agreedMs();
        return state.onDisk(
                () -> new LogRetention(state, appender).isDueForUpload(offset, lastStableOffset(), nowMs));
    }

    /** The offset below which local retention would delete the segments, if they were in remote storage. */
    public long backlogEndOffset() {
        long nowMs = state.environment().clock().agreedMs();
        return state.onDisk(() -> new LogRetention(state, appender).backlogEndOffset(nowMs));
    }

    // ---- compaction

    /**
     * Returns the part of the log to compact, or null if there is none or it is too small for the configuration. May
     * roll the active segment, which must then be flushed.
     */
    public @Nullable DirtyPart dirtyPart() {
        return state
                .onDisk(() -> new DirtySearch(state, appender, state.environment().clock().agreedMs())
                        .find());
    }

    // ---- flushing and closing

    /** Syncs everything appended to disk. Blocks; {@link GroupCommit} flushes in the background. */
    public void flush() {
        flushing.flush();
    }

    /** The steps of a flush, for callers that run it on another thread. */
    public LogFlushing flushing() {
        return flushing;
    }

    /** Takes the log and its directory offline after a failed flush. */
    public LogOfflineException flushFailed(IOException cause) {
        return state.fail(cause);
    }

    /**
     * Closes the log's files and blocks reads until {@link #release}. The owner must not change the log meanwhile.
     */
    public void hold() {
        closeFiles();
        state.held = true;
    }

    public boolean isHeld() {
        return state.held;
    }

    /** Allows reads again after {@link #hold}. */
    public void release() {
        state.held = false;
    }

    /**
     * Cancels the deletions of segments that have not started, before the whole directory is deleted.
     *
     * @return whether none is running
     */
    public boolean abandonDeletions() {
        state.deletions.forEach(SegmentDeletion::abandon);
        return state.deletions.stream().allMatch(SegmentDeletion::isDone);
    }

    /** Closes all files and frees the memory that an idle log does not need; they are opened again on use. */
    public void closeFiles() {
        state.doOnDisk(() -> {
            appender.write();
            appender.trim();
            for (int i = 0; i < state.segments.count(); i++) state.segments.get(i).closeFiles();
        });
    }

    /** Syncs everything to disk, so that the next start needs no recovery. Blocks. */
    public void closeCleanly() {
        state.doOnDisk(() -> new LogClosing(this).close());
    }

    /**
     * Closes the log's files for good and writes nothing more: before the log is deleted, or after its disk has failed.
     * Called on the owner's thread, or after that has ended. No flush may run ({@link GroupCommit#stop}), since it
     * could write into the next log with the same name.
     */
    public void retire() {
        state.retire();
        for (int i = 0; i < state.segments.count(); i++) state.segments.get(i).release();
    }

    public LogEnvironment owner() {
        return state.environment();
    }

    /**
     * Transfers the log to another owner with its open files, which the new owner closes. Does no I/O. Called on the
     * old owner's thread, or after that has ended.
     */
    public void transferWithOpenFiles(LogEnvironment owner) {
        for (int i = 0; i < state.segments.count(); i++) state.segments.get(i).untrack();
        state.files.transferTo(owner);
    }

    /** Closes the log's files and transfers it to another owner. */
    public void transferTo(LogEnvironment owner) {
        closeFiles();
        state.files.transferTo(owner);
    }

    LogAppender appender() {
        return appender;
    }

    public LogState state() {
        return state;
    }
}
