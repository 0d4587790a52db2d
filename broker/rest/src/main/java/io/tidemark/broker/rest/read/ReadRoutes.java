package io.tidemark.broker.rest.read;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.http.RequestHead;
import io.tidemark.broker.rest.call.JsonReplies;
import io.tidemark.broker.rest.call.RestCall;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.TopicQuery;
import io.tidemark.broker.rest.client.TopicRoute;
import io.tidemark.broker.rest.schema.SchemaAccess;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** The routes that read a partition or a topic. Called on the workers. */
public final class ReadRoutes {
    private static final List<String> PARAMETERS = List.of("offset", "timeout", "max_records", "max_bytes",
            "format", "key_format", "isolation_level", "lastEventId");
    private static final List<String> TOPIC_PARAMETERS = Stream
            .concat(PARAMETERS.stream(), Stream.of("partitions")).toList();
    /** When a stream comes again that the listener had no room for. */
    private static final int REFUSED_RECONNECT_MS = 3_000;

    private final Gateway gateway;
    private final SchemaAccess schemas;
    private final TailWatches tails = new TailWatches();

    public ReadRoutes(Gateway gateway, SchemaAccess schemas) {
        this.gateway = gateway;
        this.schemas = schemas;
    }

    /** Returns whether a request is for the records of a partition or a topic. */
    public static boolean isRead(RequestHead request) {
        return request.method().equals("GET") && request.path().size() > 2
                && request.path().getLast().equals("records");
    }

    /** Returns the reply to any request that the listener refuses. Safe on any thread. */
    public static HttpReply refusal(RequestHead request, RestError error) {
        return failure(request, error, REFUSED_RECONNECT_MS);
    }

    private static HttpReply failure(RequestHead request, RestError error, int reconnectMs) {
        return error.isTemporary() && isRead(request) && wantsStream(request)
                ? EventStream.failedToOpen(error, reconnectMs) : JsonReplies.failure(error);
    }

    public CompletableFuture<HttpReply> offsets(RestCall call) {
        PartitionRequests source = source(call, false);
        int partition = call.partition();
        Function<Long, CompletableFuture<Long>> offsetAt = position -> gateway
                .retrying(source.topic(), route -> source.resolve(route, List.of(partition), position))
                .thenApply(offsets -> Objects.requireNonNull(offsets.get(partition)));
        return offsetAt.apply(PartitionRequests.EARLIEST).thenCombine(
                offsetAt.apply(PartitionRequests.LATEST),
                (first, end) -> JsonReplies.ok(json -> {
                    json.writeStartObject();
                    json.writeNumberField("beginning_offset", first);
                    json.writeNumberField("end_offset", end);
                    json.writeEndObject();
                }));
    }

    public CompletableFuture<HttpReply> records(RestCall call) {
        call.allowOnly(PARAMETERS);
        PartitionRequests source = source(call, isCommitted(call));
        ReadOptions options = ReadOptions.of(call);
        PartitionRange range = new PartitionRange(call.partition(), call.partition());
        long position = position(lastEventId(call).or(() -> call.parameter("offset")).orElse("earliest"));
        CompletableFuture<PartitionReader> reader = reader(call, source, range,
                route -> position == PartitionRequests.LATEST
                        ? source.resolve(route, range.in(route), position)
                        : completedFuture(Map.of(range.first(), position)));
        if (wantsStream(call.http().head()))
            return stream(call, reader, options, false);
        return reader.thenCompose(each -> each.next(options, (json, page, _) -> page.writeReply(json)))
                .thenApply(body -> JsonReplies.of(null, body));
    }

    /** Streams all partitions of a topic, since a browser opens only six connections to a host. */
    public CompletableFuture<HttpReply> topic(RestCall call) {
        call.allowOnly(TOPIC_PARAMETERS);
        PartitionRequests source = source(call, isCommitted(call));
        ReadOptions options = ReadOptions.of(call);
        PartitionRange range = call.parameter("partitions").map(PartitionRange::parse)
                .orElse(PartitionRange.ALL);
        Optional<TopicEventId> last = lastEventId(call).map(TopicEventId::parse);
        String offset = call.parameter("offset").orElse("earliest");
        if (!offset.equals("earliest") && !offset.equals("latest"))
            throw RestError.malformed(
                    "For a topic, offset must be earliest or latest. To resume, pass lastEventId.");
        return stream(call, reader(call, source, range, route -> {
            if (last.isPresent())
                return completedFuture(last.get().offsetsOf(range, route.id()));
            return offset.equals("latest") ? source.resolve(route, range.in(route), PartitionRequests.LATEST)
                    : completedFuture(Map.of());
        }), options, true);
    }

    private CompletableFuture<PartitionReader> reader(RestCall call, PartitionRequests source,
            PartitionRange range, Function<TopicRoute, CompletableFuture<Map<Integer, Long>>> start) {
        return gateway.retrying(source.topic(), route -> start.apply(route).thenApply(
                offsets -> new PartitionReader(source, tails, schemas, call, route.id(), range, offsets)));
    }

    private CompletableFuture<HttpReply> stream(RestCall call, CompletableFuture<PartitionReader> reader,
            ReadOptions options, boolean isOfTopic) {
        return reader.thenCompose(each -> new EventStream(each, options, isOfTopic, gateway.clock()).open())
                .exceptionally(
                        failure -> failure(call.http().head(), RestError.of(failure),
                                EventStream.RECONNECT_MS));
    }

    /** A generated client accepts all types that the OpenAPI file lists, and cannot wait for the end of a stream. */
    private static boolean wantsStream(RequestHead request) {
        String accepted = request.headers().getOrDefault("accept", "");
        return accepted.contains(EventStream.MEDIA_TYPE) && !accepted.contains(JsonReplies.JSON);
    }

    private PartitionRequests source(RestCall call, boolean isCommitted) {
        return new PartitionRequests(gateway, TopicQuery.byName(call.user(), call.topic()), isCommitted);
    }

    private static boolean isCommitted(RestCall call) {
        String level = call.parameter("isolation_level").orElse("read_committed");
        if (!level.equals("read_committed") && !level.equals("read_uncommitted"))
            throw RestError.malformed("isolation_level must be read_committed or read_uncommitted.");
        return level.equals("read_committed");
    }

    /** A browser that resumes a stream repeats its first URL, so the header comes first. Polyfills use the parameter. */
    private static Optional<String> lastEventId(RestCall call) {
        return Stream.of(call.header("last-event-id"), call.parameter("lastEventId"))
                .flatMap(Optional::stream)
                .filter(id -> !id.isEmpty()).findFirst();
    }

    private static long position(String text) {
        return switch (text) {
            case "earliest" -> PartitionRequests.EARLIEST;
            case "latest" -> PartitionRequests.LATEST;
            default -> RestCall.number("An offset other than earliest and latest", text, 0, Long.MAX_VALUE);
        };
    }
}
