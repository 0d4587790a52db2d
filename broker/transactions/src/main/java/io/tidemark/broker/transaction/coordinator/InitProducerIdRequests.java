package io.tidemark.broker.transaction.coordinator;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.transaction.state.StoredProducer;
import io.tidemark.broker.transaction.state.StoredTransaction;
import io.tidemark.broker.transaction.state.TransactionRecord;
import io.tidemark.broker.transaction.state.TransactionState;
import io.tidemark.broker.transaction.state.TransactionsState;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Handles InitProducerId requests with a transactional id. One producer has the id at a time: each gets a higher epoch,
 * which fences its predecessor, and an open transaction of the predecessor is aborted first. A new id that does not
 * fit into the budget gets POLICY_VIOLATION, which fails the producer's initialization.
 */
final class InitProducerIdRequests {
    private final int maxTimeoutMs;
    private final TransactionCompletion completion;
    private final TransactionalIdBudget budget;

    InitProducerIdRequests(int maxTimeoutMs, TransactionCompletion completion, TransactionalIdBudget budget) {
        this.maxTimeoutMs = maxTimeoutMs;
        this.completion = completion;
        this.budget = budget;
    }

    /**
     * Assigns a transactional id to a producer. A request with the producer's current id and epoch (KIP-360) comes from
     * the same producer, which gets the next epoch unless another one has taken over since.
     *
     * @param freshId an unused producer id; -1 until it is known that one is needed
     * @param callback called with an empty value when a fresh id is needed: the request is then repeated with one
     */
    void init(InitProducerIdRequestData request, long freshId,
            CoordinatorStep<TransactionsState, TransactionRecord> step,
            Consumer<Optional<InitProducerIdResponseData>> callback) {
        if (request.transactionTimeoutMs() <= 0 || request.transactionTimeoutMs() > maxTimeoutMs) {
            refuse(Errors.INVALID_TRANSACTION_TIMEOUT, callback);
            return;
        }
        StoredTransaction known = step.newest().of(request.transactionalId());
        if (known == null && !budget.admits(request.transactionalId()))
            refuse(Errors.POLICY_VIOLATION, callback);
        else if (known == null)
            assignNewId(request, null, freshId, step, callback);
        else if (known.state().isPrepared())
            // The producer retries, and is checked once the transaction has ended.
            refuse(Errors.CONCURRENT_TRANSACTIONS, callback);
        else if (isFenced(request, known))
            refuse(Errors.PRODUCER_FENCED, callback);
        else if (known.state() == TransactionState.ONGOING)
            abort(request, known, freshId, step, callback);
        else
            takeOver(request, known, freshId, step, callback);
    }

    /** Whether the request names a producer id and epoch that are no longer the current ones. */
    private static boolean isFenced(InitProducerIdRequestData request, StoredTransaction known) {
        if (request.producerId() == StoredProducer.NO_ID)
            return false;
        boolean isCurrent = request.producerId() == known.producer().id()
                && request.producerEpoch() == known.producer().epoch();
        // A producer that has begun a transaction since has its response: then this request is a late duplicate.
        boolean mayRetry = known.state() != TransactionState.ONGOING && isRetry(request, known);
        return !isCurrent && !mayRetry;
    }

    /** Whether the request has the previous epoch: the response with the current one, from here or EndTxn, was lost. */
    private static boolean isRetry(InitProducerIdRequestData request, StoredTransaction known) {
        StoredProducer now = known.producer();
        boolean isSameId = request.producerId() == now.id()
                || (request.producerId() == now.previousId() && now.epoch() == 0);
        return known.wasCurrentBeforeEnd(request.producerId(), request.producerEpoch())
                || (isSameId && request.producerEpoch() >= 0 && request.producerEpoch() == now.epochBefore());
    }

    /** Aborts the open transaction. The producer retries until all partitions have the marker. */
    private void abort(InitProducerIdRequestData request, StoredTransaction known, long freshId,
            CoordinatorStep<TransactionsState, TransactionRecord> step,
            Consumer<Optional<InitProducerIdResponseData>> callback) {
        if (known.producer().isEpochExhausted() && freshId == StoredProducer.NO_ID)
            callback.accept(Optional.empty());
        else
            completion.fence(request.transactionalId(), known, freshId, step,
                    error -> refuse(error == Errors.NONE ? Errors.CONCURRENT_TRANSACTIONS : error, callback));
    }

    private static void takeOver(InitProducerIdRequestData request, StoredTransaction known, long freshId,
            CoordinatorStep<TransactionsState, TransactionRecord> step,
            Consumer<Optional<InitProducerIdResponseData>> callback) {
        StoredProducer before = known.producer();
        if (isRetry(request, known) && !before.isReservedForMarkers())
            store(request, before.withRetryEpoch(requestEpoch(request)), step, callback);
        else if (before.isEpochExhausted())
            assignNewId(request, before, freshId, step, callback);
        else
            store(request, before.next(requestEpoch(request)), step, callback);
    }

    private static short requestEpoch(InitProducerIdRequestData request) {
        return request.producerId() == StoredProducer.NO_ID ? StoredProducer.NO_EPOCH
                : request.producerEpoch();
    }

    private static void assignNewId(InitProducerIdRequestData request, @Nullable StoredProducer before,
            long freshId, CoordinatorStep<TransactionsState, TransactionRecord> step,
            Consumer<Optional<InitProducerIdResponseData>> callback) {
        if (freshId == StoredProducer.NO_ID)
            callback.accept(Optional.empty());
        else
            store(request,
                    before == null ? StoredProducer.of(freshId)
                            : before.replacedBy(freshId, requestEpoch(request)),
                    step, callback);
    }

    private static void store(InitProducerIdRequestData request, StoredProducer producer,
            CoordinatorStep<TransactionsState, TransactionRecord> step,
            Consumer<Optional<InitProducerIdResponseData>> callback) {
        String transactionalId = Objects.requireNonNull(request.transactionalId());
        StoredTransaction stored = StoredTransaction.empty(producer, request.transactionTimeoutMs(),
                step.wallMs());
        step.append(List.of(new TransactionRecord(transactionalId, stored)), (error, _) -> {
            if (error == Errors.NONE)
                callback.accept(Optional.of(new InitProducerIdResponseData().setProducerId(producer.id())
                        .setProducerEpoch(producer.epoch())));
            else
                refuse(error, callback);
        });
    }

    private static void refuse(Errors error, Consumer<Optional<InitProducerIdResponseData>> callback) {
        callback.accept(Optional.of(refusal(error)));
    }

    static InitProducerIdResponseData refusal(Errors error) {
        return new InitProducerIdResponseData().setErrorCode(error.code()).setProducerId(StoredProducer.NO_ID)
                .setProducerEpoch(StoredProducer.NO_EPOCH);
    }
}
