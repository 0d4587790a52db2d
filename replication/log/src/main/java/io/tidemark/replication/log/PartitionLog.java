package io.tidemark.replication.log;

import io.tidemark.common.id.OffsetAndEpoch;
import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.cold.ColdReads;
import io.tidemark.replication.log.LogReader.Reader;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.producer.ProducerState;
import io.tidemark.replication.producer.ProducerTable;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The log of one partition: its segments and everything that belongs to them. Opened by {@code LogStore} and owned by
 * one thread, the partition's shard; only the offsets may be read on any thread.
 *
 * <p>A shard's appends only copy into the log's tail, which {@link TailCommits} have stored.
 * Methods that may block longer
 * ({@link LogTruncation}, reads outside an {@link #attempt}, {@link LogFlush#run}) are documented so, and must not be
 * called where they would delay the owner.
 *
 * <p>When the disk fails, the current call and all later ones throw {@link LogOfflineException}, and the log directory
 * goes offline. Damage in a log's bytes is not such a failure: it is part of a read's result.
 */
public final class PartitionLog {
    private record FrozenStatus(long sizeInBytes, long lastStableOffset) {}

    private final LogParts parts;
    private final OffsetBounds offsets;
    private final LogAvailability availability;
    private final LogAppender appender;
    private LogConfig config;
    private @Nullable FrozenStatus frozen;
    private volatile @Nullable Uuid topicId;

    /** Creates a log whose offsets and producers the caller restores. */
    PartitionLog(SegmentFiles files, SegmentList segments, LeaderEpochs epochs, LogConfig config) {
        this.config = config;
        this.parts = LogParts.of(files, segments, epochs, this::config);
        this.offsets = parts.offsets();
        this.availability = parts.availability();
        this.appender = parts.appender();
    }

    LogParts parts() {
        return parts;
    }

    // ---- state

    /** The log's directory, {@code topic-partition}. */
    public Path directory() {
        return parts.files().directory();
    }

    /** The id of the topic, once it is known. On any thread. */
    public @Nullable Uuid topicId() {
        return topicId;
    }

    public void assignTopicId(Uuid id) {
        topicId = id;
    }

    /** The first offset that readers may see. On any thread. */
    public long logStartOffset() {
        return offsets.logStartOffset();
    }

    /** The log start offset that is on disk: records below it stay deleted after any crash. On any thread. */
    public long durableLogStartOffset() {
        return offsets.durableLogStartOffset();
    }

    /** Called when a checkpoint with this log start offset is on disk. On any thread. */
    public void logStartCheckpointed(long offset) {
        offsets.advanceDurableLogStartOffset(offset);
    }

    /** The offset after the last written record. On any thread. */
    public long logEndOffset() {
        return offsets.logEndOffset();
    }

    /** The base offset of the next batch, after the staged ones. */
    public long nextOffset() {
        return appender.nextOffset();
    }

    /** The offset below which everything is replicated, as last reported to this replica. On any thread. */
    public long highWatermark() {
        return offsets.highWatermark();
    }

    /** The offset below which all records survive a power failure, in the segments or in the journal. On any thread. */
    public long durableOffset() {
        return offsets.durableOffset();
    }

    /**
     * The offset below which the records count as this replica's: they survive a power failure if the log is synced, and
     * otherwise the end of the process.
     */
    public long safeOffset() {
        return parts.flushing().isSynced() ? offsets.durableOffset() : offsets.storedOffset();
    }

    /** The high watermark as far as it is {@linkplain #safeOffset safe}, so that a start can rely on it. On any thread. */
    public long safeHighWatermark() {
        long offset = parts.flushing().isMarked() ? offsets.durableOffset() : offsets.storedOffset();
        return Math.min(offset, highWatermark());
    }

    /** The offset below which the segments and all that a recovery reads beside them are synced. On any thread. */
    public long recoveryPoint() {
        return offsets.recoveryPoint();
    }

    /** The offset below which a reader of committed records may read (KIP-98). */
    public long lastStableOffset() {
        return frozen == null ? parts.producers().lastStableOffset()
                : Math.min(highWatermark(), Math.max(logStartOffset(), frozen.lastStableOffset()));
    }

    /** The latest leader epoch, or {@link OffsetAndEpoch#NO_EPOCH}. */
    public int latestEpoch() {
        return parts.epochs().latestEpoch();
    }

    /** Returns the end of the greatest epoch that is not above {@code leaderEpoch} (KIP-279). */
    public EpochEndOffset endOffsetForEpoch(int leaderEpoch) {
        return parts.epochs().endOffsetFor(leaderEpoch, offsets.logEndOffset());
    }

    /** The leader epoch of the record at {@code offset}, or {@link OffsetAndEpoch#NO_EPOCH}. */
    public int epochAt(long offset) {
        return parts.epochs().epochFor(offset);
    }

    public LeaderEpochs copyOfEpochs() {
        return parts.epochs().copy();
    }

    /** The era of the cluster whose producers the log knows. */
    public int producerEra() {
        return parts.producers().states().era();
    }

    /** Forgets the producers of other eras, as the next {@link #append} in this epoch would. */
    public void enterEraOf(int leaderEpoch) {
        parts.producers().enterEraOf(leaderEpoch);
    }

    /** Whether the log has the state of a producer, and so checks its next sequence number. */
    public boolean hasProducer(long producerId) {
        return parts.producers().states().contains(producerId);
    }

    /** Whether a client's batch is in the log already, and is sent again since its producer got no response. */
    public boolean isDuplicate(ByteBuffer bytes) {
        return appender.isDuplicate(bytes);
    }

    /** Whether a producer has an open transaction in this partition, in this epoch. */
    public boolean isInTransaction(long producerId, short epoch) {
        return parts.producers().states().isInTransaction(producerId, epoch);
    }

    /** Whether the log has the state of a producer, or the node's budget admits it. */
    public boolean hasRoomForProducer(long producerId) {
        return parts.producers().hasRoomFor(producerId);
    }

    /** The number of producers with a state; only an estimate while the log is lent to another thread. */
    public int producerCount() {
        return parts.producers().states().producerIdCount();
    }

    /** The number of those that are idempotency keys. */
    public int keyCount() {
        return parts.producers().states().keyCount();
    }

    /** Returns the states of all producers as they are now, for another thread. */
    public ProducerTable copyOfProducers() {
        return parts.producers().states().copy();
    }

    /** Returns a producer's state, which is valid until the next append. */
    public Optional<ProducerState> producer(long producerId) {
        return Optional.ofNullable(parts.producers().states().state(producerId));
    }

    /** Passes the states of all producers to {@code sink}, in the order of their ids. */
    public void forEachProducer(Consumer<ProducerState> sink) {
        parts.producers().states().forEach(sink);
    }

    /** The offset below which everything has been compacted. On any thread. */
    public long cleanedUpTo() {
        return offsets.cleanedUpTo();
    }

    /** The number of segments, including the active one. */
    public int segmentCount() {
        return parts.segments().count();
    }

    /** The heap in bytes for index entries of the active segment that are not written yet. */
    public int indexBufferBytes() {
        return parts.segments().active().indexBufferBytes();
    }

    /** Whether an offset is in the active segment. */
    public boolean isInActiveSegment(long offset) {
        return offset >= parts.segments().active().baseOffset();
    }

    /** The size of all segments. */
    public long sizeInBytes() {
        return frozen == null ? sizeFrom(0) : frozen.sizeInBytes();
    }

    /** While frozen, the size and the last stable offset do not read the structures that a truncation changes. */
    public void setStatusFrozen(boolean isFrozen) {
        frozen = isFrozen ? new FrozenStatus(sizeInBytes(), lastStableOffset()) : null;
    }

    /** The size of all closed segments with records from an offset on. */
    public long closedSizeFrom(long offset) {
        return sizeFrom(offset) - parts.segments().active().writtenSize();
    }

    /** The size of all segments with records from an offset on. */
    public long sizeFrom(long offset) {
        return parts.segments().writtenSizeFrom(offset);
    }

    /** Whether the log is offline, because its disk has failed or it is retired. */
    public boolean isOffline() {
        return availability.isOffline();
    }

    public LogConfig config() {
        return config;
    }

    public void reconfigure(LogConfig config) {
        this.config = config;
        parts.integrity().skipLostStart();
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
        availability.checkOnline();
        try {
            return appender.appendAsLeader(bytes, leaderEpoch, origin);
        } catch (IOException e) {
            throw availability.fail(e);
        }
    }

    /** Stages the whole batches of a fetch response on a follower; ignores a partial one at the end. */
    public AppendOutcome appendAsFollower(ByteBuffer bytes) {
        return availability.onDisk(() -> appender.appendAsFollower(bytes));
    }

    /**
     * Writes the staged batches and advances the log end offset. Called once per iteration of the owner's event loop.
     */
    public void write() {
        availability.checkOnline();
        try {
            appender.write();
        } catch (IOException e) {
            throw availability.fail(e);
        }
    }

    /** Assigns a new leader epoch to the records from the log's end on, when this node becomes the leader (KIP-101). */
    public void beginEpoch(int leaderEpoch) {
        parts.epochs().assign(leaderEpoch, appender.nextOffset());
    }

    /**
     * Removes the epochs at the log's end without records: this node was the leader in them, and appended nothing. A
     * follower calls this before it fetches from another leader, whose records may have an earlier epoch.
     */
    public void removeEmptyEpochs() {
        parts.epochs().truncateFromEnd(appender.nextOffset());
    }

    /** The leader epoch of the last record; {@link OffsetAndEpoch#NO_EPOCH} if there is none. */
    public int epochOfLastRecord() {
        return epochBefore(offsets.logEndOffset());
    }

    /** The leader epoch of the record before an offset; {@link OffsetAndEpoch#NO_EPOCH} if there is none. */
    public int epochBefore(long offset) {
        return offset == 0 ? OffsetAndEpoch.NO_EPOCH : parts.epochs().epochFor(offset - 1);
    }

    /** Advances the high watermark to {@code offset}, at most to the log end offset; never lowers it. */
    public void advanceHighWatermark(long offset) {
        if (offsets.advanceHighWatermark(offset))
            parts.producers().onHighWatermark();
    }

    // ---- reading

    /** Runs reads of this log without waiting for the disk, as {@link ColdReads#attempt}. */
    public <T, E extends Exception> @Nullable T attempt(ColdReader reader,
            ColdReads.RepeatableRead<T, E> work) throws E {
        return owner().coldReads().attempt(directory(), reader, work);
    }

    /** Whether an offset is in the last few MiB of a log that is being written. */
    public boolean isNearEnd(long offset) {
        return parts.reader().isNearEnd(offset);
    }

    /**
     * Finds batches, from the one that contains {@code offset} on.
     *
     * @param upTo the offset below which the reader may see records: a high watermark, a last stable offset, or the log
     *     end offset for a follower
     * @param maxBytes the maximal number of bytes to return; the last batch may be partial
     * @param atLeastOneBatch whether the first batch is returned whole even if it is larger
     */
    public LogRead read(long offset, long upTo, int maxBytes, boolean atLeastOneBatch) {
        return parts.reader().read(offset, upTo, maxBytes, atLeastOneBatch, Reader.COPYING);
    }

    /** As {@link #read}, without a partial batch: the next read can continue at the region's end offset. */
    public LogRead readWholeBatches(long offset, long upTo, int maxBytes, boolean atLeastOneBatch) {
        return parts.reader().read(offset, upTo, maxBytes, atLeastOneBatch, Reader.REPLICATING);
    }

    /** As {@link #read}, for a consumer: the result begins with a batch that has records. */
    public LogRead readRecords(long offset, long upTo, int maxBytes, boolean atLeastOneBatch) {
        return parts.reader().read(offset, upTo, maxBytes, atLeastOneBatch, Reader.CONSUMING);
    }

    /**
     * As {@link #read} of everything that is written, without verifying records: only indexes and headers are read
     * here. For callers that verify the bytes themselves on a thread that may block.
     */
    public LogRead locate(long offset, int maxBytes) {
        return parts.reader().read(offset, offsets.logEndOffset(), maxBytes, true, Reader.CHECKING);
    }

    /** Returns the header of the batch with the last offset; null if that was deleted or is damaged. */
    public @Nullable RecordBatch lastBatchHeader() {
        if (!(read(logEndOffset() - 1, logEndOffset(), 1, true) instanceof LogRead.Records(LogRegion region)))
            return null;
        ByteBuffer header = ByteBuffer.allocate(RecordBatch.HEADER_BYTES);
        try {
            availability.doOnDisk(() -> region.read(header, 0, RecordBatch.HEADER_BYTES));
        } finally {
            region.release();
        }
        return new RecordBatch().wrap(header.flip(), 0);
    }

    /** Returns the aborted transactions with records from {@code offset} up to {@code upTo} (KIP-98); may block. */
    public List<AbortedTransaction> abortedTransactions(long offset, long upTo) {
        return availability.onDisk(() -> parts.aborted().collect(offset, upTo));
    }

    /** Returns the aborted transactions for a reader that fetches from {@code offset} on and gets {@code region}. */
    public List<AbortedTransaction> abortedTransactions(long offset, LogRegion region) {
        return availability.onDisk(() -> parts.aborted().collect(offset, region));
    }

    // ---- retention

    /**
     * Removes the segments that exceed the configured retention.
     *
     * @return the deletion of their files, to be run on a thread that may block
     */
    public SegmentDeletion applyRetention() {
        return availability.onDisk(parts.retention()::apply);
    }

    /**
     * Advances the log start offset (for DeleteRecords, or to follow the leader), and removes the segments that are
     * wholly below it.
     *
     * @param offset the new log start offset, not above the high watermark
     */
    public SegmentDeletion advanceLogStartOffset(long offset) {
        availability.checkOnline();
        return parts.retention().advanceLogStartOffset(offset);
    }

    /** Removes the producers that have written nothing for {@code producer.id.expiration.ms}; returns their number. */
    public int expireProducers() {
        return parts.producers().expire(config.producerIdExpirationMs());
    }

    // ---- remote storage

    /** Sets the offset below which everything is in remote storage; 0 if this replica does not know it. */
    public void setCopiedUpTo(long offset) {
        parts.retention().copiedUpTo(offset);
    }

    /** Whether the segment with an offset is closed, flushed and stable, and {@code remote.copy.lag.*} is over. */
    public boolean isDueForUpload(long offset) {
        return availability.onDisk(() -> parts.retention().isDueForUpload(offset));
    }

    /** The offset below which local retention would delete the segments, if they were in remote storage. */
    public long backlogEndOffset() {
        return availability.onDisk(parts.retention()::backlogEndOffset);
    }

    // ---- compaction

    /**
     * Returns the part of the log to compact, or null if there is none or it is too small for the configuration. May
     * roll the active segment, which must then be flushed.
     */
    public @Nullable DirtyPart dirtyPart() {
        return availability.onDisk(() -> isHeld() ? null : parts.compaction().dirtyPart());
    }

    public LogCompaction compaction() {
        return parts.compaction();
    }

    // ---- flushing and closing

    /** Syncs everything appended to disk. Blocks; {@link GroupCommit} flushes in the background. */
    public void flush() {
        parts.flushing().flush();
    }

    /** What the log's creation has left to sync. On any thread. */
    public UnsyncedCreation creation() {
        return parts.unsynced().creation();
    }

    /** The steps of a flush, for callers that run it on another thread. */
    public LogFlushing flushing() {
        return parts.flushing();
    }

    /** Takes the log and its directory offline after a failed flush. */
    public LogOfflineException flushFailed(IOException cause) {
        return availability.fail(cause);
    }

    /**
     * Closes the log's files and blocks reads until {@link #release}. The owner must not change the log meanwhile.
     */
    public void hold() {
        closeFiles();
        availability.hold();
    }

    public boolean isHeld() {
        return availability.isHeld();
    }

    /** Allows reads again after {@link #hold}. */
    public void release() {
        availability.release();
    }

    /**
     * Cancels the deletions of segments that have not started, before the whole directory is deleted.
     *
     * @return whether none is running
     */
    public boolean abandonDeletions() {
        return parts.retention().abandonDeletions();
    }

    /** Closes all files and frees the memory that an idle log does not need; they are opened again on use. */
    public void closeFiles() {
        availability.doOnDisk(() -> {
            appender.write();
            appender.trim();
            parts.segments().closeFiles();
        });
    }

    /**
     * Closes the log's files for good and writes nothing more: before the log is deleted, or after its disk has failed.
     * Called on the owner's thread, or after that has ended. No flush may run ({@link GroupCommit#stop}), since it
     * could write into the next log with the same name.
     */
    public void retire() {
        parts.retention().retire();
        availability.retire();
        parts.producers().release();
        for (int i = 0; i < parts.segments().count(); i++) parts.segments().get(i).release();
    }

    public LogEnvironment owner() {
        return parts.files().environment();
    }

    /** Closes the log's files and transfers it to another owner. The first one with a budget counts its producers. */
    public void transferTo(LogEnvironment owner) {
        closeFiles();
        parts.files().transferTo(owner);
        parts.producers().countIn(owner.producerBudget(), config.producerIdExpirationMs());
    }
}
