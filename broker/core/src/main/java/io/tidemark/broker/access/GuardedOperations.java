package io.tidemark.broker.access;

import com.google.protobuf.Message;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.operation.NodeOperations;
import io.tidemark.broker.operation.NodeOperations.Requested;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.VisibleStatus;
import io.tidemark.common.access.AccessRight;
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
        admission.permitted().forEach(each -> log(admission.client(), each));
        NodeStatusResponse own = operations.ownStatus().get();
        NodeOperations.run(connection, admission.permitted(), responder,
                results -> respond.accept(() -> response(admission, own, results)));
    }

    private <Q> void log(ClientAccess client, Requested<Q> requested) {
        OperationAudit<Q> rule = requested.operation().auditRule();
        rule.events().apply(requested.arguments()).forEach(each -> audit.did(client, each, rule.period()));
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
