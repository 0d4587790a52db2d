package io.tidemark.broker.rest.write;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tidemark.broker.peer.ProduceMessages;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.TopicQuery;
import io.tidemark.broker.rest.client.TopicRoute;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Utils;

/**
 * Writes the records of one request with acks=all, in rounds: each sends the next batch of every partition, in one request
 * to each leader. A round is built by a worker, and its responses are applied on the event loop.
 */
final class TopicWrite {
    private static final int REPLICATION_TIMEOUT_MS = 15_000;
    /** No round begins later, so that the reply is there before the listener gives up. */
    private static final int MAX_DURATION_MS = 30_000;

    private final Gateway gateway;
    private final TopicQuery topic;
    private final long startMs;
    /** The partitions that have records without a result. */
    private final Map<Integer, PartitionWrite> pending = new HashMap<>();
    private boolean hasWritten;

    TopicWrite(Gateway gateway, TopicQuery topic) {
        this.gateway = gateway;
        this.topic = topic;
        startMs = gateway.nowMs();
    }

    /**
     * Gives each record its result. Fails only if nothing was sent.
     *
     * @param turn selects the partition of the records without a key
     */
    CompletableFuture<Void> write(List<OutgoingRecord> records, int turn) {
        return gateway.retrying(topic, CompletableFuture::completedFuture).thenComposeAsync(route -> {
            assign(records, route, turn);
            return send(route);
        }, gateway.workers());
    }

    /** A key gets the partition that Java's producer gives it. */
    private void assign(List<OutgoingRecord> records, TopicRoute route, int turn) {
        int count = route.partitions().size();
        int keyless = IntStream.range(0, count).map(i -> Math.floorMod((long) turn + i, count))
                .filter(route::hasLeader).findFirst().orElse(0);
        for (OutgoingRecord each : records) {
            if (each.partition != SubmittedRecord.ANY_PARTITION)
                route.partition(each.partition);
            else
                each.partition = each.key == null ? keyless
                        : Utils.toPositive(Utils.murmur2(Utils.toArray(each.key))) % count;
            pending.computeIfAbsent(each.partition, _ -> new PartitionWrite()).add(each);
        }
    }

    private CompletableFuture<Void> send(TopicRoute route) {
        Map<Integer, Map<Integer, MemoryRecords>> byLeader = new HashMap<>();
        pending.forEach((index, write) -> {
            try {
                byLeader.computeIfAbsent(route.leader(index), _ -> new HashMap<>()).put(index,
                        write.nextBatch());
            } catch (RestError e) {
                write.onFailure(e);
            }
        });
        return gateway.onLoop(() -> CompletableFuture.allOf(byLeader.entrySet().stream()
                .map(each -> send(route.id(), each.getKey(), each.getValue()))
                .toArray(CompletableFuture<?>[]::new))).thenCompose(_ -> next());
    }

    private CompletableFuture<Void> send(Uuid topicId, int leader, Map<Integer, MemoryRecords> batches) {
        return gateway
                .call(topic.user(), leader, ProduceMessages.VERSION,
                        ProduceMessages.request(topicId, batches, REPLICATION_TIMEOUT_MS),
                        ProduceResponseData.class)
                .thenAccept(response -> ProduceMessages.results(response)
                        .forEach(result -> of(result.index()).onResponse(result)))
                .exceptionally(failure -> {
                    RestError error = RestError.of(failure);
                    batches.keySet().forEach(index -> of(index).onFailure(error));
                    return null;
                });
    }

    private PartitionWrite of(int partition) {
        return Objects.requireNonNull(pending.get(partition));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The next step flattens the nested future.
    private CompletableFuture<Void> next() {
        hasWritten |= pending.values().stream().anyMatch(PartitionWrite::hasWritten);
        pending.values().forEach(this::giveUpIfLate);
        pending.values().removeIf(PartitionWrite::isDone);
        if (pending.isEmpty())
            return completedFuture(null);
        return pending.values().stream().map(PartitionWrite::obstacle).filter(Objects::nonNull)
                .max(Comparator.comparingLong(RestError::retryAfterMs))
                .map(error -> gateway.backOff(topic, error, startMs))
                .orElseGet(() -> completedFuture(null))
                .thenCompose(_ -> gateway.route(topic))
                .handleAsync((route, failure) -> route != null ? send(route)
                        : withoutRoute(RestError.of(Objects.requireNonNull(failure))), gateway.workers())
                .thenCompose(Function.identity());
    }

    private CompletableFuture<Void> withoutRoute(RestError error) {
        pending.values().forEach(each -> each.fail(error.isInDoubt()
                ? RestError.unavailable("The leaders of the " + topic + " are unknown at the moment.")
                : error));
        return completedFuture(null);
    }

    /** A request waits for its quota once a part of it is written: a refusal would leave the client with more work. */
    private void giveUpIfLate(PartitionWrite write) {
        long elapsedMs = gateway.nowMs() - startMs;
        RestError obstacle = write.obstacle();
        if (obstacle == null) {
            if (elapsedMs > MAX_DURATION_MS)
                write.fail(
                        RestError.unavailable("It was not sent, since the earlier records took too long."));
        } else if (elapsedMs + obstacle.retryAfterMs() > Gateway.RETRY_TIMEOUT_MS
                || (!hasWritten && obstacle.retryAfterMs() > Gateway.MAX_QUOTA_DELAY_MS)) {
            write.fail(obstacle);
        }
    }
}
