package io.tidemark.broker.node;

import io.tidemark.broker.catalog.RemoteStorage;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.repair.DamagedReplicas;
import io.tidemark.broker.repair.RequestedScrubs;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.broker.status.BrokerCordon;
import io.tidemark.broker.status.ClusterStatus;
import io.tidemark.broker.status.InitialCatchUp;
import io.tidemark.broker.status.OwnStatus;
import io.tidemark.broker.status.ResourceStatus;
import io.tidemark.broker.status.ThrottleStatus;
import io.tidemark.broker.status.TierStatuses;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.wire.NodeStatusBody;
import io.tidemark.replication.directory.LogDirectory;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiMessage;

/** Responds to requests for the node's status. */
final class StatusService implements BrokerService {
    private final OwnStatus own;
    private final InitialCatchUp catchUp;
    private final ClusterStatus cluster;
    private final NodeContext context;
    private final DamagedReplicas damaged;
    private final List<LogDirectory> directories;
    private final RequestedScrubs scrubs;
    private final ThrottleStatus throttled;
    private final List<BrokerService> features;
    private final TierStatuses tiers;
    private final BrokerCordon cordon;
    private final Supplier<String> balance;

    /**
     * @param features add their own parts
     * @param isStopping whether the node is being stopped
     */
    StatusService(NodeContext context, ReplicaService replicas, ThrottleStatus throttled,
            List<BrokerService> features, BooleanSupplier isStopping) {
        this.context = context;
        this.throttled = throttled;
        this.features = features;
        balance = replicas.loadReporter()::status;
        catchUp = new InitialCatchUp(context.config().nodeId());
        own = new OwnStatus(context.config(), context.images(), context.environment().clock(),
                context.environment().version(), isStopping,
                () -> Stream
                        .concat(catchUp.notReadyBecause().stream(), context.controllerStart().get().stream())
                        .toList());
        cluster = new ClusterStatus(context.metadataShard(), context.images(), replicas.host(),
                replicas.leaderContact(),
                context.environment().clock());
        damaged = replicas.damaged();
        cordon = replicas.cordon();
        directories = context.store().directories();
        tiers = new TierStatuses(replicas.host().shards(),
                replicas.remoteStorage().map(RemoteStorage::health).orElse(null),
                replicas.remoteStorage().map(RemoteStorage::writer).orElse(null),
                context.environment().clock());
        scrubs = new RequestedScrubs(context.metadataShard(), context.environment().clock(), replicas.host());
    }

    @Override
    public void onRegistered(long epoch) {
        cluster.onRegistered(epoch);
        catchUp.onRegistered(epoch);
    }

    @Override
    public void onDelta(ClusterDelta delta) {
        cluster.onDelta(delta);
        catchUp.onDelta(delta);
    }

    /** Returns one sentence for each reason why the node is not ready. Safe on any thread. */
    List<String> notReadyBecause() {
        return own.describe().getNotReadyBecauseList();
    }

    /** Handles a request. Called on the shard of its connection. */
    void handle(NodeStatusRequest request, Responder<ApiMessage> responder) {
        NodeStatusResponse.Builder response = own.describe();
        if (request.getIncludeCluster() || request.hasScrub())
            ResourceStatus.addDamage(response, damaged, request.getTopicsList());
        if (request.getIncludeCluster()) {
            ResourceStatus.addDisks(response.setAutomaticBalance(balance.get()), directories);
            ResourceStatus.addCertificates(response, context.tls().expiries(),
                    context.environment().clock().wallMs());
        }
        if (request.getIncludeCluster() || request.getIncludePlacements())
            response.addAllPlacements(cordon.placements(context.images().get()));
        if (request.getIncludeThrottled())
            throttled.addTo(response);
        addFeatures(features.iterator(), request, response,
                () -> addTiers(request, response, () -> addScrub(request, response, responder)));
    }

    private static void addFeatures(Iterator<BrokerService> left, NodeStatusRequest request,
            NodeStatusResponse.Builder response, Runnable done) {
        if (left.hasNext())
            left.next().addStatus(request, response, () -> addFeatures(left, request, response, done));
        else
            done.run();
    }

    private void addTiers(NodeStatusRequest request, NodeStatusResponse.Builder response, Runnable done) {
        if (request.getIncludeCluster() || request.getIncludeTiers())
            tiers.addTo(response, request, done);
        else
            done.run();
    }

    private void addScrub(NodeStatusRequest request, NodeStatusResponse.Builder response,
            Responder<ApiMessage> responder) {
        if (request.hasScrub())
            scrubs.progress(request.getScrub(), status -> {
                if (status == null)
                    responder.closeConnection();
                else
                    respond(request, response.setScrub(status), responder);
            });
        else
            respond(request, response, responder);
    }

    private void respond(NodeStatusRequest request, NodeStatusResponse.Builder response,
            Responder<ApiMessage> responder) {
        Runnable send = () -> responder.respond(new NodeStatusBody(response.build()));
        if (request.getIncludeCluster())
            cluster.addTo(response, request.getTopicsList(), send, responder::closeConnection);
        else
            send.run();
    }
}
