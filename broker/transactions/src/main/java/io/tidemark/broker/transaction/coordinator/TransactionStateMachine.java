package io.tidemark.broker.transaction.coordinator;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.RecordExpiry;
import io.tidemark.broker.coordinator.StateMachine;
import io.tidemark.broker.transaction.state.TransactionRecord;
import io.tidemark.broker.transaction.state.TransactionsState;
import org.apache.kafka.common.protocol.Errors;

/** The state machine of one partition of {@code __transaction_state}: combines the classes of this package. */
final class TransactionStateMachine implements StateMachine<TransactionsState, TransactionRecord> {
    private final TransactionCompletion completion;
    private final EndTxnRequests endTxnRequests;
    private final InitProducerIdRequests initProducerIdRequests;
    private final TransactionPartitions partitions = new TransactionPartitions();
    private final CommitPause commitPause = new CommitPause();
    private final RecordExpiry<TransactionsState, TransactionRecord> expiry;

    TransactionStateMachine(TransactionSettings settings, int leaderEpoch, MarkerDispatcher dispatcher,
            DeletedTopicMarkers deletedTopics, ProducerIdRequests producerIds, TransactionalIdBudget budget) {
        completion = new TransactionCompletion(leaderEpoch, settings.timeoutCheckMs(), dispatcher,
                deletedTopics, producerIds, partitions);
        endTxnRequests = new EndTxnRequests(completion);
        initProducerIdRequests = new InitProducerIdRequests(settings.maxTimeoutMs(), completion, budget);
        expiry = new RecordExpiry<>(settings.idExpirationCheckMs(),
                new TransactionalIdRetention(settings.idExpirationMs()));
    }

    InitProducerIdRequests initProducerIdRequests() {
        return initProducerIdRequests;
    }

    TransactionPartitions partitions() {
        return partitions;
    }

    EndTxnRequests endTxnRequests() {
        return endTxnRequests;
    }

    CommitPause commitPause() {
        return commitPause;
    }

    TransactionCompletion completion() {
        return completion;
    }

    @Override
    public void begin(CoordinatorStep<TransactionsState, TransactionRecord> step) {
        completion.begin(step);
        expiry.begin(step);
    }

    @Override
    public void onTimer(Object name, CoordinatorStep<TransactionsState, TransactionRecord> step) {
        if (!completion.onTimer(name, step) && !partitions.onTimer(name, step)
                && !expiry.onTimer(name, step) && !commitPause.onTimer(name))
            throw new IllegalStateException("Unknown transaction timer: " + name);
    }

    /** Only these two hold requests; all others wait for appends, which have failed before. */
    @Override
    public void end(Errors why) {
        partitions.end(why);
        commitPause.end();
    }
}
