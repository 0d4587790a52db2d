package io.tidemark.broker.access;

import io.tidemark.broker.api.CompletingResponder;
import io.tidemark.broker.api.NodeStatusHandler;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.wire.NodeStatusBody;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Serves a node's status as far as the client may know it. Everybody may ask whether the node is ready. What else it
 * tells needs Describe on the cluster, and a scrub ClusterAction or Alter.
 *
 * @param access returns what the client of a connection may do
 */
record GuardedNodeStatus(NodeStatusHandler handler,
        Function<ClientConnection, ClientAccess> access) implements NodeStatusHandler {
    @Override
    public void handle(ClientConnection connection, NodeStatusRequest request,
            Responder<ApiMessage> responder) {
        ClientAccess client = access.apply(connection);
        AccessRight missing = missing(request, client);
        if (missing == null && client.quietly().mayOnCluster(AclOperation.DESCRIBE)) {
            handler.handle(connection, request, responder);
            return;
        }
        String sentence = missing == null ? "" : missing.missingFor(client.principal());
        NodeStatusRequest.Builder permitted = NodeStatusRequest.newBuilder();
        if (missing == null)
            permitted.addAllShareGroups(request.getShareGroupsList());
        handler.handle(connection, permitted.build(),
                new CompletingResponder<>(responder, response -> withoutDetails(response, sentence)));
    }

    private static @Nullable AccessRight missing(NodeStatusRequest request, ClientAccess client) {
        AccessRight alter = AccessRight.onCluster(AclOperation.ALTER);
        if (request.hasScrub() && !client.quietly().mayOnCluster(AclOperation.CLUSTER_ACTION)
                && !client.has(alter))
            return alter;
        AccessRight describe = AccessRight.onCluster(AclOperation.DESCRIBE);
        boolean needsDescribe = request.getIncludeCluster() || request.getIncludeThrottled()
                || request.getIncludeTiers() || request.hasScrub();
        if (needsDescribe && !client.has(describe))
            return describe;
        return client.quietly().mayOnCluster(AclOperation.DESCRIBE) ? null
                : missing(request.getShareGroupsList(), client);
    }

    /** Returns the right to the first of these groups that the client may not describe. */
    private static @Nullable AccessRight missing(List<String> groups, ClientAccess client) {
        return groups.stream().map(each -> new AccessRight(AclOperation.DESCRIBE, ResourceType.GROUP, each))
                .filter(each -> !client.has(each)).findFirst().orElse(null);
    }

    /** Returns whether the node is ready, and how old its metadata may be, which all of its responses depend on. */
    private static ApiMessage withoutDetails(ApiMessage response, String missingRight) {
        if (!(response instanceof NodeStatusBody body))
            return response;
        NodeStatusResponse complete = body.response();
        return new NodeStatusBody(NodeStatusResponse.newBuilder().setReady(complete.getReady())
                .addAllNotReadyBecause(complete.getNotReadyBecauseList()).setNodeId(complete.getNodeId())
                .setControllerSilentMs(complete.getControllerSilentMs()).setMissingRight(missingRight)
                .addAllShareGroups(complete.getShareGroupsList())
                .build());
    }
}
