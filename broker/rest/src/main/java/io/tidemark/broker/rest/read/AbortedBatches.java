package io.tidemark.broker.rest.read;

import io.tidemark.replication.record.RecordBatch;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.jspecify.annotations.Nullable;

/** Tells which batches of a fetch response belong to aborted transactions. Owned by one thread. */
final class AbortedBatches {
    private final Queue<AbortedTransaction> upcoming = new PriorityQueue<>(
            Comparator.comparingLong(AbortedTransaction::firstOffset));
    private final Set<Long> abortedProducers = new HashSet<>();

    AbortedBatches(@Nullable List<AbortedTransaction> transactions) {
        if (transactions != null)
            upcoming.addAll(transactions);
    }

    /** Returns whether a batch has records for the reader. Must be called for all batches, in order. */
    boolean advance(RecordBatch batch) {
        while (!upcoming.isEmpty() && upcoming.element().firstOffset() <= batch.lastOffset())
            abortedProducers.add(upcoming.remove().producerId());
        // The next marker of a producer whose transaction was aborted is the one that aborts it.
        if (batch.isControl())
            abortedProducers.remove(batch.producerId());
        return !batch.isControl()
                && !(batch.isTransactional() && abortedProducers.contains(batch.producerId()));
    }
}
