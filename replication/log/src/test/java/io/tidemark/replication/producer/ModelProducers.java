package io.tidemark.replication.producer;

import io.tidemark.replication.record.AppendOutcome;
import io.tidemark.replication.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The rules of {@link ProducerStates} with plain collections, for sequence numbers that do not wrap around. */
final class ModelProducers {
    record Batch(int firstSequence, int lastSequence, long firstOffset, long lastOffset, long timestampMs) {}

    /** A producer with all batches of its epoch. */
    static final class Producer {
        final List<Batch> batches = new ArrayList<>();
        boolean isKey;
        short epoch = -1;
        int coordinatorEpoch = -1;
        long lastTimestampMs;
        long lastUsedMs;
        long transactionFirstOffset = -1;

        List<Batch> retained() {
            return batches.subList(Math.max(0, batches.size() - 5), batches.size());
        }

        long lastOffset() {
            return batches.isEmpty() ? -1 : batches.getLast().lastOffset();
        }

        int nextSequence() {
            return batches.isEmpty() ? 0 : batches.getLast().lastSequence() + 1;
        }

        boolean isIdle() {
            return transactionFirstOffset < 0;
        }
    }

    private final Map<Long, Producer> producers = new TreeMap<>();
    private final int maxProducers;

    ModelProducers(int maxProducers) {
        this.maxProducers = maxProducers;
    }

    @Nullable
    Producer get(long producerId) {
        return producers.get(producerId);
    }

    /** Returns the duplicate, the error, or {@link Errors#NONE}. */
    Object check(RecordBatch batch) {
        Producer known = producers.get(batch.producerId());
        if (known == null)
            return Errors.NONE;
        boolean isSameEpoch = batch.producerEpoch() == known.epoch;
        AppendOutcome duplicate = isSameEpoch ? duplicate(known, batch) : null;
        if (duplicate != null)
            return duplicate;
        if (batch.producerEpoch() < known.epoch)
            return Errors.INVALID_PRODUCER_EPOCH;
        if (batch.baseSequence() != (isSameEpoch ? known.nextSequence() : 0))
            return Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
        return known.isIdle() || batch.isTransactional() ? Errors.NONE : Errors.INVALID_TXN_STATE;
    }

    private static @Nullable AppendOutcome duplicate(Producer known, RecordBatch batch) {
        for (Batch each : known.retained()) {
            if (each.firstSequence() == batch.baseSequence() && each.lastSequence() == batch.lastSequence())
                return new AppendOutcome.Duplicate(each.firstOffset(), each.lastOffset(), each.timestampMs());
        }
        boolean isOld = !known.batches.isEmpty()
                && batch.baseSequence() >= known.batches.getFirst().firstSequence()
                && batch.lastSequence() < known.retained().getFirst().firstSequence();
        return isOld ? new AppendOutcome.Duplicate(-1, known.retained().getFirst().firstOffset() - 1, -1)
                : null;
    }

    void append(RecordBatch batch, long nowMs) {
        boolean isKey = DerivedProducerIds.isKey(batch.producerId());
        if (!isKey && !producers.containsKey(batch.producerId())
                && producers.values().stream().filter(each -> !each.isKey).count() >= maxProducers)
            removeOldest();
        Producer producer = producers.computeIfAbsent(batch.producerId(), _ -> new Producer());
        producer.isKey = isKey;
        if (producer.epoch != batch.producerEpoch())
            producer.batches.clear();
        producer.epoch = batch.producerEpoch();
        producer.lastTimestampMs = batch.maxOrBaseTimestamp();
        producer.lastUsedMs = nowMs;
        if (batch.isControl()) {
            producer.coordinatorEpoch = Objects.requireNonNull(TransactionMarker.read(batch))
                    .coordinatorEpoch();
            producer.transactionFirstOffset = -1;
            return;
        }
        producer.batches.add(new Batch(batch.baseSequence(), batch.lastSequence(), batch.baseOffset(),
                batch.lastOffset(), batch.maxOrBaseTimestamp()));
        if (batch.isTransactional() && producer.isIdle())
            producer.transactionFirstOffset = batch.baseOffset();
    }

    private void removeOldest() {
        List<Long> offsets = producers.values().stream().filter(each -> !each.isKey && each.isIdle())
                .map(Producer::lastOffset).sorted().toList();
        long last = offsets.get(Math.min(maxProducers / 8, offsets.size() - 1));
        producers.values().removeIf(each -> !each.isKey && each.isIdle() && each.lastOffset() <= last);
    }

    int expire(boolean ofKeys, long nowMs, long expirationMs) {
        int before = producers.size();
        producers.values().removeIf(
                each -> each.isKey == ofKeys && each.isIdle() && nowMs - each.lastUsedMs >= expirationMs);
        return before - producers.size();
    }

    /** Returns the same text as {@link ProducerStates#toString}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        producers.forEach((id, each) -> {
            text.append(
                    "producer " + id + " epoch " + each.epoch + " coordinator epoch " + each.coordinatorEpoch
                            + " last timestamp " + each.lastTimestampMs + " transaction from "
                            + each.transactionFirstOffset);
            for (Batch batch : each.retained())
                text.append(" [sequence to " + batch.lastSequence() + " at " + batch.firstOffset() + ".."
                        + batch.lastOffset() + " time " + batch.timestampMs() + "]");
            text.append('\n');
        });
        return text.toString();
    }
}
