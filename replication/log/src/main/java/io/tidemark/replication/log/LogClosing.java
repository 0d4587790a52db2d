package io.tidemark.replication.log;

import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.producer.ProducerSnapshot;
import io.tidemark.replication.producer.ProducerSnapshots;
import io.tidemark.replication.producer.TransactionIndexCounts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.TopicPartition;

/** Closes a log cleanly: afterwards its directory has everything that the next start needs, without a recovery. */
public final class LogClosing {
    private final PartitionLog log;
    private final SegmentFiles files;
    private final SegmentList segments;
    private final OffsetBounds offsets;
    private final LogAvailability availability;
    private final UnsyncedChanges unsynced;
    private final AbortedTransactions aborted;
    private final LogProducers producers;
    private final LogAppender appender;
    private final LogFlushing flushing;

    public LogClosing(PartitionLog log) {
        LogParts parts = log.parts();
        this.log = log;
        this.files = parts.files();
        this.segments = parts.segments();
        this.offsets = parts.offsets();
        this.availability = parts.availability();
        this.unsynced = parts.unsynced();
        this.aborted = parts.aborted();
        this.producers = parts.producers();
        this.appender = parts.appender();
        this.flushing = parts.flushing();
    }

    /**
     * Transfers the log to the thread that closes it, with its open files. Does no I/O. Called on the old owner's
     * thread, or after that has ended.
     */
    public void transferTo(LogEnvironment owner) {
        for (int i = 0; i < segments.count(); i++) segments.get(i).untrack();
        files.transferTo(owner);
    }

    /** Syncs everything to disk, so that the next start needs no recovery. Blocks. */
    public void closeCleanly() {
        availability.doOnDisk(this::close);
    }

    /** Flushes the log, with the active segment's indexes, if anything has changed since it was opened. */
    private void close() throws IOException {
        boolean namesChange = false;
        if (hasToBeFlushed()) {
            Segment active = segments.active();
            active.forceIndexes();
            active.transactionIndex().force();
            producers.takeSnapshot(offsets.logEndOffset());
            flushing.flush();
            namesChange = deleteObsoleteSnapshots();
        }
        segments.closeFiles();
        if (namesChange)
            files.environment().disk().syncDirectory(files.directory());
    }

    /**
     * As {@link #closeCleanly}, for many logs at once: syncs nothing, and does not write the leader epoch
     * file. The caller syncs the file system afterwards.
     *
     * @return the state of the log for the next start: an encoded {@link ClosedLogState}
     */
    public ByteBuffer closeUnsynced(TopicPartition partition) {
        return availability.onDisk(() -> writeUnsynced(partition));
    }

    /** Advances the recovery point after the file system was synced, which follows {@link #closeUnsynced}. */
    public void synced() {
        offsets.advanceDurableOffset(offsets.logEndOffset());
        offsets.advanceRecoveryPoint(recoveryPointOnceSynced());
    }

    /** Recovery relies on the leader epochs below the recovery point too. */
    private long recoveryPointOnceSynced() {
        return unsynced.areEpochsOnDisk() ? offsets.logEndOffset() : offsets.recoveryPoint();
    }

    private ByteBuffer writeUnsynced(TopicPartition partition) throws IOException {
        appender.write();
        ProducerSnapshots snapshots = files.producerSnapshots();
        // Retention relies on the snapshots at the beginning of segments.
        for (UnsyncedChanges.PendingSnapshot each : unsynced.snapshots())
            snapshots.file(each.offset()).writeUnsynced(each.encode());
        String abortedCounts = aborted.unwrittenCounts();
        if (abortedCounts != null)
            TransactionIndexCounts.file(files.environment().disk(), files.directory())
                    .writeUnsynced(StandardCharsets.UTF_8.encode(abortedCounts));
        ByteBuffer snapshot = ProducerSnapshot.encode(producers.states());
        boolean isSmall = snapshot.remaining() <= ClosedLogState.MAX_PRODUCER_BYTES;
        if (!isSmall) {
            snapshots.file(offsets.logEndOffset()).writeUnsynced(snapshot);
            deleteObsoleteSnapshots();
        }
        segments.closeFiles();
        return ClosedLogState.encode(partition, log, recoveryPointOnceSynced(), isSmall ? snapshot : null);
    }

    private boolean hasToBeFlushed() throws IOException {
        appender.write();
        if (unsynced.isUntouched()
                && aborted.unwrittenCounts() == null)
            return false;
        segments.active().finish();
        return true;
    }

    /**
     * Keeps the snapshots before the first segment: they belong to deleted segments that a crash may bring back, and
     * are deleted with them.
     */
    private boolean deleteObsoleteSnapshots() throws IOException {
        return files.producerSnapshots().deleteObsolete(
                offset -> segments.floor(offset) < 0 || segments.hasBaseOffset(offset));
    }
}
