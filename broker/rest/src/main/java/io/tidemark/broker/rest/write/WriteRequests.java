package io.tidemark.broker.rest.write;

import io.tidemark.broker.peer.BrokerClient;
import io.tidemark.broker.peer.BrokerClient.WriteOutcome;
import io.tidemark.broker.peer.ProduceMessages;
import io.tidemark.broker.peer.ProducerSession;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.status.Delegation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/**
 * The Produce requests of one write. A {@link BrokerClient} makes and repeats them, and this sends them on the links of the
 * write's user, within that user's quota. Owned by the event loop.
 */
final class WriteRequests {
    private static final int REPLICATION_TIMEOUT_MS = 15_000;
    /** No attempt begins later, so that the reply is there before the listener gives up. */
    private static final int MAX_DURATION_MS = 30_000;

    private record BatchAttempt(MemoryRecords batch, Runnable onUnsent,
            Consumer<@Nullable ApiMessage> callback) {}

    private final Gateway gateway;
    private final Delegation user;
    private final Uuid topicId;
    private final long startMs;
    private final BrokerClient client;
    /** Why the last request for a partition has got no response. */
    private final Map<Integer, RestError> failures = new HashMap<>();
    /** The attempts by leader and partition, while they are gathered. */
    private @Nullable Map<Integer, Map<Integer, BatchAttempt>> gathered;
    private boolean mayHaveWritten;

    WriteRequests(Gateway gateway, Delegation user, Uuid topicId, long startMs) {
        this.gateway = gateway;
        this.user = user;
        this.topicId = topicId;
        this.startMs = startMs;
        client = new BrokerClient(gateway.loop(), gateway.clock(),
                partition -> gateway.leaders().apply(partition).orElse(PartitionImage.NO_LEADER),
                (int leader, short _, ApiMessage request, int _, Runnable onUnsent,
                        Consumer<@Nullable ApiMessage> callback) -> add(leader, request, onUnsent, callback),
                REPLICATION_TIMEOUT_MS);
    }

    /** Begins some writes, and sends their first attempts in one request to each leader. */
    <T> T together(Supplier<T> writes) {
        Map<Integer, Map<Integer, BatchAttempt>> byLeader = new HashMap<>();
        gathered = byLeader;
        T result = writes.get();
        gathered = null;
        byLeader.forEach(this::send);
        return result;
    }

    CompletableFuture<WriteOutcome> write(TopicIdPartition to, ProducerSession producer,
            List<SimpleRecord> batch) {
        CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
        client.write(to, producer, batch, (_, elapsedMs) -> permitsRetry(to, elapsedMs), outcome::complete);
        return outcome;
    }

    boolean isLate() {
        return gateway.nowMs() - startMs > MAX_DURATION_MS;
    }

    /** Returns why the last attempt for a partition has got no response. */
    RestError failure(int partition) {
        return failures.getOrDefault(partition, RestError.inDoubt("The leader has not responded."));
    }

    private boolean permitsRetry(TopicIdPartition to, long elapsedMs) {
        RestError failure = failures.get(to.partition());
        boolean permits = elapsedMs < Gateway.RETRY_TIMEOUT_MS && !isLate()
                && gateway.leaders().apply(to).isPresent()
                && (failure == null || (failure.isTemporary() && failure.retryAfterMs() == 0));
        if (permits)
            gateway.metrics().countRetry();
        return permits;
    }

    private void add(int leader, ApiMessage request, Runnable onUnsent,
            Consumer<@Nullable ApiMessage> callback) {
        PartitionProduceData data = ((ProduceRequestData) request).topicData().iterator().next()
                .partitionData().getFirst();
        BatchAttempt attempt = new BatchAttempt((MemoryRecords) data.records(), onUnsent, callback);
        if (gathered == null)
            send(leader, Map.of(data.index(), attempt));
        else
            gathered.computeIfAbsent(leader, _ -> new HashMap<>()).put(data.index(), attempt);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The client times out an attempt that gets no callback.
    private void send(int leader, Map<Integer, BatchAttempt> attempts) {
        Map<Integer, MemoryRecords> batches = new HashMap<>();
        attempts.forEach((partition, attempt) -> batches.put(partition, attempt.batch()));
        gateway.call(user, leader, ProduceMessages.VERSION,
                ProduceMessages.request(topicId, batches, REPLICATION_TIMEOUT_MS), ProduceResponseData.class)
                .whenComplete((response, failure) -> {
                    if (response != null)
                        onResponse(attempts, response);
                    else
                        onFailure(leader, attempts, RestError.of(Objects.requireNonNull(failure)));
                });
    }

    private void onResponse(Map<Integer, BatchAttempt> attempts, ApiMessage response) {
        mayHaveWritten = true;
        ProduceMessages.results(response).forEach(result -> {
            failures.remove(result.index());
            Objects.requireNonNull(attempts.get(result.index())).callback()
                    .accept(ProduceMessages.response(result));
        });
    }

    private void onFailure(int leader, Map<Integer, BatchAttempt> attempts, RestError error) {
        mayHaveWritten |= error.isInDoubt();
        if (waitsForQuota(error.retryAfterMs())) {
            gateway.loop().schedule(error.retryAfterMs(), () -> send(leader, attempts));
            return;
        }
        attempts.forEach((partition, attempt) -> {
            failures.put(partition, error);
            if (!error.isInDoubt())
                attempt.onUnsent().run();
            attempt.callback().accept(null);
        });
    }

    /** A request waits longer once a part of it may be written: a refusal would leave the client with more work. */
    private boolean waitsForQuota(long delayMs) {
        return delayMs > 0 && (mayHaveWritten || delayMs <= Gateway.MAX_QUOTA_DELAY_MS)
                && gateway.nowMs() - startMs + delayMs <= Gateway.RETRY_TIMEOUT_MS;
    }
}
