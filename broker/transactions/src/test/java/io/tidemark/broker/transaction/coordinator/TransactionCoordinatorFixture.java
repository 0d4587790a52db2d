package io.tidemark.broker.transaction.coordinator;

import io.tidemark.broker.coordinator.SteppedMachine;
import io.tidemark.broker.transaction.state.StoredTransaction;
import io.tidemark.broker.transaction.state.TransactionLogFormat;
import io.tidemark.broker.transaction.state.TransactionRecord;
import io.tidemark.broker.transaction.state.TransactionState;
import io.tidemark.broker.transaction.state.TransactionsState;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.broker.transactional.TransactionalProducer;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A transaction coordinator for tests, which play the partitions that get its markers. */
final class TransactionCoordinatorFixture {
    static final String ID = "transfers";
    static final int TIMEOUT_MS = 60_000;
    static final int EXPIRATION_MS = 600_000;
    static final int BUDGET_BYTES = 1 << 20;

    private static final TransactionSettings SETTINGS = new TransactionSettings(900_000, 10_000,
            EXPIRATION_MS,
            60_000);

    /** Markers that were sent together. */
    record SentMarkers(String transactionalId, TransactionEnd end, Set<TopicPartition> partitions) {}

    final List<SentMarkers> sentMarkers = new ArrayList<>();
    final SteppedMachine<TransactionsState, TransactionRecord> log;
    final MemoryBudgets budgets = new MemoryBudgets(_ -> BUDGET_BYTES);
    ClusterImage image = ClusterImage.EMPTY;
    final DeletedTopicMarkers deletedTopics = new DeletedTopicMarkers(() -> image, (_, _) -> {});
    final TransactionStateMachine machine;
    private long producerIds = 1_000;

    /** Whether there are new producer ids for timed-out transactions. */
    boolean hasProducerIds = true;

    TransactionCoordinatorFixture() {
        this(TransactionsState.EMPTY, 1, 0);
    }

    /** Starts from the state of an earlier coordinator. */
    TransactionCoordinatorFixture(TransactionsState loaded, int leaderEpoch, long nowMs) {
        machine = new TransactionStateMachine(SETTINGS, leaderEpoch,
                (id, end, partitions) -> sentMarkers.add(new SentMarkers(id, end, partitions)),
                deletedTopics, this::giveProducerId, new TransactionalIdBudget(budgets));
        log = new SteppedMachine<>(new TransactionLogFormat(), machine, loaded, nowMs);
    }

    private void giveProducerId(String transactionalId) {
        if (hasProducerIds)
            log.step(step -> machine.completion().abortIfTimedOut(transactionalId, ++producerIds, step));
    }

    static TopicPartition partition(int number) {
        return new TopicPartition("accounts", number);
    }

    InitProducerIdResponseData init() {
        return init(-1, -1);
    }

    /** Returns the response, which must come at once; supplies a new producer id if one is needed. */
    InitProducerIdResponseData init(long producerId, int epoch) {
        InitProducerIdRequestData request = new InitProducerIdRequestData().setTransactionalId(ID)
                .setTransactionTimeoutMs(TIMEOUT_MS).setProducerId(producerId)
                .setProducerEpoch((short) epoch);
        List<InitProducerIdResponseData> responses = new ArrayList<>();
        log.step(step -> machine.initProducerIdRequests().init(request, -1, step,
                first -> first.ifPresentOrElse(responses::add,
                        () -> log.step(
                                again -> machine.initProducerIdRequests().init(request, ++producerIds, again,
                                        second -> responses.add(second.orElseThrow()))))));
        return responses.getFirst();
    }

    /** Returns a producer that has begun a transaction in these partitions. */
    TransactionalProducer begin(int... partitions) {
        InitProducerIdResponseData given = init();
        TransactionalProducer producer = new TransactionalProducer(ID, given.producerId(),
                given.producerEpoch());
        add(producer, partitions);
        return producer;
    }

    @Nullable
    Errors add(TransactionalProducer producer, int... partitions) {
        List<Errors> responses = add(producer, (short) 2, partitions);
        return responses.isEmpty() ? null : responses.getFirst();
    }

    /** The returned list gets the response, now or later. */
    List<Errors> add(TransactionalProducer producer, short version, int... partitions) {
        List<Errors> responses = new ArrayList<>();
        Collection<TopicPartition> added = new ArrayList<>();
        for (int each : partitions)
            added.add(partition(each));
        log.step(step -> machine.partitions().add(producer, added, version, step, responses::add));
        return responses;
    }

    Errors verify(TransactionalProducer producer, int partition) {
        List<Errors> responses = new ArrayList<>();
        log.step(step -> responses
                .add(machine.partitions().verify(producer, partition(partition), step)));
        return responses.getFirst();
    }

    /** Ends the transaction with an epoch bump; returns null while the append is pending. */
    @Nullable
    EndTxnResponseData end(TransactionalProducer producer, boolean commits) {
        return end(producer, commits, true);
    }

    @Nullable
    EndTxnResponseData end(TransactionalProducer producer, boolean commits, boolean bumpsEpoch) {
        EndTxnRequestData request = new EndTxnRequestData().setTransactionalId(ID)
                .setProducerId(producer.id())
                .setProducerEpoch(producer.epoch()).setCommitted(commits);
        List<EndTxnResponseData> responses = new ArrayList<>();
        log.step(step -> machine.endTxnRequests().end(request, bumpsEpoch, -1, step,
                first -> first.ifPresentOrElse(responses::add,
                        () -> log.step(
                                again -> machine.endTxnRequests().end(request, bumpsEpoch, ++producerIds,
                                        again, second -> responses.add(second.orElseThrow()))))));
        return responses.isEmpty() ? null : responses.getFirst();
    }

    static Errors error(@Nullable EndTxnResponseData response) {
        return Errors.forCode(Objects.requireNonNull(response).errorCode());
    }

    /** Responds to the oldest markers, with the same error for all partitions. */
    void respond(Errors error) {
        SentMarkers first = sentMarkers.removeFirst();
        Map<TopicPartition, Errors> outcome = new HashMap<>();
        first.partitions().forEach(each -> outcome.put(each, error));
        respond(first, outcome);
    }

    void respond(SentMarkers markers, Map<TopicPartition, Errors> outcome) {
        log.step(step -> machine.completion().onMarkersWritten(markers.transactionalId(),
                markers.end(), outcome, step));
    }

    CommitPause commitPause() {
        return machine.commitPause();
    }

    StoredTransaction stored() {
        return Objects.requireNonNull(log.committed().of(ID));
    }

    TransactionState state() {
        return stored().state();
    }
}
