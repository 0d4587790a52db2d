package io.tidemark.replication.partition;

import io.netty.util.collection.LongObjectHashMap;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.replica.LocalReplica;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an unknown producer's second batch from being appended before its first. The log accepts any first sequence
 * number from a producer that it does not know (KIP-360). A producer has several batches in flight: if the first was
 * refused, here or by an earlier leader, and the second were appended, the retried first batch would be out of order
 * for ever, and its records lost (KAFKA-15591).
 *
 * <p>So a batch of an unknown producer with a sequence number other than 0 is refused once with a retriable error. A
 * producer retries refused batches in order, so an earlier batch, if there is one, arrives first. If there is none, the
 * log has forgotten the producer, or the topic was deleted and created again, and the retried batch is accepted. After
 * a refusal, also for other reasons, later batches of the producer are refused until that one has been accepted.
 *
 * <p>Owned by the shard.
 */
final class RefusedFirstBatches {
    /** From so many producers on, any first sequence number of another one is accepted. */
    static final int MAX_PRODUCERS = 1_000;

    /** Sequence numbers wrap around; one is later than another if it is less than half the range after it. */
    private static final int HALF_RANGE = 1 << 30;

    private record FirstBatch(short epoch, int sequence) {
        boolean isBefore(RecordBatch batch) {
            int distance = batch.baseSequence() - sequence & Integer.MAX_VALUE;
            return batch.producerEpoch() == epoch && distance > 0 && distance < HALF_RANGE;
        }
    }

    private final LocalReplica local;
    private @Nullable LongObjectHashMap<FirstBatch> byProducer;

    RefusedFirstBatches(LocalReplica local) {
        this.local = local;
    }

    /** Records a refused batch that will be retried. */
    void refused(ByteBuffer records) {
        RecordBatch batch = new RecordBatch().wrap(records, records.position());
        if (!batch.hasProducerId() || local.log().hasProducer(batch.producerId()))
            return;
        if (byProducer == null)
            byProducer = new LongObjectHashMap<>(2);
        if (isFull())
            byProducer.clear();
        FirstBatch known = byProducer.get(batch.producerId());
        if (known == null || !known.isBefore(batch))
            byProducer.put(batch.producerId(), new FirstBatch(batch.producerEpoch(), batch.baseSequence()));
    }

    /**
     * Returns the error with which a batch must be refused, or {@link Errors#NONE}. The caller reports every refused
     * batch to {@link #refused}.
     */
    Errors check(ByteBuffer records) {
        LongObjectHashMap<FirstBatch> refused = byProducer;
        if (refused == null)
            return mayBeSecond(records) ? Errors.NOT_ENOUGH_REPLICAS : Errors.NONE;
        RecordBatch batch = new RecordBatch().wrap(records, records.position());
        FirstBatch known = refused.get(batch.producerId());
        if (known == null)
            return mayBeSecond(records) && !isFull() ? Errors.NOT_ENOUGH_REPLICAS : Errors.NONE;
        if (known.isBefore(batch) && !local.log().hasProducer(batch.producerId()))
            return Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
        refused.remove(batch.producerId());
        if (refused.isEmpty())
            byProducer = null;
        return Errors.NONE;
    }

    /**
     * Returns whether an earlier batch of the producer may still arrive. Its error, NOT_ENOUGH_REPLICAS, means to every
     * client only that the batch was not written and must be retried.
     */
    private boolean mayBeSecond(ByteBuffer records) {
        if (RecordBatch.baseSequence(records) <= 0)
            return false;
        long producerId = RecordBatch.producerId(records);
        return producerId > RecordBatch.NO_PRODUCER_ID && !local.log().hasProducer(producerId);
    }

    private boolean isFull() {
        return byProducer != null && byProducer.size() >= MAX_PRODUCERS;
    }
}
