package io.tidemark.replication.log;

import io.tidemark.replication.log.segment.Segment;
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
    private final LogState state;
    private final LogAppender appender;
    private final LogFlushing flushing;

    public LogClosing(PartitionLog log) {
        this.state = log.state();
        this.appender = log.appender();
        this.flushing = log.flushing();
    }

    /** Flushes the log, with the active segment's indexes, if anything has changed since it was opened. */
    void close() throws IOException {
        boolean namesChange = false;
        if (hasToBeFlushed()) {
            Segment active = state.segments.active();
            active.forceIndexes();
            active.transactionIndex().force();
            state.takeSnapshot(state.logEndOffset);
            flushing.flush();
            namesChange = deleteObsoleteSnapshots();
        }
        rest();
        if (namesChange)
            state.environment().disk().syncDirectory(state.files.directory());
    }

    /**
     * As {@link PartitionLog#closeCleanly}, for many logs at once: syncs nothing, and does not write the leader epoch
     * file. The caller syncs the file system afterwards.
     *
     * @return the state of the log for the next start: an encoded {@link ClosedLogState}
     */
    public ByteBuffer closeUnsynced(TopicPartition partition) {
        return state.onDisk(() -> writeUnsynced(partition));
    }

    /** Advances the recovery point after the file system was synced, which follows {@link #closeUnsynced}. */
    public void synced() {
        state.recoveryPoint = state.recoveryPointOnceSynced();
    }

    private ByteBuffer writeUnsynced(TopicPartition partition) throws IOException {
        appender.write();
        ProducerSnapshots snapshots = new ProducerSnapshots(state.environment().disk(),
                state.files.directory());
        // Retention relies on the snapshots at the beginning of segments.
        for (LogState.PendingSnapshot each : state.pendingSnapshots)
            snapshots.file(each.offset()).writeUnsynced(each.content().duplicate());
        String abortedCounts = state.unwrittenAbortedCounts();
        if (abortedCounts != null)
            TransactionIndexCounts.file(state.environment().disk(), state.files.directory())
                    .writeUnsynced(StandardCharsets.UTF_8.encode(abortedCounts));
        ByteBuffer producers = ProducerSnapshot.encode(state.producers);
        boolean isSmall = producers.remaining() <= ClosedLogState.MAX_PRODUCER_BYTES;
        if (!isSmall) {
            snapshots.file(state.logEndOffset).writeUnsynced(producers);
            deleteObsoleteSnapshots();
        }
        rest();
        return ClosedLogState.encode(partition, state, isSmall ? producers : null);
    }

    private boolean hasToBeFlushed() throws IOException {
        appender.write();
        if (!state.changedSinceOpen && !state.hasDirectoryChanged && !state.epochs.isDirty()
                && state.unwrittenAbortedCounts() == null)
            return false;
        state.segments.active().finish();
        return true;
    }

    private void rest() throws IOException {
        for (int i = 0; i < state.segments.count(); i++) state.segments.get(i).closeFiles();
    }

    /**
     * Keeps the snapshots before the first segment: they belong to deleted segments that a crash may bring back, and
     * are deleted with them.
     */
    private boolean deleteObsoleteSnapshots() throws IOException {
        SegmentList segments = state.segments;
        return new ProducerSnapshots(state.environment().disk(), state.files.directory()).deleteObsolete(
                offset -> segments.floor(offset) < 0 || segments.hasBaseOffset(offset));
    }
}
