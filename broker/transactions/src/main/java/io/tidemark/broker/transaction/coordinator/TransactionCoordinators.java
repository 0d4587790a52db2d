package io.tidemark.broker.transaction.coordinator;

import io.tidemark.broker.coordinator.CoordinatorKind;
import io.tidemark.broker.coordinator.CoordinatorRuntime;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.transaction.MarkerWriter;
import io.tidemark.broker.transaction.TransactionKeys;
import io.tidemark.broker.transaction.state.StoredProducer;
import io.tidemark.broker.transaction.state.TransactionLogFormat;
import io.tidemark.broker.transaction.state.TransactionRecord;
import io.tidemark.broker.transaction.state.TransactionsState;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.broker.transactional.TransactionalProducer;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.record.MarkerKept;
import io.tidemark.common.port.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * The transactions that this broker coordinates: those whose partition of {@code __transaction_state} it leads.
 * Thread-safe; each callback is called once, on any thread. Without a coordinator here the response has
 * NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS or COORDINATOR_NOT_AVAILABLE.
 */
public final class TransactionCoordinators {
    /** How long an append waits for the replicas before it fails. */
    private static final int APPEND_TIMEOUT_MS = 5_000;

    /** From this version of EndTxn on, the end of a transaction gives the producer its next epoch. */
    private static final short FIRST_WITH_EPOCH_BUMP = 5;

    private record StateAt(TransactionsState state, long wallMs) {}

    private final CoordinatorRuntime<TransactionStateMachine, TransactionsState, TransactionRecord> runtime;
    private final Executor io;
    private final MarkerWriter markerWriter;
    private final DeletedTopicMarkers deletedTopics;
    private final Consumer<LongConsumer> producerIds;

    /**
     * Creates coordinators that start when this broker begins to lead their partitions.
     *
     * @param replicas the partitions; not started yet
     * @param io threads that may block
     * @param markerWriter writes transaction markers to the partitions
     * @param producerIds supplies an unused producer id, or -1 when there is none in time
     */
    public TransactionCoordinators(NodeConfig config, ReplicaHost replicas, MetadataCache images, Clock clock,
            Executor io, MarkerWriter markerWriter, Consumer<LongConsumer> producerIds,
            MemoryBudgets budgets, DeletedTopicMarkers deletedTopics) {
        this.deletedTopics = deletedTopics;
        this.io = io;
        this.markerWriter = markerWriter;
        this.producerIds = producerIds;
        TransactionSettings settings = TransactionSettings.of(config);
        runtime = new CoordinatorRuntime<>(
                new CoordinatorKind<>(Topic.TRANSACTION_STATE_TOPIC_NAME, new TransactionLogFormat(),
                        leaderEpoch -> new TransactionStateMachine(settings, leaderEpoch, this::sendMarkers,
                                deletedTopics, this::requestProducerId, new TransactionalIdBudget(budgets)),
                        Compression.NONE, APPEND_TIMEOUT_MS,
                        config.get(TransactionKeys.TRANSACTION_STATE_LOG_LOAD_BUFFER_SIZE))
                        .charging(budgets.of(StateKind.TRANSACTIONS), TransactionsState::sizeInBytes),
                replicas, images, clock, io);
    }

    private void sendMarkers(String transactionalId, TransactionEnd end, Set<TopicPartition> partitions) {
        markerWriter.write(end, partitions,
                outcome -> runtime.submitInternal(transactionalId, (machine, step) -> {
                    List<MarkerKept> missing = deletedTopics.missing(end, step.newest().of(transactionalId));
                    if (missing.isEmpty())
                        machine.completion().onMarkersWritten(transactionalId, end, outcome, step);
                    else // The markers are then sent again, since a topic may have been undeleted meanwhile.
                        deletedTopics.store(missing, () -> runtime.submitInternal(transactionalId,
                                (same, later) -> same.completion().onMarkersWritten(transactionalId, end,
                                        Map.of(), later)));
                }));
    }

    private void requestProducerId(String transactionalId) {
        producerIds.accept(freshId -> {
            // Without an id the next check for timed-out transactions tries again.
            if (freshId != StoredProducer.NO_ID)
                runtime.submitInternal(transactionalId,
                        (machine, step) -> machine.completion().abortIfTimedOut(transactionalId,
                                freshId, step));
        });
    }

    /** Whether a transactional id is valid: not empty, and short enough for the log. */
    public static boolean isPossible(String transactionalId) {
        return !transactionalId.isEmpty() && FieldWriter.fits(transactionalId);
    }

    // ---- requests of producers

    /** Assigns the request's transactional id to a producer. */
    public void init(InitProducerIdRequestData request, Consumer<InitProducerIdResponseData> callback) {
        withId((freshId, then) -> runtime.submit(request.transactionalId(),
                (machine, step, result) -> machine.initProducerIdRequests().init(request, freshId,
                        step, result),
                error -> Optional.of(InitProducerIdRequests.refusal(error)), then),
                () -> InitProducerIdRequests.refusal(Errors.COORDINATOR_LOAD_IN_PROGRESS), callback);
    }

    /** Commits or aborts a transaction. */
    public void end(EndTxnRequestData request, short version, Consumer<EndTxnResponseData> callback) {
        withId((freshId, then) -> runtime.submit(request.transactionalId(),
                (machine, step, result) -> {
                    if (!request.committed()
                            || !machine.commitPause().defers(() -> end(request, version, callback)))
                        machine.endTxnRequests().end(request,
                                version >= FIRST_WITH_EPOCH_BUMP, freshId, step, result);
                },
                error -> Optional.of(new EndTxnResponseData().setErrorCode(error.code())), then),
                () -> new EndTxnResponseData().setErrorCode(Errors.COORDINATOR_LOAD_IN_PROGRESS.code()),
                callback);
    }

    /** Runs a request without a new producer id, since few need one, and repeats it with one when needed. */
    private <T> void withId(BiConsumer<Long, Consumer<Optional<T>>> request, Supplier<T> noId,
            Consumer<T> callback) {
        request.accept(StoredProducer.NO_ID, result -> result.ifPresentOrElse(callback,
                () -> producerIds.accept(freshId -> {
                    if (freshId == StoredProducer.NO_ID)
                        callback.accept(noId.get());
                    else
                        request.accept(freshId, retried -> callback.accept(retried.orElseThrow()));
                })));
    }

    /** Adds partitions to a producer's transaction. */
    public void add(TransactionalProducer producer, Collection<TopicPartition> partitions, short version,
            Consumer<Errors> callback) {
        runtime.submit(producer.transactionalId(),
                (machine, step, result) -> machine.partitions().add(producer, partitions, version,
                        step, result),
                error -> error, callback);
    }

    /** Verifies for each partition whether it is part of a producer's transaction. */
    public void verify(TransactionalProducer producer, List<TopicPartition> partitions,
            Consumer<List<Errors>> callback) {
        runtime.<List<Errors>>submit(producer.transactionalId(),
                (machine, step, result) -> result.accept(partitions.stream()
                        .map(each -> machine.partitions().verify(producer, each, step)).toList()),
                error -> partitions.stream().map(_ -> error).toList(), callback);
    }

    // ---- requests of operators

    /** Returns the means by which a backup finds a moment without a partial commit. */
    public CommitPauses commitPauses() {
        return new CommitPauses(runtime);
    }

    /** Describes the transaction of a transactional id. */
    public void describe(String transactionalId,
            Consumer<DescribeTransactionsResponseData.TransactionState> callback) {
        runtime.submit(transactionalId,
                (_, step, result) -> result
                        .accept(TransactionViews.describe(transactionalId, step.committed())),
                error -> TransactionViews.refusal(transactionalId, error), callback);
    }

    /** Lists the transactions that this broker coordinates. There may be millions, so an I/O thread reads them. */
    public void list(TransactionViews.Filter filter,
            CoordinatorRuntime.QueryCallback<List<ListTransactionsResponseData.TransactionState>> callback) {
        runtime.queryAll((_, step) -> new StateAt(step.committed(), step.wallMs()), (states, error) -> {
            try {
                io.execute(() -> callback.accept(states.stream()
                        .map(each -> TransactionViews.list(filter, each.state(), each.wallMs())).toList(),
                        error));
            } catch (RejectedExecutionException busy) {
                callback.accept(List.of(), Errors.COORDINATOR_LOAD_IN_PROGRESS);
            }
        });
    }
}
