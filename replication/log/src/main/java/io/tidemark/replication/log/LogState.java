package io.tidemark.replication.log;

import io.tidemark.replication.checkpoint.GaplessMarker;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.producer.CompletedTransaction;
import io.tidemark.replication.producer.ProducerSnapshot;
import io.tidemark.replication.producer.ProducerStates;
import io.tidemark.replication.producer.TransactionIndexCounts;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of one log, shared by the classes that append, read, truncate, flush and recover. Owned by one thread,
 * except for the volatile fields, which any thread may read, for example for checkpoints and metrics.
 */
public final class LogState {
    private static final Logger LOG = LoggerFactory.getLogger(LogState.class);

    public final SegmentFiles files;
    public final SegmentList segments;
    public final LeaderEpochs epochs;
    public final ProducerStates producers;

    /** Producer snapshots that are not on disk yet. */
    final List<PendingSnapshot> pendingSnapshots = new ArrayList<>(0);

    /** Deletions of removed segments whose files may still have their original names. */
    final List<SegmentDeletion> deletions = new ArrayList<>(0);

    LogConfig config;

    /** The id of the topic, once it is known. */
    public volatile @Nullable Uuid topicId;

    /** The first offset that readers may see; at or after the first segment's base offset. */
    volatile long logStartOffset;

    /**
     * The log start offset that is on disk. An I/O thread raises it after it has written the checkpoint; meanwhile the
     * log's thread may have restarted the log at a later offset.
     */
    public final AtomicLong durableLogStart = new AtomicLong();

    /** The offset after the last written record. */
    volatile long logEndOffset;

    /** The offset below which all in-sync replicas have all records, as last reported to this one. */
    volatile long highWatermark;

    /** The offset below which everything is synced to disk. */
    volatile long recoveryPoint;

    /** The offset below which everything has been compacted. */
    public volatile long cleanedUpTo;

    /** The offset below which everything is known to be in remote storage; 0 unless this replica leads. */
    long copiedUpTo;

    /** The offset below which all transactions have ended, with markers that are synced to disk. */
    long decidedUpTo;

    /** Whether a compaction is running; no closed segment may be removed meanwhile. */
    public boolean isCleaning;

    /** When compaction may remove the tombstones that the last one had to keep; unknown after a restart. */
    public long tombstonesDueMs = Long.MAX_VALUE;

    /** The wall-clock time before which no compaction is tried, because the last one has failed. */
    public long cleaningPausedUntilMs;

    /**
     * Whether offsets are missing in the log although it is not compacted now: it was compacted earlier, or the records
     * are lost for good.
     */
    boolean hasGaps;

    /** Whether the {@link GaplessMarker} is known to be absent. */
    boolean mayHaveGaps;

    /** The damage that recovery has found among flushed records, until it is passed on for repair. */
    List<Damage> recoveredDamage = List.of();

    /** Whether files were created or deleted since the directory was last synced. */
    boolean hasDirectoryChanged;

    /**
     * Whether the directory may have files that do not belong to the log, from a deletion or a compaction since the
     * start.
     */
    public boolean hasLeftovers;

    /** Whether a clean shutdown has anything to sync: the log grew, was truncated, or was recovered. */
    boolean changedSinceOpen;

    /** The text of the leader epoch file that the next flush will write. */
    @Nullable
    String pendingEpochs;

    /** Whether a flush has been prepared and has not ended. */
    boolean isFlushing;

    /** Whether the log must not be changed or read for a moment, because its directory is about to be renamed. */
    boolean held;

    /** The number of truncations, so that the result of a flush that began before one is ignored. */
    int truncations;

    /** When the oldest unflushed record was written, by the monotonic clock. */
    long unflushedSinceNanos;

    /** Whether a check has shown that no segment with abort markers is missing. */
    boolean hasAllAbortMarkers;

    private @Nullable TransactionIndexCounts abortedCounts;
    private @Nullable IOException failure;
    private boolean retired;

    /**
     * A producer snapshot that will be written with the next flush.
     *
     * @param offset the offset after the last record that it covers
     * @param content the content of its file
     */
    record PendingSnapshot(long offset, ByteBuffer content) {}

    LogState(SegmentFiles files, SegmentList segments, LeaderEpochs epochs, ProducerStates producers,
            LogConfig config) {
        this.files = files;
        this.segments = segments;
        this.epochs = epochs;
        this.producers = producers;
        this.config = config;
    }

    public LogEnvironment environment() {
        return files.environment();
    }

    /**
     * Updates the producer states with a batch of the log.
     *
     * @return the transaction that the batch ends, or null
     */
    @Nullable
    CompletedTransaction updateProducers(RecordBatch batch) {
        try {
            return producers.append(batch);
        } catch (InvalidRecordException e) {
            LOG.error("A control batch in {} is not a transaction marker: {}", files.directory(),
                    e.getMessage());
            return null;
        }
    }

    /** The sizes that the transaction indexes must have. They are read on first use, so that a clean start does not. */
    TransactionIndexCounts abortedCounts() throws IOException {
        if (abortedCounts == null)
            abortedCounts = TransactionIndexCounts.read(environment().disk(), files.directory());
        return abortedCounts;
    }

    /** Returns the next content of the file of the {@link #abortedCounts}; null if it is up to date. */
    @Nullable
    String unwrittenAbortedCounts() {
        return abortedCounts == null ? null
                : abortedCounts.encodeIfChanged(base -> segments.hasBaseOffset(base) || mayBeMissing(base));
    }

    /** Whether a segment that began at an offset is gone although neither retention nor compaction has removed it. */
    boolean mayBeMissing(long baseOffset) {
        return !hasAllAbortMarkers && isGapless() && baseOffset > segments.first().baseOffset()
                && baseOffset < segments.active().baseOffset() && !segments.hasBaseOffset(baseOffset);
    }

    void abortedCountsWritten(@Nullable String content) {
        if (abortedCounts != null && content != null)
            abortedCounts.written(content);
    }

    /** Whether the leader epoch file is up to date. */
    boolean areEpochsOnDisk() {
        return !epochs.isDirty() && pendingEpochs == null;
    }

    /**
     * Returns the recovery point that holds once all files of the log are synced as they are: recovery relies on the
     * epochs before it, too.
     */
    long recoveryPointOnceSynced() {
        return areEpochsOnDisk() ? logEndOffset : recoveryPoint;
    }

    /** Whether each offset of the log must have a record, so that a missing one shows damage. */
    boolean isGapless() {
        return !hasGaps && !config.compaction().isOn() && cleanedUpTo == 0;
    }

    /** Whether an empty segment stands in for missing first ones, which another replica may still have. */
    boolean hasLostStart() {
        return segments.first().size() == 0 && segments.count() > 1 && !hasGaps
                && logStartOffset < segments.get(1).baseOffset();
    }

    /** Records on disk that the log may have gaps; the next flush makes that durable. */
    void allowGaps() throws IOException {
        if (mayHaveGaps)
            return;
        new GaplessMarker(environment().disk(), files.directory()).clear();
        hasDirectoryChanged = true;
        mayHaveGaps = true;
    }

    /** Encodes a producer snapshot, which the next flush will write. */
    void takeSnapshot(long offset) {
        pendingSnapshots.add(new PendingSnapshot(offset, ProducerSnapshot.encode(producers)));
    }

    /** Creates and tracks the deletion of segments that were removed from the start of the log. */
    SegmentDeletion deletionOf(List<Segment> removed) {
        SegmentDeletion deletion = new SegmentDeletion(files, removed, segments.first().baseOffset());
        deletions.removeIf(SegmentDeletion::isDone);
        if (!deletion.isEmpty()) {
            deletions.add(deletion);
            hasLeftovers = true;
        }
        return deletion;
    }

    /** Renames the files of all removed segments, before new segments may get their names. Blocks. */
    void finishDeletions() throws IOException {
        for (SegmentDeletion deletion : deletions) {
            deletion.mark();
            if (!deletion.isDone())
                throw new IllegalStateException("truncated while segments are deleted: " + files.directory());
        }
        deletions.clear();
    }

    /** Ends the use of the log; operations that still run on it have no effect. */
    void retire() {
        for (SegmentDeletion deletion : deletions) deletion.abandon();
        deletions.clear();
        retired = true;
    }

    /**
     * Takes the log and its directory offline after an I/O error. The directory stays online if the cause is damage in
     * the log, or if the log is retired, since its files may be deleted.
     */
    LogOfflineException fail(IOException cause) {
        if (failure == null) {
            failure = cause;
            if (!retired && !(cause instanceof DamagedLogException))
                files.failed(cause);
        }
        return new LogOfflineException(files.directory(), cause);
    }

    /** Throws if the disk has failed, under this log or another one in the log directory. */
    void checkOnline() {
        IOException cause = failure == null ? files.failure() : failure;
        if (cause != null)
            throw new LogOfflineException(files.directory(), cause);
        if (retired)
            throw new LogOfflineException(files.directory(), new IOException("the log is retired"));
    }

    boolean isOffline() {
        return failure != null || retired || files.failure() != null;
    }

    /** An operation on files with a result. */
    interface DiskWork<T extends @Nullable Object> {
        T run() throws IOException;
    }

    /** An operation on files without a result. */
    interface DiskStep {
        void run() throws IOException;
    }

    /**
     * Runs an operation and takes the log offline if it fails. Code that runs for every batch does this inline instead.
     */
    <T extends @Nullable Object> T onDisk(DiskWork<T> work) {
        checkOnline();
        try {
            return work.run();
        } catch (IOException e) {
            throw fail(e);
        }
    }

    /** As {@link #onDisk}, for an operation without a result. */
    void doOnDisk(DiskStep step) {
        checkOnline();
        try {
            step.run();
        } catch (IOException e) {
            throw fail(e);
        }
    }
}
