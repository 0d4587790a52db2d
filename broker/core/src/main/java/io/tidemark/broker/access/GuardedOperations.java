package io.tidemark.broker.access;

import com.google.protobuf.Message;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.NodeOperations;
import io.tidemark.broker.operation.NodeOperations.Requested;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.operation.VisibleStatus;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditEntry.Result;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Applies the rules of the operations in NodeStatus. If the client lacks a right for one of them, none runs. Everybody
 * may ask whether the node is ready; the rest of its own status needs Describe on the cluster. Safe on any thread.
 */
record GuardedOperations(NodeOperations operations, Supplier<ClusterImage> images, AuditLog audit) {
    /**
     * What a client may do of a request. It has not taken effect yet.
     *
     * @param missing the right for whose lack nothing is permitted
     */
    record Admission(ClientAccess client, List<Requested<?>> permitted, Optional<AccessRight> missing) {}

    Admission admit(ClientAccess client, NodeStatusRequest request) {
        ClientAccess quietly = client.quietly();
        List<Requested<?>> requested = operations.requestedBy(request);
        Optional<AccessRight> missing = requested.stream()
                .flatMap(each -> requiredRights(each, quietly).stream()).distinct()
                .filter(each -> !client.has(each)).findFirst();
        return new Admission(quietly, missing.isPresent() ? List.of()
                : requested.stream().<Requested<?>>map(each -> permitted(each, quietly)).toList(), missing);
    }

    private static <Q> List<AccessRight> requiredRights(Requested<Q> requested, ClientAccess client) {
        return requested.operation().accessRule().requiredRights().apply(requested.arguments(), client);
    }

    private static <Q> Requested<Q> permitted(Requested<Q> requested, ClientAccess client) {
        return new Requested<>(requested.operation(),
                requested.operation().accessRule().permitted().apply(requested.arguments(), client));
    }

    /**
     * Runs what is permitted, on the shard of the connection.
     *
     * @param respond gets the step that builds the response, which asks the authorizer again
     */
    void run(ClientConnection connection, Admission admission, Responder<?> responder,
            Consumer<Supplier<ApiMessage>> respond) {
        AuditActor actor = AuditActor.of(admission.client().principal(), admission.client().host());
        NodeStatusResponse own = operations.ownStatus().get();
        NodeOperations.run(connection,
                admission.permitted().stream().<Requested<?>>map(each -> audited(actor, each)).toList(),
                responder,
                results -> respond.accept(() -> response(admission, own, results)));
    }

    /** Returns the same operation with a handler that records its events when it has its result. */
    private <Q> Requested<Q> audited(AuditActor actor, Requested<Q> requested) {
        NodeOperation<Q> operation = requested.operation();
        List<AuditDraft> events = operation.auditRule().events().apply(requested.arguments()).toList();
        if (events.isEmpty())
            return requested;
        Consumer<OperationCall<Q>> handler = call -> operation.handler()
                .accept(new OperationCall<>(call.connection(), call.arguments(), result -> {
                    events.forEach(each -> record(actor, operation.auditRule(), each, result));
                    call.done().accept(result);
                }));
        return new Requested<>(new NodeOperation<>(operation.isRequested(), operation.arguments(),
                operation.accessRule(), operation.auditRule(), handler), requested.arguments());
    }

    private void record(AuditActor actor, OperationAudit<?> rule, AuditDraft event,
            Optional<List<Message>> result) {
        AuditDraft ended = result
                .map(parts -> event.withErrors(parts.stream().flatMap(rule.errors()).toList()))
                .orElseGet(() -> event.withOutcome(Result.UNKNOWN, AuditedResponder.NO_RESPONSE));
        if (rule.period().isZero())
            audit.record(actor, rule.action(), ended);
        else
            audit.recordOncePer(rule.period(), actor, rule.action(), ended);
    }

    private ApiMessage response(Admission admission, NodeStatusResponse own, List<List<Message>> results) {
        VisibleStatus visible = new VisibleStatus(admission.client(), images.get().topics());
        return NodeOperations.join(ownStatus(admission, own), IntStream.range(0, results.size()).mapToObj(
                i -> results.get(i).stream().map(part -> admission.permitted().get(i).operation().accessRule()
                        .visible().apply(visible, part)).toList())
                .toList());
    }

    /** Everybody also learns how old the node's metadata may be, since all of its responses depend on that. */
    private static NodeStatusResponse ownStatus(Admission admission, NodeStatusResponse own) {
        ClientAccess client = admission.client();
        if (admission.missing().isEmpty() && client.mayOnCluster(AclOperation.DESCRIBE))
            return own;
        return NodeStatusResponse.newBuilder().setReady(own.getReady())
                .addAllNotReadyBecause(own.getNotReadyBecauseList()).setNodeId(own.getNodeId())
                .setControllerSilentMs(own.getControllerSilentMs())
                .setMissingRight(
                        admission.missing().map(each -> each.missingFor(client.principal())).orElse(""))
                .build();
    }
}
