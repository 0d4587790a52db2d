package io.tidemark.broker.transaction.coordinator;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.transaction.state.StoredProducer;
import io.tidemark.broker.transaction.state.StoredTransaction;
import io.tidemark.broker.transaction.state.TransactionRecord;
import io.tidemark.broker.transaction.state.TransactionState;
import io.tidemark.broker.transaction.state.TransactionsState;
import io.tidemark.broker.transactional.TransactionEnd;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Handles EndTxn requests. From transaction version 2 on (KIP-890) each end gives the producer the next epoch, so that
 * a repeated request is not mistaken for the end of the next transaction.
 */
final class EndTxnRequests {
    private final TransactionCompletion completion;

    EndTxnRequests(TransactionCompletion completion) {
        this.completion = completion;
    }

    /**
     * Commits or aborts a transaction.
     *
     * @param bumpsEpoch whether the producer continues with the next epoch (transaction version 2)
     * @param freshId an unused producer id; -1 until it is known that one is needed
     * @param callback called with an empty value when a fresh id is needed: the request is then repeated with one
     */
    void end(EndTxnRequestData request, boolean bumpsEpoch, long freshId,
            CoordinatorStep<TransactionsState, TransactionRecord> step,
            Consumer<Optional<EndTxnResponseData>> callback) {
        StoredTransaction known = step.newest().of(request.transactionalId());
        Errors error = bumpsEpoch ? checkWithEpochBump(request, known)
                : checkWithoutEpochBump(request, known);
        if (known == null || error != Errors.NONE)
            callback.accept(Optional.of(new EndTxnResponseData().setErrorCode(error.code())));
        else if (known.state().isComplete() && (!bumpsEpoch || isRetry(request, known)))
            callback.accept(Optional.of(response(known.producer(), bumpsEpoch)));
        else if (bumpsEpoch && known.producer().isEpochExhausted() && freshId == StoredProducer.NO_ID)
            callback.accept(Optional.empty());
        else
            end(request, known, bumpsEpoch ? known.producer().ending(freshId) : known.producer(),
                    bumpsEpoch, step, callback);
    }

    /**
     * Whether the request is a retry after the end of the transaction, and the producer can continue with its current
     * epoch.
     */
    private static boolean isRetry(EndTxnRequestData request, StoredTransaction known) {
        return !known.producer().isReservedForMarkers()
                && known.wasCurrentBeforeEnd(request.producerId(), request.producerEpoch());
    }

    private void end(EndTxnRequestData request, StoredTransaction known, StoredProducer producer,
            boolean bumpsEpoch, CoordinatorStep<TransactionsState, TransactionRecord> step,
            Consumer<Optional<EndTxnResponseData>> callback) {
        short version = bumpsEpoch ? TransactionEnd.FIRST_WITH_NEW_EPOCH : 0;
        long nowMs = step.wallMs();
        // A producer without an open transaction may abort to get another epoch; then no partition needs a marker.
        boolean hasBegun = known.state() == TransactionState.ONGOING;
        StoredTransaction begun = hasBegun ? known : known.with(List.of(), version, nowMs);
        StoredTransaction prepared = begun.prepared(request.committed(), producer, nowMs);
        completion.prepare(request.transactionalId(), prepared, step,
                error -> callback.accept(Optional
                        .of(error == Errors.NONE ? response(producer, bumpsEpoch)
                                : new EndTxnResponseData().setErrorCode(error.code()))));
    }

    /**
     * The response after a transaction has ended; from request version 5 on it has the producer's next id and epoch.
     */
    private static EndTxnResponseData response(StoredProducer producer, boolean bumpsEpoch) {
        EndTxnResponseData response = new EndTxnResponseData();
        if (!bumpsEpoch)
            return response;
        return producer.nextId() == StoredProducer.NO_ID
                ? response.setProducerId(producer.id()).setProducerEpoch(producer.epoch())
                : response.setProducerId(producer.nextId()).setProducerEpoch((short) 0);
    }

    // ---- checks

    private static Errors checkWithoutEpochBump(EndTxnRequestData request,
            @Nullable StoredTransaction known) {
        if (known != null && known.wasCurrentBeforeEnd(request.producerId(), request.producerEpoch()))
            // The transaction timed out; with the last epoch the transactional id may have another producer id since.
            return Errors.PRODUCER_FENCED;
        if (known == null || request.producerId() != known.producer().id())
            return Errors.INVALID_PRODUCER_ID_MAPPING;
        if (request.producerEpoch() != known.producer().epoch())
            return Errors.PRODUCER_FENCED;
        return known.state() == TransactionState.ONGOING ? Errors.NONE : checkRepeated(request, known);
    }

    private static Errors checkWithEpochBump(EndTxnRequestData request, @Nullable StoredTransaction known) {
        if (known == null)
            return Errors.INVALID_PRODUCER_ID_MAPPING;
        if (known.wasCurrentBeforeEnd(request.producerId(), request.producerEpoch()))
            // A producer never sends both for one transaction: the one that it wants to commit was aborted by its
            // timeout.
            return known.state() == TransactionState.COMPLETE_ABORT && request.committed()
                    ? Errors.PRODUCER_FENCED
                    : checkRepeated(request, known);
        StoredProducer now = known.producer();
        boolean isNext = known.state().isPrepared() && request.producerId() == now.nextId();
        if (request.producerId() != now.id() && !isNext)
            return Errors.INVALID_PRODUCER_ID_MAPPING;
        if (request.producerEpoch() != (isNext ? 0 : now.epoch()))
            return Errors.PRODUCER_FENCED;
        if (known.state().isPrepared())
            // The producer continues with its next transaction while the last one is still ending.
            return Errors.CONCURRENT_TRANSACTIONS;
        return known.state() == TransactionState.ONGOING || !request.committed() ? Errors.NONE
                : Errors.INVALID_TXN_STATE;
    }

    /** Checks a repeated request, whose result may differ from that of the first one. */
    private static Errors checkRepeated(EndTxnRequestData request, StoredTransaction known) {
        if (known.state().isPrepared())
            return Errors.CONCURRENT_TRANSACTIONS;
        return known.state() == TransactionState.EMPTY || known.state().isCommit() != request.committed()
                ? Errors.INVALID_TXN_STATE
                : Errors.NONE;
    }
}
