package io.tidemark.broker.peer;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/**
 * An epoch of an idempotent producer, with its next sequence in each partition that it has written to. A leader recognizes
 * a batch by these, and stores it once however often it is sent.
 *
 * <p>The leader would also take other records with the same sequence for a duplicate, and drop them. So a partition gets
 * its next batch only when the outcome of the last one is known. If it stays unknown, the producer needs a new epoch.
 *
 * <p>Used by one thread at a time.
 */
public final class ProducerSession {
    private final @Nullable String transactionalId;
    private final long producerId;
    private final short epoch;
    private final Map<TopicIdPartition, Integer> nextSequences = new HashMap<>();
    private final Set<TopicIdPartition> unsettled = new HashSet<>();

    /** @param transactionalId null unless the batches belong to a transaction */
    public ProducerSession(@Nullable String transactionalId, long producerId, short epoch) {
        this.transactionalId = transactionalId;
        this.producerId = producerId;
        this.epoch = epoch;
    }

    public @Nullable String transactionalId() {
        return transactionalId;
    }

    public long producerId() {
        return producerId;
    }

    public short epoch() {
        return epoch;
    }

    /** Begins a partition's next batch; returns false if the outcome of its last one is not known. */
    boolean tryBegin(TopicIdPartition partition) {
        return unsettled.add(partition);
    }

    /** Returns the batch that was begun, for one attempt. */
    MemoryRecords batch(TopicIdPartition partition, List<SimpleRecord> records) {
        int sequence = nextSequences.getOrDefault(partition, 0);
        SimpleRecord[] all = records.toArray(SimpleRecord[]::new);
        return transactionalId == null
                ? MemoryRecords.withIdempotentRecords(Compression.NONE, producerId, epoch, sequence, all)
                : MemoryRecords.withTransactionalRecords(Compression.NONE, producerId, epoch, sequence, all);
    }

    /** Ends the batch that was begun, of which all records are stored, or certainly none. */
    void settle(TopicIdPartition partition, int storedRecords) {
        nextSequences.merge(partition, storedRecords, DefaultRecordBatch::incrementSequence);
        unsettled.remove(partition);
    }
}
