package io.tidemark.broker.access;

import io.tidemark.broker.net.SimulatedClient;
import io.tidemark.broker.operation.NodeOperations;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.audit.AuditSink;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.wire.NodeStatusBody;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Sends NodeStatus through the access control, to operations that complete at once. */
public final class OperationClient {
    private final GuardedOperations guarded;

    public OperationClient(NodeOperations operations, ClusterImage image, Clock clock,
            Consumer<String> audit) {
        guarded = new GuardedOperations(operations, () -> image,
                new AuditLog(clock, AuditSink.NONE, audit, audit));
    }

    /** Asks a service for its part of the cluster's status, without access control. */
    public static void askAboutCluster(BrokerService service, Consumer<StatusParts> done) {
        NodeOperations operations = new NodeOperations(NodeStatusResponse::getDefaultInstance,
                service.operations());
        OperationCall<?> call = client(done);
        NodeOperations.run(call.connection(),
                operations.requestedBy(NodeStatusRequest.newBuilder().setIncludeCluster(true).build()), call,
                results -> call.respond((NodeStatusBody) NodeOperations
                        .join(NodeStatusResponse.getDefaultInstance(), results)));
    }

    private static OperationCall<?> client(Consumer<StatusParts> done) {
        return new OperationCall<>(SimulatedClient.connection(), true,
                response -> done.accept(new StatusParts(response.orElseThrow())));
    }

    /** Returns the response for an anonymous client with exactly these rights. */
    public StatusParts ask(NodeStatusRequest request, AccessRight... rights) {
        List<StatusParts> responses = new ArrayList<>();
        OperationCall<?> call = client(responses::add);
        guarded.run(call.connection(),
                guarded.admit(TestAccess.of(KafkaPrincipal.ANONYMOUS, InetAddress.getLoopbackAddress(),
                        GrantedRights.of(rights)), request),
                call, response -> call.respond((NodeStatusBody) response.get()));
        return responses.getFirst();
    }
}
