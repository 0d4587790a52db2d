package io.tidemark.broker.rest.read;

import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.rest.call.JsonReplies;
import io.tidemark.broker.rest.call.RestCall;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.TopicQuery;
import io.tidemark.broker.rest.schema.SchemaAccess;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The routes that read a partition. Called on the workers. */
public final class ReadRoutes {
    private static final List<String> PARAMETERS = List.of("offset", "timeout", "max_records", "max_bytes",
            "format", "key_format", "isolation_level");

    private final Gateway gateway;
    private final SchemaAccess schemas;
    private final TailWatches tails = new TailWatches();

    public ReadRoutes(Gateway gateway, SchemaAccess schemas) {
        this.gateway = gateway;
        this.schemas = schemas;
    }

    public CompletableFuture<HttpReply> offsets(RestCall call) {
        PartitionRequests source = source(call, false);
        return source.resolve(PartitionRequests.EARLIEST).thenCombine(
                source.resolve(PartitionRequests.LATEST),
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
        CompletableFuture<PartitionReader> reader = source.resolve(position(call))
                .thenApply(offset -> new PartitionReader(source, tails, schemas, call, options, offset));
        if (wantsStream(call))
            return reader.thenCompose(each -> EventStream.open(each, gateway.clock()))
                    .exceptionally(EventStream::failedToOpen);
        return reader.thenCompose(each -> each.next(options.timeoutMs(), page -> page::writeReply))
                .thenApply(body -> JsonReplies.of(null, body));
    }

    /** A generated client accepts all types that the OpenAPI file lists, and cannot wait for the end of a stream. */
    private static boolean wantsStream(RestCall call) {
        String accepted = call.header("accept").orElse("");
        return accepted.contains(EventStream.MEDIA_TYPE) && !accepted.contains(JsonReplies.JSON);
    }

    private PartitionRequests source(RestCall call, boolean isCommitted) {
        return new PartitionRequests(gateway, TopicQuery.byName(call.user(), call.topic()), call.partition(),
                isCommitted);
    }

    private static boolean isCommitted(RestCall call) {
        String level = call.parameter("isolation_level").orElse("read_committed");
        if (!level.equals("read_committed") && !level.equals("read_uncommitted"))
            throw RestError.malformed("isolation_level must be read_committed or read_uncommitted.");
        return level.equals("read_committed");
    }

    /** A client that resumes a stream repeats its first URL, so the header comes first. */
    private static long position(RestCall call) {
        String text = call.header("last-event-id").filter(id -> !id.isEmpty())
                .or(() -> call.parameter("offset")).orElse("earliest");
        return switch (text) {
            case "earliest" -> PartitionRequests.EARLIEST;
            case "latest" -> PartitionRequests.LATEST;
            default -> RestCall.number("An offset other than earliest and latest", text, 0, Long.MAX_VALUE);
        };
    }
}
