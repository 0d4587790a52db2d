package io.tidemark.broker.rest.client;

import io.tidemark.broker.http.HttpLimits;
import io.tidemark.broker.net.link.LinkFailure;
import io.tidemark.broker.net.link.LinkPool;
import io.tidemark.broker.net.link.LinkPool.LinkDialer;
import io.tidemark.broker.net.link.LinkPool.LinkTarget;
import io.tidemark.broker.net.link.RequestQueue;
import io.tidemark.broker.peer.OneOffFetch;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.call.RestMetrics;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.Delegation;
import io.tidemark.replication.record.RecordBatch;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of HTTP clients to brokers, as these users. The calls of one user share a few links to each broker. A
 * request that was sent and gets no response fails {@linkplain RestError#isInDoubt in doubt}. Owned by the event loop.
 */
public final class UserLinks {
    /** The client id of all requests for HTTP clients, to which quotas can refer. */
    public static final String CLIENT_ID = "tidemark-http";

    /** Further calls of a user are pipelined on these, except those that wait at the broker. */
    private static final int MAX_SHARED_LINKS = 4;

    /** How long a broker may take to respond. Requests that wait there have shorter timeouts of their own. */
    private static final int RESPONSE_TIMEOUT_MS = 20_000;

    /** A first batch comes whole, whatever the limits of its fetch. */
    private static final int FETCHED_HEAP_SHARE = 32;

    /** The time for a fenced broker to send its last responses. */
    private static final int FENCED_GRACE_MS = 1_000;

    /** A link words its failures for the log. An HTTP client has no use for this part. */
    private static final Pattern EXCEPTION_CLASS = Pattern.compile("^[\\w.$]+Exception: ");

    private record QuotaOfUser(String principal, int broker, short apiKey) {}

    private final Shard loop;
    private final Clock clock;
    private final long maxFetchedBytes;

    /** The calls in progress on the listener bound the requests that wait for its links. */
    private final LinkPool pool;

    /** A broker only mutes the connection of a user who exceeds a quota, and the next call could use another one. */
    private final Map<QuotaOfUser, Long> throttledUntilMs = new HashMap<>();

    public UserLinks(Shard loop, Clock clock, LinkDialer dialer, RestMetrics metrics, long heapBytes) {
        this.loop = loop;
        this.clock = clock;
        maxFetchedBytes = heapBytes / FETCHED_HEAP_SHARE;
        pool = new LinkPool(loop, dialer, HttpLimits.forHeap(heapBytes).maxConnections(), LinkPool.UNLIMITED,
                metrics.linksOfPool());
    }

    /** Opens a link that only the caller uses, and must end. */
    public RequestQueue open(Delegation user, int broker) {
        return pool.open(new LinkTarget(broker, user));
    }

    /** Sends a request on a link of the pool, unless the user is above a quota for such requests. */
    <R extends ApiMessage> CompletableFuture<R> send(Delegation user, int broker, short version,
            ApiMessage request, Class<R> responseType) {
        QuotaOfUser quota = new QuotaOfUser(user.getPrincipalName(), broker, request.apiKey());
        Long untilMs = throttledUntilMs.get(quota);
        if (untilMs != null && untilMs > clock.monotonicMs())
            throw RestError.throttled(untilMs - clock.monotonicMs());
        LinkTarget target = new LinkTarget(broker, user);
        RequestQueue link = request instanceof FetchRequestData fetch && fetch.maxWaitMs() > 0
                ? pool.borrow(target) : pool.share(target, MAX_SHARED_LINKS);
        return send(link, broker, version, request, responseType).whenComplete(
                (response, _) -> onResponse(link, quota, response == null ? 0 : throttleMs(response)));
    }

    /** Sends a request on a link to a broker. The response completes on the event loop, and has its records in the heap. */
    public <R extends ApiMessage> CompletableFuture<R> send(RequestQueue link, int broker, short version,
            ApiMessage request, Class<R> responseType) {
        loop.requireOwner(this);
        CompletableFuture<ApiMessage> received = new CompletableFuture<>();
        CompletableFuture<R> result = received.thenApply(response -> responseType.cast(onHeap(response)));
        link.send(version, request, RESPONSE_TIMEOUT_MS, received::complete, failure -> {
            // After a timeout, further calls would wait behind the response that is missing.
            link.end(failure.why());
            received.completeExceptionally(errorOf(broker, failure));
        });
        return result;
    }

    private static RestError errorOf(int broker, LinkFailure failure) {
        String failed = "The connection to broker " + broker + " has failed: "
                + EXCEPTION_CLASS.matcher(failure.why()).replaceFirst("") + ".";
        return switch (failure.kind()) {
            case UNSENT -> RestError.unavailable(failed);
            case UNANSWERED -> RestError.inDoubt(failed);
            case REFUSED -> new RestError(500, 500,
                    "Broker " + broker + " does not let this node act for its users: " + failure.why());
            case NO_ROOM ->
                RestError.unavailable("This node has too many connections to brokers for HTTP clients.");
        };
    }

    private ApiMessage onHeap(ApiMessage response) {
        if (response instanceof FetchResponseData fetched)
            fetched.responses().forEach(
                    topic -> topic.partitions().forEach(data -> data.setRecords(copy(data.records()))));
        else if (response instanceof ShareFetchResponseData taken)
            taken.responses().forEach(
                    topic -> topic.partitions().forEach(data -> data.setRecords(copyTaken(data.records()))));
        return response;
    }

    /** Keeps only the header of a batch that is too large. Its records are locked, so the receiver must learn of them. */
    private MemoryRecords copyTaken(@Nullable BaseRecords records) {
        return copy(records instanceof MemoryRecords batch && batch.sizeInBytes() > maxFetchedBytes
                ? MemoryRecords.readableRecords(batch.buffer().slice().limit(RecordBatch.HEADER_BYTES))
                : records);
    }

    private MemoryRecords copy(@Nullable BaseRecords records) {
        if (records != null && records.sizeInBytes() > maxFetchedBytes)
            throw RestError.tooLarge(
                    "The next batch has " + records.sizeInBytes() + " bytes, and this node's heap allows "
                            + maxFetchedBytes + " over HTTP; read it with a Kafka client.");
        return OneOffFetch.copyOf(records);
    }

    /** A muted link is closed, so that it does not hold up the user's other requests. */
    private void onResponse(RequestQueue link, QuotaOfUser quota, int throttleMs) {
        if (throttleMs <= 0) {
            pool.giveBack(link);
            return;
        }
        long untilMs = throttledUntilMs.merge(quota, clock.monotonicMs() + throttleMs, Math::max);
        loop.schedule(untilMs - clock.monotonicMs(), () -> throttledUntilMs.remove(quota, untilMs));
        pool.withdraw(link);
        if (link.load() == 0)
            link.end("the broker has muted it");
    }

    private static int throttleMs(ApiMessage response) {
        return switch (response) {
            case ProduceResponseData produced -> produced.throttleTimeMs();
            case FetchResponseData fetched -> fetched.throttleTimeMs();
            case MetadataResponseData described -> described.throttleTimeMs();
            case ListOffsetsResponseData listed -> listed.throttleTimeMs();
            default -> 0;
        };
    }

    /** Ends the wait for brokers that the controllers have given up: one that hangs would not close its connections. */
    public void abandonFenced(IntPredicate isAlive) {
        if (!pool.linksTo(isAlive.negate()).isEmpty())
            loop.schedule(FENCED_GRACE_MS,
                    () -> pool.linksTo(isAlive.negate()).forEach(link -> link.end("the broker is fenced")));
    }
}
