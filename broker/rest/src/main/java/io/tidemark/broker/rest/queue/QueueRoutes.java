package io.tidemark.broker.rest.queue;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.rest.call.JsonReplies;
import io.tidemark.broker.rest.call.RestCall;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.call.RestMetrics;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.TopicQuery;
import io.tidemark.broker.rest.read.FetchedRecord;
import io.tidemark.broker.rest.read.RecordRenderer;
import io.tidemark.broker.rest.schema.SchemaAccess;
import io.tidemark.broker.share.ShareKeys;
import io.tidemark.broker.share.partition.AcknowledgeType;
import io.tidemark.broker.share.partition.ConsumerNote;
import io.tidemark.common.metadata.image.NodeRevision;
import io.tidemark.common.port.Randomness;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The routes of queues. Called on the workers. */
public final class QueueRoutes {
    private static final int MAX_GROUP_CHARS = 1_000;

    private final Gateway gateway;
    private final SchemaAccess schemas;
    private final MetadataCache metadata;
    private final QueueReceivers receivers;

    /** The randomness makes the ids of locks, on the event loop. */
    public QueueRoutes(Gateway gateway, SchemaAccess schemas, MetadataCache metadata, Randomness randomness) {
        this.gateway = gateway;
        this.schemas = schemas;
        this.metadata = metadata;
        receivers = new QueueReceivers(gateway, randomness);
    }

    public CompletableFuture<HttpReply> receive(RestCall call) {
        String group = group(call);
        QueueBodies.ReceiveRequest request = QueueBodies.receive(call.jsonBody());
        PendingReceive pending = new PendingReceive(request.options(),
                gateway.nowMs() + request.options().timeoutMs(), taken -> deliver(call, request, taken),
                call.http().interrupted(), new CompletableFuture<>());
        return receivers.receive(group, TopicQuery.byName(call.user(), request.topic()), pending)
                .thenApply(reply -> reply
                        .orElseGet(() -> JsonReplies.ok(json -> json.writeRaw("{\"records\":[]}"))));
    }

    private static String group(RestCall call) {
        if (call.variable("group").length() > MAX_GROUP_CHARS)
            throw RestError
                    .malformed("The name of a group may have at most " + MAX_GROUP_CHARS + " characters.");
        return call.variable("group");
    }

    /** Each locked record either reaches the listener's socket, or goes back to its leader. */
    @SuppressWarnings("FutureReturnValueIgnored") // A gap that is not settled comes again when its lock expires.
    private CompletableFuture<Optional<HttpReply>> deliver(RestCall call, QueueBodies.ReceiveRequest request,
            TakenBatches taken) {
        TakenBatches.Selection selection = taken.select();
        if (!selection.gaps().isEmpty())
            settlement(call, AcknowledgeType.GAP).run(selection.gaps());
        returnUnsent(call, selection.surplus());
        List<FetchedRecord> records = selection.records();
        if (records.isEmpty())
            return completedFuture(Optional.empty());
        gateway.metrics().count(RestMetrics.RecordEvent.RECEIVED, records.size());
        Runnable undo = () -> returnUnsent(call, records.stream().map(taken::receipt).toList());
        RecordRenderer renderer = request.options().renderer(request.topic());
        return renderer.prepare(schemas, call, records)
                .thenApplyAsync(_ -> Optional.of(render(call, renderer, taken, records).whenDiscarded(undo)),
                        gateway.workers())
                .whenComplete((_, failure) -> {
                    if (failure != null)
                        undo.run();
                });
    }

    private static HttpReply render(RestCall call, RecordRenderer renderer, TakenBatches taken,
            List<FetchedRecord> records) {
        return JsonReplies.ok(json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("records");
            for (FetchedRecord each : records) {
                json.writeStartObject();
                json.writeStringField("receipt", taken.receipt(each).encode(group(call)));
                json.writeNumberField("delivery_count", taken.deliveryCount(each));
                renderer.writeFields(json, each);
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeNumberField("lock_ms", taken.lockMs());
            json.writeEndObject();
        });
    }

    /** Ends the locks of records that the client does not get, without counting a delivery. Safe on any thread. */
    @SuppressWarnings("FutureReturnValueIgnored") // If the leader cannot be reached, the locks expire.
    private void returnUnsent(RestCall call, List<Receipt> receipts) {
        if (receipts.isEmpty())
            return;
        Settlement settlement = settlement(call, AcknowledgeType.RETURN);
        settlement.run(receipts).thenRun(() -> gateway.metrics().count(eventOf(AcknowledgeType.RETURN),
                receipts.stream().filter(each -> settlement.errorOf(each) == null).count()));
    }

    private Settlement settlement(RestCall call, AcknowledgeType type) {
        return new Settlement(gateway, receivers, call.user(), group(call), type, ConsumerNote.NONE);
    }

    public CompletableFuture<HttpReply> settle(RestCall call, AcknowledgeType type) {
        QueueBodies.SettleBody body = QueueBodies.settle(call.jsonBody(), group(call), type);
        if (!body.note().equals(ConsumerNote.NONE))
            check(body.note());
        List<Receipt> receipts = body.receipts();
        Settlement settlement = new Settlement(gateway, receivers, call.user(), group(call), type,
                body.note());
        return settlement.run(receipts).thenApplyAsync(_ -> reply(settlement, receipts, type),
                gateway.workers());
    }

    /** Refuses a note before any receipt has an effect. An earlier release would ignore it. */
    private void check(ConsumerNote note) {
        Optional<String> problem = note.problem(
                metadata.settings().broker().currentValue(ShareKeys.GROUP_SHARE_MAX_RELEASE_BACKOFF_MS));
        if (problem.isPresent())
            throw RestError.invalid(problem.get());
        if (metadata.get().smallestRevision() < NodeRevision.WITH_REDRIVE_AND_NOTES)
            throw RestError.unsupported("delay_ms and reason work once all nodes are upgraded.");
    }

    private HttpReply reply(Settlement settlement, List<Receipt> receipts, AcknowledgeType type) {
        List<RestError> errors = receipts.stream().map(settlement::errorOf).filter(Objects::nonNull).toList();
        gateway.metrics().count(eventOf(type), receipts.size() - errors.size());
        gateway.metrics().count(RestMetrics.RecordEvent.RECEIPT_FAILED, errors.size());
        RestError failure = JsonReplies.summary(errors, receipts.size(), "receipts");
        return JsonReplies.of(failure, json -> {
            json.writeStartObject();
            JsonReplies.writeError(json, failure);
            json.writeArrayFieldStart("results");
            for (Receipt each : receipts) {
                RestError error = settlement.errorOf(each);
                json.writeNumber(error == null ? JsonReplies.OK : error.code());
            }
            json.writeEndArray();
            if (type == AcknowledgeType.RENEW && errors.size() < receipts.size())
                json.writeNumberField("lock_ms", settlement.lockMs());
            json.writeEndObject();
        });
    }

    private static RestMetrics.RecordEvent eventOf(AcknowledgeType type) {
        return switch (type) {
            case ACCEPT, GAP -> RestMetrics.RecordEvent.ACCEPTED;
            case RELEASE -> RestMetrics.RecordEvent.RELEASED;
            case REJECT -> RestMetrics.RecordEvent.REJECTED;
            case RETURN -> RestMetrics.RecordEvent.RETURNED;
            case RENEW -> RestMetrics.RecordEvent.RENEWED;
        };
    }

    /** Leaves all groups, since the node is stopping. Safe on any thread. */
    public CompletableFuture<Void> leave() {
        return gateway.onLoop(receivers::leave);
    }
}
