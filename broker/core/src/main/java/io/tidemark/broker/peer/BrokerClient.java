package io.tidemark.broker.peer;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.request.ProduceResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/**
 * Sends this broker's requests to a leader or a coordinator. Each attempt finds that broker in the newest metadata, so a
 * request follows a failover. Owned by the shard, which also runs the callbacks.
 */
public final class BrokerClient {
    /** How much longer than a leader's own timeout its response is awaited. A request to a fenced broker fails at once. */
    private static final int RESPONSE_MARGIN_MS = 5_000;

    /** Sends a request once, as {@link Peers#send} does, for a caller with connections of another kind. */
    @FunctionalInterface
    public interface RequestSender {
        /** Runs {@code onUnsent} before the callback if it is certain that the broker has not got the request. */
        void send(int brokerId, short version, ApiMessage request, int timeoutMs, Runnable onUnsent,
                Consumer<@Nullable ApiMessage> callback);
    }

    /** Decides for how long a request is repeated after retriable errors. */
    @FunctionalInterface
    public interface RetryLimit {
        /** Returns whether to try again, so long after the first attempt. */
        boolean permits(Errors error, long elapsedMs);
    }

    /** Decides for how long a write is repeated after retriable errors. */
    @FunctionalInterface
    public interface WriteLimit {
        /** Returns whether to try again. A write is in doubt if an attempt may have stored its batch. */
        boolean permits(boolean isInDoubt, long elapsedMs);
    }

    /**
     * The result of a write.
     *
     * @param error NONE once all replicas in sync have the batch
     * @param message the leader's, if it has sent one
     * @param logAppendTimeMs as in {@link ProduceResult}
     * @param refusals the reasons against single records, by their index
     * @param isRefused whether it is certain that no attempt has stored the batch
     */
    public record WriteOutcome(Errors error, @Nullable String message, long baseOffset, long logAppendTimeMs,
            Map<Integer, String> refusals, boolean isRefused) {
        /** Returns the error with the leader's message. */
        public String why() {
            return describe(error, message);
        }
    }

    private final Shard shard;
    private final Clock clock;
    private final ToIntFunction<TopicIdPartition> leaders;
    private final RequestSender sender;
    private final int writeTimeoutMs;
    private boolean isClosed;

    /**
     * Creates a client.
     *
     * @param peers has connections of its own, since the responses wait for replicas
     * @param writeTimeoutMs how long a leader waits for its replicas
     */
    public BrokerClient(Shard shard, Clock clock, Supplier<ClusterImage> images, Peers peers,
            int writeTimeoutMs) {
        this(shard, clock, partition -> leaderIn(images.get(), partition).orElse(PartitionImage.NO_LEADER),
                (int broker, short version, ApiMessage request, int timeoutMs, Runnable _,
                        Consumer<@Nullable ApiMessage> callback) -> peers.send(broker, version, request,
                                timeoutMs, callback),
                writeTimeoutMs);
    }

    /**
     * Creates a client whose requests take another way, such as the links of a user.
     *
     * @param leaders returns a partition's current leader, or {@link PartitionImage#NO_LEADER}
     */
    public BrokerClient(Shard shard, Clock clock, ToIntFunction<TopicIdPartition> leaders,
            RequestSender sender, int writeTimeoutMs) {
        this.shard = shard;
        this.clock = clock;
        this.leaders = leaders;
        this.sender = sender;
        this.writeTimeoutMs = writeTimeoutMs;
    }

    /**
     * Sends a request, and repeats it after retriable errors.
     *
     * @param broker returns the leader or the coordinator, or {@link PartitionImage#NO_LEADER}
     * @param callback gets the last attempt's error, and its response if there was one
     */
    public void call(IntSupplier broker, short version, Supplier<ApiMessage> request,
            Function<ApiMessage, Short> errorCode, RetryLimit limit,
            BiConsumer<Errors, @Nullable ApiMessage> callback) {
        call(broker, version, request, () -> {}, errorCode, limit, callback);
    }

    private void call(IntSupplier broker, short version, Supplier<ApiMessage> request, Runnable onUnsent,
            Function<ApiMessage, Short> errorCode, RetryLimit limit,
            BiConsumer<Errors, @Nullable ApiMessage> callback) {
        long startMs = clock.monotonicMs();
        int timeoutMs = writeTimeoutMs + RESPONSE_MARGIN_MS;
        new Runnable() {
            private int to;

            @Override
            public void run() {
                if (isClosed)
                    return;
                AwaitedResponse<ApiMessage> response = new AwaitedResponse<>(shard, 2L * timeoutMs,
                        this::received);
                to = broker.getAsInt();
                if (to == PartitionImage.NO_LEADER)
                    response.arrived(null);
                else
                    sender.send(to, version, request.get(), timeoutMs, onUnsent, response::arrived);
            }

            private void received(@Nullable ApiMessage response) {
                Errors error = response != null ? Errors.forCode(errorCode.apply(response))
                        : to == PartitionImage.NO_LEADER ? Errors.LEADER_NOT_AVAILABLE
                                : Errors.NETWORK_EXCEPTION;
                long elapsedMs = clock.monotonicMs() - startMs;
                if (RetryPolicy.isRetriable(error) && limit.permits(error, elapsedMs))
                    shard.schedule(RetryPolicy.AWAITED.pauseMs(elapsedMs), this);
                else if (!isClosed)
                    callback.accept(error, response);
            }
        }.run();
    }

    /** Writes a batch without a producer id. It is sent once, since each further attempt might store it again. */
    public void write(TopicIdPartition to, MemoryRecords batch, Consumer<WriteOutcome> callback) {
        produce(to, null, () -> batch, (_, _) -> false, callback);
    }

    /** Writes a batch of an idempotent producer. All attempts have the same sequence, so at most one is stored. */
    public void write(TopicIdPartition to, ProducerSession producer, List<SimpleRecord> records,
            WriteLimit limit, Consumer<WriteOutcome> callback) {
        if (!producer.tryBegin(to)) {
            callback.accept(outcome(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, null, true));
            return;
        }
        produce(to, producer.transactionalId(), () -> producer.batch(to, records), limit, outcome -> {
            if (outcome.error() == Errors.NONE || outcome.isRefused())
                producer.settle(to, outcome.isRefused() ? 0 : records.size());
            callback.accept(outcome);
        });
    }

    private void produce(TopicIdPartition to, @Nullable String transactionalId, Supplier<MemoryRecords> batch,
            WriteLimit limit, Consumer<WriteOutcome> callback) {
        // The attempts that were sent and not refused.
        AtomicInteger inDoubt = new AtomicInteger();
        call(() -> leaders.applyAsInt(to), ProduceMessages.VERSION, () -> {
            inDoubt.incrementAndGet();
            return ProduceMessages.request(to.topicId(), Map.of(to.partition(), batch.get()), writeTimeoutMs)
                    .setTransactionalId(transactionalId);
        }, inDoubt::decrementAndGet, response -> {
            PartitionProduceResponse result = ProduceMessages.results(response).getFirst();
            // A transaction must not go on after an error of its sequence, as it does after a refusal.
            if (isRefusal(result, leaders.applyAsInt(to)) || (transactionalId == null
                    && result.errorCode() == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER.code()))
                inDoubt.decrementAndGet();
            return result.errorCode();
        }, (_, elapsedMs) -> limit.permits(inDoubt.get() > 0, elapsedMs),
                (error, response) -> callback.accept(outcome(error, response, inDoubt.get() == 0)));
    }

    /** Returns a partition's leader or {@link PartitionImage#NO_LEADER}; empty if there is no such partition. */
    public static OptionalInt leaderIn(ClusterImage image, TopicIdPartition id) {
        PartitionImage partition = image.topics().partition(id.topicId(), id.partition());
        return partition == null ? OptionalInt.empty() : OptionalInt.of(partition.leader());
    }

    /** Some errors can also come after the append, so that only their message shows a refusal. */
    private static boolean isRefusal(PartitionProduceResponse result, int leader) {
        Errors error = Errors.forCode(result.errorCode());
        return RetryPolicy.isBeforeAppend(error) || (error != Errors.NONE && Stream
                .of(ProduceResult.NO_REPLICA, ProduceResult.diskFull(leader),
                        ProduceResult.backlogFull(leader))
                .anyMatch(each -> each.error() == error
                        && Objects.equals(each.message(), result.errorMessage())));
    }

    private static WriteOutcome outcome(Errors error, @Nullable ApiMessage response, boolean isRefused) {
        if (response == null)
            return new WriteOutcome(error, null, -1, -1, Map.of(), isRefused);
        PartitionProduceResponse result = ProduceMessages.results(response).getFirst();
        String why = describe(error, result.errorMessage());
        Map<Integer, String> refusals = new HashMap<>();
        result.recordErrors().forEach(refusal -> refusals.put(refusal.batchIndex(),
                Objects.requireNonNullElse(refusal.batchIndexErrorMessage(), why)));
        return new WriteOutcome(error, result.errorMessage(), result.baseOffset(), result.logAppendTimeMs(),
                refusals, isRefused);
    }

    private static String describe(Errors error, @Nullable String message) {
        return message == null ? error.name() : error + ": " + message;
    }

    /** Stops all requests: they are not repeated, and their callbacks are not called. */
    public void close() {
        isClosed = true;
    }
}
