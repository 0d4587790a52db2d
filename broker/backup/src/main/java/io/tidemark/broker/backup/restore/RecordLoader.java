package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.LogGap;
import io.tidemark.broker.backup.job.LogLimit;
import io.tidemark.broker.backup.job.RestoreStep;
import io.tidemark.broker.backup.store.LogExtent;
import io.tidemark.replication.cursor.BatchCursor;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.producer.TransactionMarker;
import io.tidemark.replication.record.BatchRewrite;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * Appends a saved log to a read-only partition, from where that ends and up to a limit, with the offsets and epochs of
 * its batches. Used by the thread of its job.
 */
final class RecordLoader implements IntactBlocks.ExtentSink {
    /** What one task of the shard appends, unless a batch is larger. */
    private static final int APPEND_BYTES = 1 << 20;

    private final RestoredLog log;
    private final LogLimit limit;
    private final RestoreStep.OnDamage onDamage;
    private final LogGaps gaps;
    private final BackupJob job;

    /** Where the log ended before this run. */
    private final long resumedOffset;
    private boolean isStopped;

    RecordLoader(RestoredLog log, LogLimit limit, RestoreStep.OnDamage onDamage, LogGaps gaps,
            BackupJob job) {
        this.log = log;
        this.limit = limit;
        this.onDamage = onDamage;
        this.gaps = gaps;
        this.job = job;
        resumedOffset = log.nextOffset();
    }

    /** Whether damage has kept the log from its end. */
    boolean isStopped() {
        return isStopped;
    }

    /** A run that skips damage reads the extents of earlier runs again, to name the gaps that those have left. */
    @Override
    public boolean wants(LogExtent extent) {
        if (isStopped || extent.getBaseOffset() >= limit.getEndOffset())
            return false;
        if (endOf(extent) > resumedOffset || onDamage == RestoreStep.OnDamage.SKIP)
            return true;
        job.advance(extent.getBytes());
        return false;
    }

    private long endOf(LogExtent extent) {
        return Math.min(extent.getEndOffset(), limit.getEndOffset());
    }

    @Override
    public void accept(LogExtent extent, ByteBuffer batches) throws IOException {
        if (isStopped)
            return;
        if (extent.getBaseOffset() > log.nextOffset())
            throw new IOException("Failed to restore " + log.partition()
                    + ": the point lacks its offsets from " + log.nextOffset() + " on.");
        BatchCursor cursor = BatchCursor.of(batches);
        int from = 0;
        while (cursor.next()) {
            RecordBatch batch = cursor.batch();
            int at = cursor.position();
            boolean isUnchanged = isUnchanged(batch);
            if (!isUnchanged || at - from >= APPEND_BYTES) {
                append(batches, from, at);
                from = isUnchanged ? at : at + batch.sizeInBytes();
            }
            if (!isUnchanged)
                replace(batch);
        }
        append(batches, from, cursor.position());
        // Compaction may have removed the offsets before the limit.
        if (extent.getEndOffset() > limit.getEndOffset())
            fillUpTo(limit.getEndOffset(), extent.getLastEpoch());
        job.advance(extent.getBytes());
    }

    private void append(ByteBuffer batches, int from, int to) throws IOException {
        if (to > from)
            log.append(batches.slice(from, to - from));
    }

    private boolean isUnchanged(RecordBatch batch) {
        return batch.baseOffset() >= log.nextOffset() && batch.nextOffset() <= limit.getEndOffset()
                && !(batch.isControl() && batch.baseOffset() >= limit
                        .getAbortedFromOrDefault(batch.producerId(), Long.MAX_VALUE));
    }

    private void replace(RecordBatch batch) throws IOException {
        long end = Math.min(batch.nextOffset(), limit.getEndOffset());
        if (end <= resumedOffset || batch.baseOffset() >= end)
            return;
        if (batch.baseOffset() < log.nextOffset()) {
            // The abort markers of a gap have taken its offsets.
            gaps.extend(log.partition(), batch.baseOffset(), end);
            fillUpTo(end, batch.leaderEpoch());
        } else {
            log.append(SavedBatches.parse(batch, () -> batch.isControl()
                    ? abortInsteadOf(batch) : BatchRewrite.endingBefore(batch, end)));
        }
    }

    /** Returns an abort marker that takes the place of another marker. */
    private static ByteBuffer abortInsteadOf(RecordBatch batch) {
        TransactionMarker marker = TransactionMarker.read(batch);
        return MemoryRecords.withEndTransactionMarker(batch.baseOffset(), batch.maxTimestamp(),
                batch.leaderEpoch(), batch.producerId(), batch.producerEpoch(),
                new EndTransactionMarker(ControlRecordType.ABORT,
                        marker == null ? TransactionMarker.NO_COORDINATOR : marker.coordinatorEpoch()))
                .buffer();
    }

    @Override
    public void lose(LogExtent extent, String cause) throws IOException {
        if (isStopped)
            return;
        long end = endOf(extent);
        LogGap.Builder gap = LogGap.newBuilder().setTopic(log.partition().topic())
                .setPartition(log.partition().partition()).setEndOffset(end).setCause(cause).setObjectCount(1)
                .setBaseOffset(Math.max(extent.getBaseOffset(), end > resumedOffset ? resumedOffset : 0));
        switch (onDamage) {
            case FAIL, UNRECOGNIZED -> throw new DamagedObjectException(cause);
            case STOP_PARTITION -> isStopped = true;
            case SKIP -> skip(extent, gap);
        }
        gaps.add(gap.build());
    }

    private void skip(LogExtent extent, LogGap.Builder gap) throws IOException {
        if (log.nextOffset() < endOf(extent))
            abortOpenTransactions(extent, gap);
        fillUpTo(endOf(extent), extent.getLastEpoch());
        job.advance(extent.getBytes());
    }

    /**
     * The gap may have had the abort marker of any of them, without which the producer's next commit would cover its
     * records. The markers may need more offsets than the gap has; at the log's end, the promotion aborts the rest.
     */
    private void abortOpenTransactions(LogExtent extent, LogGap.Builder gap) throws IOException {
        RestoredLog.LogTail tail = log.tail();
        if (tail.transactions().isEmpty())
            return;
        gap.setAbortedCount(tail.transactions().size()).setAbortedFromOffset(tail.transactions().stream()
                .mapToLong(RestoredLog.UnendedTransaction::firstOffset).min().orElseThrow());
        log.append(aborts(
                tail.transactions().stream().limit(limit.getEndOffset() - log.nextOffset()).toList(),
                log.nextOffset(), tail.lastEpoch(), extent.getMaxTimestampMs()));
    }

    /**
     * Returns an abort marker for each transaction, with consecutive offsets. A marker has no negative time or epoch.
     */
    private static ByteBuffer aborts(List<RestoredLog.UnendedTransaction> transactions, long offset,
            int leaderEpoch,
            long timestampMs) {
        EndTransactionMarker abort = new EndTransactionMarker(ControlRecordType.ABORT,
                TransactionMarker.NO_COORDINATOR);
        List<ByteBuffer> markers = new ArrayList<>();
        for (RestoredLog.UnendedTransaction each : transactions)
            markers.add(MemoryRecords
                    .withEndTransactionMarker(offset + markers.size(), Math.max(0, timestampMs),
                            leaderEpoch, each.producerId(), (short) Math.max(0, each.producerEpoch()), abort)
                    .buffer());
        ByteBuffer joined = ByteBuffer.allocate(markers.stream().mapToInt(ByteBuffer::remaining).sum());
        markers.forEach(joined::put);
        return joined.flip();
    }

    /** Lets the log end at an offset, so that a later run continues there, and no new record gets a lost one's offset. */
    private void fillUpTo(long endOffset, int leaderEpoch) throws IOException {
        if (log.nextOffset() < endOffset)
            log.append(RecordBatch.withoutRecords(endOffset - 1, endOffset - 1, leaderEpoch));
    }
}
