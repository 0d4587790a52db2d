package io.tidemark.broker.rest.write;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tidemark.broker.http.HttpLimits;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.http.RecordCall;
import io.tidemark.broker.http.RequestHead;
import io.tidemark.broker.rest.call.RestCall;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.call.RestMetrics;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.TopicQuery;
import io.tidemark.broker.rest.schema.SchemaAccess;
import io.tidemark.broker.rest.schema.SchemaQuery;
import io.tidemark.broker.rest.schema.UsableSchema;
import io.tidemark.broker.rest.webhook.SignedWebhook;
import io.tidemark.broker.rest.webhook.WebhookOptions;
import io.tidemark.common.budget.MemoryBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The routes that write. Called on the workers. */
public final class WriteRoutes {
    /** Twice the limit of a body: the defaults of a schema can make a value larger than its JSON. */
    private static final int MAX_ENCODED_BYTES = 2 * HttpLimits.MAX_RECORDS_BODY_BYTES;
    /** The heap of the objects for a record or a header, with its part of the reply. */
    private static final int HEAP_BYTES_PER_OBJECT = 400;
    private static final int HEAP_SHARE = 8;
    /** More than a chunk of Fluent Bit can have, which it sends as one request of v2 and cannot split. */
    private static final int MAX_V2_RECORDS = 120_000;
    /** A small heap lowers that limit, so that the objects of one request take at most a fifth of it. */
    private static final int HEAP_BYTES_PER_V2_RECORD = 5 * HEAP_BYTES_PER_OBJECT;

    private final Gateway gateway;
    private final SchemaAccess schemas;
    private final String clusterId;
    /** The records in progress. Their bodies are in the listener's budget. */
    private final MemoryBudget budget;
    private final int maxV2Records;

    public WriteRoutes(Gateway gateway, SchemaAccess schemas, String clusterId, long heapBytes) {
        this.gateway = gateway;
        this.schemas = schemas;
        this.clusterId = clusterId;
        budget = new MemoryBudget(heapBytes / HEAP_SHARE);
        maxV2Records = Math.clamp(heapBytes / HEAP_BYTES_PER_V2_RECORD, SubmittedRecord.MAX_PER_REQUEST,
                MAX_V2_RECORDS);
    }

    public CompletableFuture<HttpReply> v2(RestCall call) {
        int partition = call.variables().containsKey("partition") ? call.partition()
                : SubmittedRecord.ANY_PARTITION;
        V2Body reader = new V2Body(call.contentType(), call.topic(), partition);
        return holding(call, call::body,
                body -> write(call, reader.read(body, maxV2Records), WriteResults::toV2));
    }

    public CompletableFuture<HttpReply> v3(RestCall call) {
        call.requireCluster(clusterId);
        return holding(call, call::jsonBody, body -> write(call, new V3Body(call.topic()).read(body),
                results -> results.toV3(clusterId, call.topic())));
    }

    /** Stores the body of a user's request as one record. */
    public CompletableFuture<HttpReply> webhook(RestCall call) {
        call.allowOnly(WebhookOptions.NAMES);
        RequestHead head = call.http().head();
        return webhook(call, new WebhookBody(WebhookOptions.of(head.query()), head.headers(), ""));
    }

    /**
     * Stores the body of a signed request. Whoever has seen it can send it again with other headers, so the write gets
     * none of them, not even an idempotency key. Those that the webhook copies get a prefix, which tells readers not to
     * trust them, and keeps them from naming a schema or the target of a schedule.
     */
    public CompletableFuture<HttpReply> webhook(RestCall call, SignedWebhook webhook) {
        RecordCall sent = call.http();
        RequestHead bare = new RequestHead(sent.head().method(), sent.head().path(), Map.of(), Map.of());
        return webhook(
                new RestCall(call.user(),
                        new RecordCall(sent.caller(), bare, sent.body(), sent.interrupted()),
                        Map.of("topic", webhook.topic()), call.registry()),
                new WebhookBody(webhook.options(), sent.head().headers(), "unsigned."));
    }

    private CompletableFuture<HttpReply> webhook(RestCall call, WebhookBody reader) {
        return holding(call, call::body, body -> write(call, List.of(reader.read(body)), WriteResults::toV2));
    }

    /**
     * Runs a write with its body. The listener counts only the bytes that were sent, so decompressed ones are counted
     * here. A node without room refuses the write before it decompresses or parses anything.
     */
    private CompletableFuture<HttpReply> holding(RestCall call, Supplier<byte[]> source,
            Function<byte[], CompletableFuture<HttpReply>> write) {
        requireRoom(0);
        byte[] body = source.get();
        return within(call.http().head().isCompressed() ? body.length : 0, () -> write.apply(body));
    }

    private CompletableFuture<HttpReply> write(RestCall call, List<SubmittedRecord> submitted,
            Function<WriteResults, HttpReply> reply) {
        return write(call, submitted, IdempotencyKey.of(call), reply);
    }

    private CompletableFuture<HttpReply> write(RestCall call, List<SubmittedRecord> submitted,
            @Nullable IdempotencyKey key, Function<WriteResults, HttpReply> reply) {
        TopicQuery topic = TopicQuery.byName(call.user(), call.topic());
        Set<SchemaQuery> queries = SubmittedRecord.schemasOf(submitted);
        long objects = submitted.size() + submitted.stream().mapToLong(each -> each.headers().size()).sum();
        Function<Map<SchemaQuery, UsableSchema>, CompletableFuture<HttpReply>> send = found -> {
            requireRoom(HEAP_BYTES_PER_OBJECT * objects);
            return send(topic, new WriteResults(submitted, found, encode(submitted, found)), key, reply);
        };
        // The topic comes first, so that a misspelled one registers no schema.
        return within(HEAP_BYTES_PER_OBJECT * objects, () -> queries.isEmpty() ? send.apply(Map.of())
                : gateway.route(topic).thenCompose(_ -> schemas.resolve(call, queries, (_, error) -> {
                    throw error;
                })).thenComposeAsync(send, gateway.workers()));
    }

    private List<OutgoingRecord> encode(List<SubmittedRecord> submitted,
            Map<SchemaQuery, UsableSchema> found) {
        List<OutgoingRecord> records = new ArrayList<>(submitted.size());
        long wallMs = gateway.clock().wallMs();
        long bytes = 0;
        for (SubmittedRecord each : submitted) {
            records.add(each.encode(records.size(), found, wallMs));
            bytes += records.getLast().maxBytes;
            if (bytes > MAX_ENCODED_BYTES)
                throw RestError
                        .tooLarge("The encoded records are larger than " + MAX_ENCODED_BYTES + " bytes.");
        }
        return records;
    }

    /** Counts the records twice: as they are encoded, and in their batches. */
    private CompletableFuture<HttpReply> send(TopicQuery topic, WriteResults results,
            @Nullable IdempotencyKey key, Function<WriteResults, HttpReply> reply) {
        List<OutgoingRecord> records = results.records();
        RequestDigest digest = key == null ? null
                : new RequestDigest(topic.user(), key, results.submitted(), records);
        return within(2 * records.stream().mapToLong(each -> each.maxBytes).sum(),
                () -> new TopicWrite(gateway, topic, digest).write(records)
                        .thenApplyAsync(_ -> {
                            int failed = results.errors().size();
                            gateway.metrics().count(RestMetrics.RecordEvent.WRITTEN, records.size() - failed);
                            gateway.metrics().count(RestMetrics.RecordEvent.WRITE_FAILED, failed);
                            return reply.apply(results);
                        }, gateway.workers()));
    }

    /** Counts the memory of a step while it runs. */
    private CompletableFuture<HttpReply> within(long heapBytes, Supplier<CompletableFuture<HttpReply>> step) {
        budget.add(heapBytes);
        return completedFuture(step).thenCompose(Supplier::get)
                .whenComplete((_, _) -> budget.add(-heapBytes));
    }

    /** Refuses a write if the others have used up the budget. So one that is larger than the budget can run alone. */
    private void requireRoom(long ownBytes) {
        if (!budget.admits(1 - ownBytes))
            throw RestError.unavailable("Too many records are being written; try again.");
    }
}
