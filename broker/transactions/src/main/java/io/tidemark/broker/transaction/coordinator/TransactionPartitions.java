package io.tidemark.broker.transaction.coordinator;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.transaction.state.StoredProducer;
import io.tidemark.broker.transaction.state.StoredTransaction;
import io.tidemark.broker.transaction.state.TransactionRecord;
import io.tidemark.broker.transaction.state.TransactionState;
import io.tidemark.broker.transaction.state.TransactionsState;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.broker.transactional.TransactionalProducer;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Adds partitions to transactions and verifies them. A producer that adds partitions itself backs off for long when its
 * last transaction is still ending, so its request is held here for a moment instead.
 */
final class TransactionPartitions {
    /** How long a request is held until the last transaction has ended. */
    static final int MAX_WAIT_MS = 1_000;

    /** The timer that retries a held request. */
    private record Retry(String transactionalId) {}

    /** A request to add partitions; the first one begins the transaction. */
    private record Addition(TransactionalProducer producer, Collection<TopicPartition> partitions,
            short version, Consumer<Errors> callback) {
        /** Whether the producer sent the request; from version 2 on the partition's leader does. */
        boolean isOfProducer() {
            return version < TransactionEnd.FIRST_WITH_NEW_EPOCH;
        }
    }

    /** By transactional id. At most one each: a producer sends one request after the other. */
    private final Map<String, Addition> held = new HashMap<>();

    /** The ids of the ending transactions that need the controller. */
    private final Set<String> awaitingController = new HashSet<>();

    /**
     * Adds partitions to a producer's transaction, which begins with the first one.
     *
     * @param version the transaction version that the producer uses
     * @param callback called with NONE once the addition is committed
     */
    void add(TransactionalProducer producer, Collection<TopicPartition> partitions, short version,
            CoordinatorStep<TransactionsState, TransactionRecord> step, Consumer<Errors> callback) {
        Addition addition = new Addition(producer, partitions, version, callback);
        Errors error = check(producer, addition.isOfProducer(), step.newest().of(producer.transactionalId()));
        if (addition.isOfProducer() && error == Errors.CONCURRENT_TRANSACTIONS)
            hold(addition, step);
        else if (error == Errors.CONCURRENT_TRANSACTIONS
                && awaitingController.contains(producer.transactionalId()))
            callback.accept(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        else
            add(addition, step);
    }

    private void hold(Addition addition, CoordinatorStep<TransactionsState, TransactionRecord> step) {
        String id = addition.producer().transactionalId();
        Addition before = held.put(id, addition);
        if (before != null)
            before.callback().accept(Errors.CONCURRENT_TRANSACTIONS);
        step.setTimer(new Retry(id), MAX_WAIT_MS);
    }

    /**
     * Called when the end of a transaction has to wait for {@link DeletedTopicMarkers}. Leaders retry
     * CONCURRENT_TRANSACTIONS only for the time of one round of markers, so they get an error that they retry longer.
     */
    void onAwaitingController(String id) {
        awaitingController.add(id);
    }

    /** Called when a transaction has ended, just before its last record is appended. */
    void onTransactionEnded(String id, CoordinatorStep<TransactionsState, TransactionRecord> step) {
        awaitingController.remove(id);
        if (held.containsKey(id))
            step.setTimer(new Retry(id), 0);
    }

    boolean onTimer(Object name, CoordinatorStep<TransactionsState, TransactionRecord> step) {
        if (!(name instanceof Retry(String id)))
            return false;
        Addition addition = held.remove(id);
        if (addition != null)
            add(addition, step);
        return true;
    }

    /** Fails all held requests. */
    void end(Errors why) {
        List<Addition> all = List.copyOf(held.values());
        held.clear();
        all.forEach(each -> each.callback().accept(why));
    }

    private static void add(Addition addition, CoordinatorStep<TransactionsState, TransactionRecord> step) {
        TransactionalProducer producer = addition.producer();
        Consumer<Errors> callback = addition.callback();
        String id = producer.transactionalId();
        StoredTransaction known = step.newest().of(id);
        Errors error = check(producer, addition.isOfProducer(), known);
        if (known == null || error != Errors.NONE)
            callback.accept(error);
        else if (known.state() == TransactionState.ONGOING
                && isCommitted(producer, addition.partitions(), step))
            callback.accept(Errors.NONE);
        else
            step.append(
                    List.of(new TransactionRecord(id,
                            known.with(addition.partitions(), addition.version(), step.wallMs()))),
                    (failure, _) -> callback.accept(failure));
    }

    /** Returns NONE if a partition is part of a producer's transaction, otherwise the reason. */
    Errors verify(TransactionalProducer producer, TopicPartition partition,
            CoordinatorStep<TransactionsState, TransactionRecord> step) {
        StoredTransaction known = step.newest().of(producer.transactionalId());
        Errors error = check(producer, false, known);
        if (known == null || error != Errors.NONE)
            return error;
        if (known.state() != TransactionState.ONGOING || !known.partitions().contains(partition))
            return Errors.TRANSACTION_ABORTABLE;
        return isCommitted(producer, List.of(partition), step) ? Errors.NONE
                : Errors.CONCURRENT_TRANSACTIONS;
    }

    private static Errors check(TransactionalProducer producer, boolean isOfProducer,
            @Nullable StoredTransaction known) {
        if (known == null)
            return Errors.INVALID_PRODUCER_ID_MAPPING;
        if (!isOfProducer && known.wasCurrentBeforeEnd(producer.id(), producer.epoch()))
            // Also when the producer continues with another id: the leader returns the error to it, so that it can
            // abort.
            return Errors.PRODUCER_FENCED;
        StoredProducer current = known.producer();
        boolean hasNextId = known.state().isPrepared() && producer.id() == current.nextId()
                && current.nextId() != StoredProducer.NO_ID;
        if (hasNextId)
            return Errors.CONCURRENT_TRANSACTIONS;
        if (producer.id() != current.id())
            return Errors.INVALID_PRODUCER_ID_MAPPING;
        if (producer.epoch() != current.epoch())
            return Errors.PRODUCER_FENCED;
        if (known.state().isPrepared())
            return Errors.CONCURRENT_TRANSACTIONS;
        return current.isReservedForMarkers() && known.state() != TransactionState.ONGOING
                ? Errors.PRODUCER_FENCED
                : Errors.NONE;
    }

    /** Whether the partitions are part of the transaction by a committed record. */
    private static boolean isCommitted(TransactionalProducer producer, Collection<TopicPartition> partitions,
            CoordinatorStep<TransactionsState, TransactionRecord> step) {
        StoredTransaction safe = step.committed().of(producer.transactionalId());
        return safe != null && safe.state() == TransactionState.ONGOING
                && safe.producer().id() == producer.id()
                && safe.producer().epoch() == producer.epoch() && safe.partitions().containsAll(partitions);
    }
}
