package io.tidemark.broker.rest.read;

import java.util.Comparator;
import org.apache.kafka.common.message.FetchResponseData;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import java.util.PriorityQueue;
import java.util.Queue;
import io.tidemark.replication.record.RecordBatch;
import java.util.Set;

/** Tells which batches of a fetch response belong to aborted transactions. Owned by one thread. */
final class AbortedBatches {
    private final Queue<FetchResponseData.AbortedTransaction> upcoming = new PriorityQueue<>(
            Comparator.comparingLong(FetchResponseData.AbortedTransaction::firstOffset));
    private final Set<Long> abortedProducers = new HashSet<>();

    AbortedBatches(@Nullable List<FetchResponseData.AbortedTransaction> transactions) {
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
        return !batch.isControl() && !(batch.isTransactional() && abortedProducers.contains(batch.producerId()));
    }
}
