package io.tidemark.broker.access;

import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.api.CompletingResponder;
import io.tidemark.broker.api.NodeStatusHandler;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.status.Delegation;
import io.tidemark.common.status.HeldBackPartition;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.status.ScrubRequest;
import io.tidemark.common.wire.NodeStatusBody;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Serves a node's status as far as the client may know it. Everybody may ask whether the node is ready. The rest needs
 * Describe on the cluster, whatever names clients also DescribeConfigs (as quotas do), and a scrub
 * ClusterAction or Alter.
 * A request about mirrors needs Alter, unless it is for their description.
 * Topics and share groups are shown only to clients that may describe them. Safe on any thread.
 */
final class GuardedNodeStatus implements NodeStatusHandler {
    /** The name of the request in the audit log. */
    static final String NAME = "NodeStatus";

    /** Stands for the topics that a client may not describe, since a request without any is for all of them. */
    private static final String NO_TOPIC = "";
    /** Only a broker that could grant itself any right may act for others, so that it gains nothing by that. */
    private static final List<AccessRight> DELEGATION_RIGHTS = List.of(
            AccessRight.onCluster(AclOperation.CLUSTER_ACTION), AccessRight.onCluster(AclOperation.ALTER));

    private final NodeStatusHandler handler;
    private final Function<ClientConnection, ClientAccess> access;
    private final Supplier<ClusterImage> images;
    private final AuditLog audit;

    /** A client repeats its request for a scrub until that ends; only the first one is logged. */
    private final AtomicLong loggedScrub = new AtomicLong(Long.MIN_VALUE);

    /** @param access returns what the client of a connection may do */
    GuardedNodeStatus(NodeStatusHandler handler, Function<ClientConnection, ClientAccess> access,
            Supplier<ClusterImage> images, AuditLog audit) {
        this.handler = handler;
        this.access = access;
        this.images = images;
        this.audit = audit;
    }

    @Override
    public void handle(ClientConnection connection, NodeStatusRequest request,
            Responder<ApiMessage> responder) {
        PermittedStatus permitted = admit(connection, request);
        handler.handle(connection, permitted.request(),
                new CompletingResponder<>(responder, permitted::complete));
    }

    /** The part of a request that its client may make, and the filter for the response. */
    record PermittedStatus(NodeStatusRequest request, UnaryOperator<NodeStatusResponse> filter) {
        ApiMessage complete(ApiMessage response) {
            return response instanceof NodeStatusBody body ? new NodeStatusBody(filter.apply(body.response()))
                    : response;
        }
    }

    PermittedStatus admit(ClientConnection connection, NodeStatusRequest request) {
        ClientAccess client = access.apply(connection);
        if (request.hasGroups())
            return new GroupsAccess(client.quietly()).admit(request.getGroups());
        if (request.hasScan())
            return admitScan(request.getScan(), client);
        AccessRight missing = missing(request, client);
        if (missing != null)
            return refusal(missing, client);
        if (request.hasDelegation())
            logDelegation(request.getDelegation(), client);
        if (request.hasScrub())
            logScrub(request.getScrub(), client);
        if (MirrorAccess.needsAlter(request))
            audit.changed(client, NAME, MirrorAccess.auditLines(request.getMirror(), images.get().topics()));
        ClientAccess quietly = client.quietly();
        boolean mayDescribeCluster = quietly.mayOnCluster(AclOperation.DESCRIBE);
        return new PermittedStatus(permitted(request, quietly),
                response -> visible(request, mayDescribeCluster ? response : withoutDetails(response, ""),
                        quietly));
    }

    private PermittedStatus admitScan(ScanRequest scan, ClientAccess client) {
        AccessRight read = new AccessRight(AclOperation.READ, ResourceType.TOPIC, scan.getTopic());
        if (!client.has(read))
            return refusal(read, client);
        audit.read(client, scan.getTopic());
        return new PermittedStatus(NodeStatusRequest.newBuilder().setScan(scan).build(),
                UnaryOperator.identity());
    }

    private static PermittedStatus refusal(AccessRight missing, ClientAccess client) {
        return new PermittedStatus(NodeStatusRequest.getDefaultInstance(),
                response -> withoutDetails(response, missing.missingFor(client.principal())));
    }

    private NodeStatusResponse visible(NodeStatusRequest request, NodeStatusResponse complete,
            ClientAccess client) {
        ClusterImage image = images.get();
        VisibleStatus visible = new VisibleStatus(client, image.topics());
        NodeStatusResponse rest = visible.of(withoutHiddenWriters(complete, client).clearMirror().build());
        if (!complete.hasMirror())
            return rest;
        return rest.toBuilder().setMirror(MirrorAccess.needsAlter(request) ? complete.getMirror()
                : new MirrorAccess(visible, image.mirrors()).described(complete.getMirror())).build();
    }

    private static NodeStatusResponse.Builder withoutHiddenWriters(NodeStatusResponse complete,
            ClientAccess client) {
        NodeStatusResponse.Builder rest = complete.toBuilder();
        if (complete.getHeldBackPartitionsCount() > 0 && !client.mayOnCluster(AclOperation.DESCRIBE_CONFIGS))
            rest.getHeldBackPartitionsBuilderList().forEach(HeldBackPartition.Builder::clearHeaviestWriter);
        return rest;
    }

    private static @Nullable AccessRight missing(NodeStatusRequest request, ClientAccess client) {
        List<AccessRight> needed = new ArrayList<>();
        if (request.hasDelegation())
            needed.addAll(DELEGATION_RIGHTS);
        if (request.hasScrub() && !client.quietly().mayOnCluster(AclOperation.CLUSTER_ACTION))
            needed.add(AccessRight.onCluster(AclOperation.ALTER));
        if (MirrorAccess.needsAlter(request))
            needed.add(AccessRight.onCluster(AclOperation.ALTER));
        if (request.getIncludeCluster() || request.getIncludeThrottled() || request.getIncludeTiers()
                || request.hasScrub() || request.hasMirror() || request.getIncludePlacements()
                || request.hasClients() || request.getIncludeTraffic() || request.getIncludeEvents())
            needed.add(AccessRight.onCluster(AclOperation.DESCRIBE));
        if (!request.getClients().getTopic().isEmpty())
            needed.add(new AccessRight(AclOperation.DESCRIBE, ResourceType.TOPIC,
                    request.getClients().getTopic()));
        if (request.getIncludeThrottled() || request.hasClients())
            needed.add(AccessRight.onCluster(AclOperation.DESCRIBE_CONFIGS));
        if (!client.quietly().mayOnCluster(AclOperation.DESCRIBE))
            request.getShareGroupsList().forEach(each -> needed.add(describeGroup(each)));
        return needed.stream().filter(each -> !client.has(each)).findFirst().orElse(null);
    }

    private static AccessRight describeGroup(String group) {
        return new AccessRight(AclOperation.DESCRIBE, ResourceType.GROUP, group);
    }

    /** Removes the names that the client may not describe: the counts in the response would show that they exist. */
    private static NodeStatusRequest permitted(NodeStatusRequest request, ClientAccess client) {
        return request.toBuilder().clearTopics().clearShareGroups().clearLogTopics()
                .addAllLogTopics(describable(request.getLogTopicsList(), client))
                .addAllTopics(describable(request.getTopicsList(), client))
                .addAllShareGroups(request.getShareGroupsList().stream()
                        .filter(each -> client.has(describeGroup(each))).toList())
                .build();
    }

    private static List<String> describable(List<String> topics, ClientAccess client) {
        return topics.stream()
                .map(each -> client.may(AclOperation.DESCRIBE, ResourceType.TOPIC, each) ? each : NO_TOPIC)
                .toList();
    }

    private void logDelegation(Delegation user, ClientAccess client) {
        audit.delegated(client, NAME, user.getPrincipalType() + ":" + user.getPrincipalName());
    }

    private void logScrub(ScrubRequest scrub, ClientAccess client) {
        if (loggedScrub.getAndSet(scrub.getId()) != scrub.getId())
            audit.changed(client, NAME, Stream
                    .of("scrubs " + (scrub.getTopicsCount() == 0 ? "all topics" : scrub.getTopicsList())));
    }

    /** Returns whether the node is ready, and how old its metadata may be, which all of its responses depend on. */
    private static NodeStatusResponse withoutDetails(NodeStatusResponse complete, String missingRight) {
        NodeStatusResponse.Builder rest = NodeStatusResponse.newBuilder()
                .setDelegated(complete.getDelegated());
        if (complete.hasHostedLogs())
            rest.setHostedLogs(complete.getHostedLogs());
        return rest.setReady(complete.getReady())
                .addAllNotReadyBecause(complete.getNotReadyBecauseList()).setNodeId(complete.getNodeId())
                .setControllerSilentMs(complete.getControllerSilentMs()).setMissingRight(missingRight)
                .addAllShareGroups(complete.getShareGroupsList()).build();
    }
}
