package io.tidemark.broker.node;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.DeletedTopicsRequest;
import io.tidemark.common.status.DeletedTopicsResponse;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.task.Outcome;
import io.tidemark.common.wire.BodyCodec;
import io.tidemark.common.wire.MalformedFrame;
import io.tidemark.common.wire.WireLimits;
import io.tidemark.controller.call.AuditReport;
import io.tidemark.controller.call.ForwardRequest;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Forwards requests to a controller, in the calls of the nodes' protocol. Safe on any thread.
 *
 * @param shard the one that owns the client
 */
record ForwardingToController(Shard shard, CallSender client) implements Forwarding {
    /** Sends a call, and passes on the body of its response; both on the shard. */
    interface CallSender {
        void forward(ForwardRequest request, long timeoutMs, Consumer<Outcome<ByteString>> done);
    }

    private static final BodyCodec CODEC = new BodyCodec(WireLimits.RESPONSES);
    private static final int DELETED_TOPIC_TIMEOUT_MS = 10_000;
    private static final int AUDIT_TIMEOUT_MS = 10_000;

    @Override
    public void forward(ApiKeys key, short version, ApiMessage body, String principal, long timeoutMs,
            Consumer<Outcome<ApiMessage>> done) {
        forward(key, version, request(key, version, body, principal).build(), timeoutMs, done);
    }

    @Override
    public void forwardFor(ApiRequest<?> client, ApiKeys key, short version, ApiMessage body, long timeoutMs,
            Consumer<Outcome<ApiMessage>> done) {
        String clientId = client.clientId() == null ? "" : client.clientId();
        forward(key, version,
                request(key, version, body, AccessSettings.plain(client.principal()).toString())
                        .setClientId(clientId)
                        .setClientAddress(client.connection().remoteAddress().getHostAddress())
                        .build(),
                timeoutMs, done);
    }

    private static ForwardRequest.Builder request(ApiKeys key, short version, ApiMessage body,
            String principal) {
        return ForwardRequest.newBuilder()
                .setApiKey(key.id)
                .setApiVersion(version)
                .setBody(UnsafeByteOperations.unsafeWrap(BodyCodec.write(body, version)))
                .setPrincipal(principal);
    }

    private void forward(ApiKeys key, short version, ForwardRequest request, long timeoutMs,
            Consumer<Outcome<ApiMessage>> done) {
        try {
            shard.execute(() -> client.forward(request, timeoutMs,
                    outcome -> done.accept(outcome.flatMap(answer -> response(key, version, answer)))));
        } catch (RejectedExecutionException stopping) {
            done.accept(new Outcome.NotDone<>("The node is stopping."));
        }
    }

    private static Outcome<ApiMessage> response(ApiKeys key, short version, ByteString body) {
        try {
            return new Outcome.Answered<>(CODEC.readResponse(key, version, body.asReadOnlyByteBuffer()));
        } catch (MalformedFrame e) {
            return new Outcome.Unknown<>(Errors.UNKNOWN_SERVER_ERROR,
                    "Failed to parse the controller's response: " + e.getMessage());
        }
    }

    /** With a client id the request is repeated safely, and the response briefly waits until all brokers have the change. */
    @Override
    public void changeDeletedTopic(DeletedTopicsRequest change, AuditActor actor,
            Consumer<DeletedTopicsResponse> done) {
        ForwardRequest request = ForwardRequest.newBuilder().setApiKey(NodeStatusApi.KEY)
                .setOfDeletedTopics(true).setPrincipal(actor.user()).setClientAddress(actor.address())
                .setClientId("deleted-topics").setBody(change.toByteString()).build();
        shard.dispatch(
                () -> client.forward(request, DELETED_TOPIC_TIMEOUT_MS,
                        outcome -> done.accept(ofDeletedTopic(outcome))),
                () -> done.accept(ofDeletedTopic(new Outcome.NotDone<>("The node is stopping."))));
    }

    @Override
    public void reportAudit(AuditReport report, Runnable done) {
        ForwardRequest request = ForwardRequest.newBuilder().setApiKey(NodeStatusApi.KEY)
                .setAuditReport(report)
                .build();
        shard.dispatch(() -> client.forward(request, AUDIT_TIMEOUT_MS, _ -> done.run()), done);
    }

    private static DeletedTopicsResponse ofDeletedTopic(Outcome<ByteString> outcome) {
        DeletedTopicsResponse.Builder failed = DeletedTopicsResponse.newBuilder();
        try {
            return switch (outcome) {
                case Outcome.Answered<ByteString>(ByteString body) -> DeletedTopicsResponse.parseFrom(body);
                case Outcome.NotDone<ByteString> refused ->
                    failed.setError("The controllers have not made the change: " + refused.reason()).build();
                case Outcome.Unknown<ByteString> unknown ->
                    failed.setOutcomeUnknown(true).setError("It is unknown whether the change was made ("
                            + unknown.reason() + "): check 'tidemark topics list --deleted'.").build();
            };
        } catch (InvalidProtocolBufferException e) {
            return failed.setError("Failed to parse the controller's response: " + e.getMessage()).build();
        }
    }
}
