package io.tidemark.replication.compaction;

import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.producer.TransactionMarker;
import io.tidemark.replication.record.RecordBatch;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.InvalidRecordException;
import org.jspecify.annotations.Nullable;

/**
 * Determines for compaction, batch by batch from the beginning of a log, which batches belong to aborted transactions
 * and which markers belong to transactions without remaining batches. A marker must be kept as long as its transaction
 * has batches: without it a reader of committed records would treat later records of the same producer as aborted too.
 * Used by one thread at a time.
 */
final class CleanedTransactionMetadata {
    /** An aborted transaction that has begun before the current batch and has not ended yet. */
    private static final class Open {
        final AbortedTransaction transaction;
        boolean hasBatches;

        Open(AbortedTransaction transaction) {
            this.transaction = transaction;
        }
    }

    private final Queue<AbortedTransaction> upcoming;
    private final Map<Long, Open> aborted = new HashMap<>();
    private final Set<Long> committed = new HashSet<>();
    private final Consumer<AbortedTransaction> onKept;

    /**
     * Creates the state for a pass that begins at an offset.
     *
     * @param all the aborted transactions of the log that end at {@code fromOffset} or later
     * @param onKept called with each aborted transaction that has ended and still has batches
     */
    CleanedTransactionMetadata(List<AbortedTransaction> all, long fromOffset,
            Consumer<AbortedTransaction> onKept) {
        this.upcoming = new ArrayDeque<>(all.stream().filter(each -> each.lastOffset() >= fromOffset)
                .sorted(Comparator.comparingLong(AbortedTransaction::firstOffset)).toList());
        this.onKept = onKept;
    }

    /** Whether the next batch, a data batch, belongs to an aborted transaction. */
    boolean isAborted(RecordBatch batch) {
        if (!batch.isTransactional())
            return false;
        advanceTo(batch.lastOffset());
        Open open = aborted.get(batch.producerId());
        if (open == null)
            committed.add(batch.producerId());
        else
            open.hasBatches = true;
        return open != null;
    }

    /** Whether the next batch, a control batch that is wholly in memory, ends no transaction with remaining batches. */
    boolean isObsoleteMarker(RecordBatch batch) {
        advanceTo(batch.lastOffset());
        TransactionMarker marker = marker(batch);
        if (marker == null)
            return batch.recordCount() == 0;
        if (!marker.isAbort())
            return !committed.remove(batch.producerId());
        Open open = aborted.remove(batch.producerId());
        if (open == null || !open.hasBatches)
            return true;
        onKept.accept(open.transaction);
        return false;
    }

    private static @Nullable TransactionMarker marker(RecordBatch batch) {
        try {
            return TransactionMarker.read(batch);
        } catch (InvalidRecordException otherControlRecord) {
            return null;
        }
    }

    private void advanceTo(long offset) {
        for (AbortedTransaction next = upcoming.peek(); next != null
                && next.firstOffset() <= offset; next = upcoming.peek()) {
            aborted.put(next.producerId(), new Open(next));
            upcoming.remove();
        }
    }
}
