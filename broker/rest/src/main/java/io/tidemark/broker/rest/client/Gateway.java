package io.tidemark.broker.rest.client;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.tidemark.broker.peer.BrokerClient;
import io.tidemark.broker.peer.RetryPolicy;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.call.RestMetrics;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.Delegation;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * What the routes work with. The methods are safe on any thread; {@code links}, {@code producers} and {@code turns} are
 * used only on the event loop.
 *
 * @param nodeId this broker, which answers the questions about the cluster
 * @param workers parse, encode and render
 * @param leaders as {@link BrokerClient#leaderIn}, in this broker's newest metadata
 */
public record Gateway(int nodeId, Shard loop, Executor workers, Clock clock, UserLinks links,
        RecentResults<TopicQuery, TopicRoute> routes, FetchPermits permits, RestMetrics metrics,
        Function<TopicIdPartition, OptionalInt> leaders, IdleProducers producers, KeylessTurns turns) {
    /** For how long a request is repeated that has failed for the moment, as during a change of leader. */
    public static final int RETRY_TIMEOUT_MS = 10_000;

    /** A call is refused if a quota would delay it for longer. */
    public static final int MAX_QUOTA_DELAY_MS = 1_000;
    private static final short METADATA_VERSION = 12;
    private static final int MAX_CACHED_PARTITIONS = 100_000;

    public static Gateway of(int nodeId, Shard loop, Executor workers, Clock clock, UserLinks links,
            RestMetrics metrics, long heapBytes, Function<TopicIdPartition, OptionalInt> leaders,
            Randomness random) {
        return new Gateway(nodeId, loop, workers, clock, links,
                new RecentResults<>(loop, MAX_CACHED_PARTITIONS, (_, route) -> route.partitions().size()),
                new FetchPermits(loop, heapBytes), metrics, leaders, new IdleProducers(random, heapBytes),
                new KeylessTurns(random));
    }

    public long nowMs() {
        return clock.monotonicMs();
    }

    /** Starts something on the event loop. What it throws fails the result. */
    public <T> CompletableFuture<T> onLoop(Supplier<CompletableFuture<T>> action) {
        return loop.inShard() ? completedFuture(action).thenCompose(Supplier::get)
                : completedFuture(action).thenComposeAsync(Supplier::get, loop);
    }

    /** Returns a future that completes on the event loop after a delay. */
    public CompletableFuture<Void> pause(long delayMs) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        loop.schedule(delayMs, () -> over.complete(null));
        return over;
    }

    /** Sends a request as a user. */
    public <R extends ApiMessage> CompletableFuture<R> call(Delegation user, int broker, short version,
            ApiMessage request, Class<R> responseType) {
        return onLoop(() -> links.send(user, broker, version, request, responseType));
    }

    /** Asks this broker for the metadata of some topics; null stands for all. */
    public CompletableFuture<MetadataResponseData> metadata(Delegation user,
            @Nullable List<MetadataRequestTopic> topics) {
        return call(user, nodeId, METADATA_VERSION,
                new MetadataRequestData().setTopics(topics).setAllowAutoTopicCreation(false),
                MetadataResponseData.class);
    }

    /** Returns the leaders of a topic, as they were at most a second ago. */
    public CompletableFuture<TopicRoute> route(TopicQuery query) {
        return onLoop(() -> routes.get(query, () -> metadata(query.user(), List.of(query.toRequest()))
                .thenApply(response -> TopicRoute.of(query, response))));
    }

    /** Runs an action on the event loop with the leaders of a topic, and again after a temporary error. */
    public <T> CompletableFuture<T> retrying(TopicQuery query,
            Function<TopicRoute, CompletableFuture<T>> action) {
        return retrying(query, action, nowMs());
    }

    private <T> CompletableFuture<T> retrying(TopicQuery query,
            Function<TopicRoute, CompletableFuture<T>> action, long startMs) {
        return onLoop(() -> route(query).thenCompose(action)).exceptionallyCompose(failure -> {
            RestError error = RestError.of(failure);
            long failingMs = nowMs() - startMs;
            if (!error.isTemporary() || error.retryAfterMs() > MAX_QUOTA_DELAY_MS
                    || failingMs >= RETRY_TIMEOUT_MS)
                return failedFuture(error);
            metrics.countRetry();
            return pause(Math.max(RetryPolicy.AWAITED.pauseMs(failingMs), error.retryAfterMs()))
                    .thenRunAsync(() -> routes.forget(query), loop)
                    .thenCompose(_ -> retrying(query, action, startMs));
        });
    }
}
