package io.tidemark.replication.producer;

import io.tidemark.replication.record.AppendOutcome.Refused;
import io.tidemark.replication.record.RecordBatch;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Checks a batch of a known producer (KIP-98, KIP-360); each method returns null if the batch is valid. The order of
 * the calls is part of the protocol: fenced, out of order, outside of the transaction.
 */
final class ProducerChecks {
    private ProducerChecks() {}

    /** Rejects a batch of an older epoch: it is from a zombie. */
    static @Nullable Refused fenced(RecordBatch batch, ProducerState state) {
        if (batch.producerEpoch() >= state.producerEpoch())
            return null;
        return refused(Errors.INVALID_PRODUCER_EPOCH, batch,
                "is fenced: epoch " + state.producerEpoch() + " is known");
    }

    /** Rejects a batch that neither continues the producer's sequence nor begins that of a new epoch. */
    static @Nullable Refused outOfOrder(RecordBatch batch, ProducerState state) {
        if (state.producerEpoch() == ProducerState.NO_EPOCH)
            return null;
        boolean isSameEpoch = batch.producerEpoch() == state.producerEpoch();
        int expected = isSameEpoch ? RecordBatch.sequenceAfter(state.lastSequence(), 1) : 0;
        if (batch.baseSequence() == expected)
            return null;
        return refused(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, batch,
                "sent sequence number " + batch.baseSequence() + ", and " + expected + " must come next"
                        + (isSameEpoch ? "" : ", the first of a new epoch after " + state.producerEpoch()));
    }

    /** Rejects a batch outside of a transaction while the producer has one open. */
    static @Nullable Refused outsideOfTransaction(RecordBatch batch,
            ProducerState state) {
        if (!state.hasOpenTransaction() || batch.isTransactional())
            return null;
        return refused(Errors.INVALID_TXN_STATE, batch, "has a transaction open since offset "
                + state.transactionFirstOffset() + " and sent a batch outside of it");
    }

    static Refused refused(Errors error, RecordBatch batch, String what) {
        return new Refused(error,
                "producer " + batch.producerId() + " of epoch " + batch.producerEpoch() + " " + what);
    }
}
