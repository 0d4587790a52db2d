package io.tidemark.broker.status;

import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.ClientNetwork;
import io.tidemark.broker.net.OpenConnection;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.status.DisconnectRequest;
import io.tidemark.common.status.DisconnectResult;
import io.tidemark.common.status.NodeCall;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the connections of removed users, and those that an operator selects. Each request checks its account too, but
 * that would not end a waiting fetch or a stream. Safe on any thread.
 */
public record DisconnectService(ClientNetwork network) implements BrokerService {
    private static final Logger LOG = LoggerFactory.getLogger(DisconnectService.class);

    @Override
    public void onDelta(ClusterDelta delta) {
        AccessImage after = delta.after().access();
        if (delta.credentials().stream().anyMatch(each -> after.credential(each) == null)
                || after.tokens().size() < delta.before().access().tokens().size())
            closeRevoked();
    }

    /** Closes the connections whose accounts are missing from the newest metadata and settings. */
    public void closeRevoked() {
        List<OpenConnection> revoked = network.openConnections().filter(OpenConnection::isRevoked).toList();
        revoked.forEach(OpenConnection::disconnect);
        if (!revoked.isEmpty())
            LOG.info("Closing {} connections whose logins were revoked", revoked.size());
    }

    @Override
    public List<NodeOperation<?>> operations() {
        return List.of(NodeOperation.of(NodeCall.DISCONNECT, OperationRule.onCluster(AclOperation.ALTER),
                OperationAudit.each("Disconnect", DisconnectService::audit), this::disconnect));
    }

    private static Stream<AuditDraft> audit(DisconnectRequest request) {
        return request.getDryRun() ? Stream.empty()
                : Stream.of(AuditDraft.change(AuditResource.CLUSTER,
                        "disconnects the clients with principal '%s', address '%s' and client id '%s'"
                                .formatted(request.getPrincipal(), request.getAddress(),
                                        request.getClientId())));
    }

    /** Spares the caller's connection, which must carry the response. */
    private CompletionStage<DisconnectResult> disconnect(ClientConnection caller, DisconnectRequest request) {
        List<OpenConnection> selected = network.openConnections().filter(each -> !each.isOpenedByBroker()
                && !each.equals(caller) && matches(request, each)).toList();
        if (!request.getDryRun())
            selected.forEach(OpenConnection::disconnect);
        return CompletableFuture
                .completedStage(DisconnectResult.newBuilder().setConnectionCount(selected.size()).build());
    }

    private static boolean matches(DisconnectRequest request, OpenConnection connection) {
        return !(request.getPrincipal().isEmpty() && request.getAddress().isEmpty()
                && request.getClientId().isEmpty())
                // The command takes a name, and a plug-in may give its principals another type.
                && isUnsetOr(request.getPrincipal(),
                        KafkaPrincipal.USER_TYPE + ":" + connection.principal().getName())
                && isUnsetOr(request.getAddress(), connection.remoteAddress().getHostAddress())
                && isUnsetOr(request.getClientId(), connection.clientId());
    }

    private static boolean isUnsetOr(String wanted, String actual) {
        return wanted.isEmpty() || wanted.equals(actual);
    }
}
