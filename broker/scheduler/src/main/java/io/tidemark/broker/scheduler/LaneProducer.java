package io.tidemark.broker.scheduler;

import io.tidemark.broker.coordinator.AwaitedResponse;
import io.tidemark.broker.coordinator.CoordinatorRuntime;
import io.tidemark.broker.peer.Peers;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transactional producer of a lane. It uses Kafka's requests, so its records pass the same checks as any others. After
 * a failure it does not find out what has happened, but {@linkplain #reopen begins again}, which ends the transaction one
 * way or the other. The log then shows the outcome. Owned by the shard.
 */
final class LaneProducer {
    static final String ID_PREFIX = "__scheduler-";

    private static final Logger LOG = LoggerFactory.getLogger(LaneProducer.class);
    /** The versions of KIP-890, in which each transaction has an epoch of its own, and begins with sequence 0. */
    private static final short PRODUCE_VERSION = 13;
    private static final short END_VERSION = 5;
    private static final short INIT_VERSION = 5;
    private static final int PRODUCE_TIMEOUT_MS = 10_000;
    private static final int RESPONSE_TIMEOUT_MS = 15_000;
    /** How long a request is repeated at least. That covers a failover, which then causes no abort. */
    private static final int RETRY_FOR_MS = 3_000;
    private static final int MAX_PAUSE_MS = 200;
    private static final int REOPEN_AFTER_REFUSAL_MS = 5_000;
    /** A successor may have taken the id before this broker has the metadata. To take it back would abort its round. */
    private static final int REOPEN_AFTER_FENCING_MS = 1_000;
    /**
     * A transaction cannot end while one of its partitions is offline. The lane then continues with the next of this many
     * transactional ids.
     */
    private static final int IDS = 16;
    private static final int NEXT_ID_AFTER_MS = 1_000;
    /** When it returns to the first one, which is the one that the next leader aborts at once. */
    private static final int FIRST_ID_AFTER_MS = 60_000;

    /** The errors that a leader returns only before it appends a batch. */
    private static final Set<Errors> BEFORE_APPEND = Set.of(Errors.INVALID_RECORD, Errors.INVALID_TIMESTAMP,
            Errors.MESSAGE_TOO_LARGE, Errors.RECORD_LIST_TOO_LARGE, Errors.POLICY_VIOLATION,
            Errors.TOPIC_AUTHORIZATION_FAILED, Errors.NOT_ENOUGH_REPLICAS, Errors.UNKNOWN_TOPIC_ID,
            Errors.CONCURRENT_TRANSACTIONS);

    /**
     * @param refusals the reasons against single records, by their index
     * @param isRefused whether it is certain that no attempt has stored the batch
     */
    record WriteOutcome(Errors error, String why, long baseOffset, Map<Integer, String> refusals,
            boolean isRefused) {}

    private enum ProducerPhase {
        UNOPENED, OPENING, OPEN, FENCED, CLOSED
    }

    private final Shard shard;
    private final SchedulerContext context;
    private final Peers peers;
    private final String name;
    private final Runnable onOpen;
    private ProducerPhase state = ProducerPhase.UNOPENED;
    private int idNumber;
    private long idChangedMs;
    private long producerId;
    private short producerEpoch;
    private @Nullable String problem;

    LaneProducer(Shard shard, SchedulerContext context, Peers peers, String name, Runnable onOpen) {
        this.shard = shard;
        this.context = context;
        this.peers = peers;
        this.name = name;
        this.onOpen = onOpen;
    }

    private String transactionalId() {
        return ID_PREFIX + name + "-" + idNumber;
    }

    long producerId() {
        return producerId;
    }

    /** Returns whether a batch belongs to its current transaction. */
    boolean hasWritten(@Nullable String transactionalId, RecordBatch batch) {
        return state == ProducerPhase.OPEN && batch.isTransactional() && batch.producerId() == producerId
                && batch.producerEpoch() == producerEpoch && transactionalId().equals(transactionalId);
    }

    /** Returns why it cannot be opened; null unless it is opening. */
    @Nullable
    String problem() {
        return problem;
    }

    // ---- opening

    /** Returns whether a transaction may begin. Otherwise it is being opened. Called between transactions. */
    boolean ensureOpen() {
        if (state == ProducerPhase.OPEN && idNumber > 0 && nowMs() - idChangedMs > FIRST_ID_AFTER_MS) {
            idNumber = 0;
            reopen();
        } else if (state == ProducerPhase.UNOPENED || state == ProducerPhase.FENCED) {
            reopen();
        }
        return state == ProducerPhase.OPEN;
    }

    /** Aborts the transaction unless it is committed, also one of an earlier leader, and gets a new epoch. */
    void reopen() {
        if (state == ProducerPhase.CLOSED)
            return;
        boolean isFenced = state == ProducerPhase.FENCED;
        state = ProducerPhase.OPENING;
        if (isFenced) {
            shard.schedule(REOPEN_AFTER_FENCING_MS, this::reopen);
            return;
        }
        call(this::coordinator, INIT_VERSION, false,
                () -> new InitProducerIdRequestData().setTransactionalId(transactionalId())
                        .setTransactionTimeoutMs(context.transactionTimeoutMs()),
                response -> ((InitProducerIdResponseData) response).errorCode(),
                (_, elapsedMs) -> elapsedMs < NEXT_ID_AFTER_MS,
                this::initialized);
    }

    private void initialized(Errors error, @Nullable ApiMessage response) {
        if (error == Errors.NONE && response instanceof InitProducerIdResponseData producer) {
            producerId = producer.producerId();
            producerEpoch = producer.producerEpoch();
            state = ProducerPhase.OPEN;
            problem = null;
            onOpen.run();
            return;
        }
        String why = "Failed to begin a transaction as " + transactionalId() + ": " + error + "."
                + (error == Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED
                        ? " The brokers need Write on this id." : "");
        if (problem == null)
            LOG.warn("{}", why);
        problem = why;
        if (error == Errors.CONCURRENT_TRANSACTIONS) {
            idNumber = (idNumber + 1) % IDS;
            idChangedMs = nowMs();
        }
        shard.schedule(isRetriable(error) ? 1 : REOPEN_AFTER_REFUSAL_MS, this::reopen);
    }

    private int coordinator() {
        TopicImage topic = context.images().get().topics().topic(Topic.TRANSACTION_STATE_TOPIC_NAME);
        if (topic != null)
            return topic.partitions()
                    .get(CoordinatorRuntime.partitionOf(transactionalId(), topic.partitions().size()))
                    .leader();
        context.createTransactionTopic().run();
        return PartitionImage.NO_LEADER;
    }

    // ---- a transaction

    /**
     * Writes the transaction's only batch for a partition. All attempts have the same sequence, so at most one is stored.
     *
     * @param persists whether to go on beyond the usual time, given whether an attempt may have been stored
     */
    void write(TopicIdPartition to, List<SimpleRecord> records, Predicate<Boolean> persists,
            Consumer<WriteOutcome> callback) {
        // The attempts that were sent and not refused.
        AtomicInteger inDoubt = new AtomicInteger();
        call(() -> leaderOf(to), PRODUCE_VERSION, false, () -> {
            inDoubt.incrementAndGet();
            return produceRequest(to, records);
        }, response -> {
            if (isRefusal(partitionOf(response), leaderOf(to)))
                inDoubt.decrementAndGet();
            return partitionOf(response).errorCode();
        }, (_, elapsedMs) -> elapsedMs < RETRY_FOR_MS || persists.test(inDoubt.get() > 0),
                (error, response) -> callback.accept(
                        response == null
                                ? new WriteOutcome(error, error.name(), -1, Map.of(), inDoubt.get() == 0)
                                : outcome(error, partitionOf(response), inDoubt.get() == 0)));
    }

    /** Only its message tells a disk that has no room from one that has failed during the append. */
    private static boolean isRefusal(PartitionProduceResponse response, int leader) {
        Errors error = Errors.forCode(response.errorCode());
        return BEFORE_APPEND.contains(error) || (error == Errors.KAFKA_STORAGE_ERROR
                && Stream.of(ProduceResult.diskFull(leader), ProduceResult.backlogFull(leader))
                        .anyMatch(each -> Objects.equals(each.message(), response.errorMessage())));
    }

    private int leaderOf(TopicIdPartition id) {
        PartitionImage partition = context.images().get().topics().partition(id.topicId(), id.partition());
        return partition == null ? PartitionImage.NO_LEADER : partition.leader();
    }

    private ProduceRequestData produceRequest(TopicIdPartition to, List<SimpleRecord> records) {
        MemoryRecords batch = MemoryRecords.withTransactionalRecords(Compression.NONE, producerId,
                producerEpoch, 0,
                records.toArray(SimpleRecord[]::new));
        ProduceRequestData request = new ProduceRequestData().setTransactionalId(transactionalId())
                .setAcks((short) ProduceRequest.ALL).setTimeoutMs(PRODUCE_TIMEOUT_MS);
        request.topicData().add(new TopicProduceData().setTopicId(to.topicId())
                .setPartitionData(
                        List.of(new PartitionProduceData().setIndex(to.partition()).setRecords(batch))));
        return request;
    }

    private static PartitionProduceResponse partitionOf(ApiMessage response) {
        return ((ProduceResponseData) response).responses().iterator().next().partitionResponses().getFirst();
    }

    private static WriteOutcome outcome(Errors error, PartitionProduceResponse response, boolean isRefused) {
        String why = response.errorMessage() == null ? error.name() : error + ": " + response.errorMessage();
        Map<Integer, String> refusals = new HashMap<>();
        response.recordErrors().forEach(
                each -> refusals.put(each.batchIndex(),
                        Objects.requireNonNullElse(each.batchIndexErrorMessage(), why)));
        return new WriteOutcome(error, why, response.baseOffset(), refusals, isRefused);
    }

    /** Commits the transaction. After an error it may be committed or not. */
    void commit(Consumer<Errors> callback) {
        end(true, (error, response) -> {
            if (error == Errors.NONE && response instanceof EndTxnResponseData next) {
                producerId = next.producerId();
                producerEpoch = next.producerEpoch();
            }
            callback.accept(error);
        });
    }

    /** Waits for a coordinator as long as the transaction can live, but not for the markers of one that has ended. */
    private void end(boolean commits, BiConsumer<Errors, @Nullable ApiMessage> callback) {
        call(this::coordinator, END_VERSION, !commits,
                () -> new EndTxnRequestData().setTransactionalId(transactionalId()).setProducerId(producerId)
                        .setProducerEpoch(producerEpoch).setCommitted(commits),
                response -> ((EndTxnResponseData) response).errorCode(),
                (error, elapsedMs) -> elapsedMs < RETRY_FOR_MS
                        || (error != Errors.CONCURRENT_TRANSACTIONS
                                && elapsedMs < context.transactionTimeoutMs()),
                callback);
    }

    // ---- requests

    /**
     * Sends a request, and repeats it after retriable errors. After {@link #close} only an abort goes on.
     *
     * @param mayRetry given the error, and the milliseconds since the first attempt
     */
    private void call(IntSupplier broker, short version, boolean isAbort, Supplier<ApiMessage> request,
            Function<ApiMessage, Short> errorCode, BiPredicate<Errors, Long> mayRetry,
            BiConsumer<Errors, @Nullable ApiMessage> callback) {
        long startMs = nowMs();
        new Runnable() {
            @Override
            public void run() {
                if (state == ProducerPhase.CLOSED && !isAbort)
                    return;
                AwaitedResponse<ApiMessage> response = new AwaitedResponse<>(shard, 2 * RESPONSE_TIMEOUT_MS,
                        this::received);
                int to = broker.getAsInt();
                if (to < 0)
                    response.arrived(null);
                else
                    peers.send(to, version, request.get(), RESPONSE_TIMEOUT_MS, response::arrived);
            }

            private void received(@Nullable ApiMessage response) {
                Errors error = response == null ? Errors.NETWORK_EXCEPTION
                        : Errors.forCode(errorCode.apply(response));
                long elapsedMs = nowMs() - startMs;
                if (state == ProducerPhase.OPEN
                        && (error == Errors.INVALID_PRODUCER_EPOCH || error == Errors.PRODUCER_FENCED))
                    state = ProducerPhase.FENCED;
                if (isRetriable(error) && mayRetry.test(error, elapsedMs))
                    shard.schedule(Math.clamp(elapsedMs / 2, 1, MAX_PAUSE_MS), this);
                else if (state != ProducerPhase.CLOSED)
                    callback.accept(error, response);
            }
        }.run();
    }

    private static boolean isRetriable(Errors error) {
        return error == Errors.CONCURRENT_TRANSACTIONS || error.exception() instanceof RetriableException;
    }

    private long nowMs() {
        return context.clock().monotonicMs();
    }

    /** Aborts an open transaction, which holds up the readers of its targets and the next leader. */
    void close(boolean mayBeInTransaction) {
        state = ProducerPhase.CLOSED;
        if (mayBeInTransaction)
            end(false, (_, _) -> {});
    }
}
