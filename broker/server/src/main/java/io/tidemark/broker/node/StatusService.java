package io.tidemark.broker.node;

import io.tidemark.broker.catalog.RemoteStorage;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.repair.RequestedScrubs;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.broker.status.CertificateStatus;
import io.tidemark.broker.status.ClusterStatus;
import io.tidemark.broker.status.DamageStatus;
import io.tidemark.broker.status.DiskStatuses;
import io.tidemark.broker.status.OwnStatus;
import io.tidemark.broker.status.ThrottleStatus;
import io.tidemark.broker.status.TierStatuses;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.wire.NodeStatusBody;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;

/** Responds to requests for the node's status. */
final class StatusService implements BrokerService {
    private final OwnStatus own;
    private final ClusterStatus cluster;
    private final DamageStatus damage;
    private final DiskStatuses disks;
    private final CertificateStatus certificates;
    private final RequestedScrubs scrubs;
    private final ThrottleStatus throttled;
    private final List<BrokerService> features;
    private final TierStatuses tiers;
    private final Supplier<String> balance;

    /**
     * @param features add their own parts
     * @param isStopping whether the node is being stopped
     */
    StatusService(NodeContext context, ReplicaService replicas, ThrottleStatus throttled,
            List<BrokerService> features, BooleanSupplier isStopping) {
        this.throttled = throttled;
        this.features = features;
        balance = replicas.loadReporter()::status;
        own = new OwnStatus(context.config(), context.images(), context.environment().clock(),
                context.environment().version(), isStopping);
        cluster = new ClusterStatus(context.firstShard(), context.images(), replicas.host(),
                replicas.leaderContact(),
                context.environment().clock());
        damage = new DamageStatus(replicas.damaged());
        disks = new DiskStatuses(context.store().directories());
        certificates = new CertificateStatus(context.tls()::expiries, context.environment().clock());
        tiers = new TierStatuses(replicas.host().shards(),
                replicas.remoteStorage().map(RemoteStorage::health).orElse(null),
                replicas.remoteStorage().map(RemoteStorage::writer).orElse(null),
                context.environment().clock());
        scrubs = new RequestedScrubs(context.firstShard(), context.environment().clock(), replicas.host());
    }

    @Override
    public void onRegistered(long epoch) {
        cluster.onRegistered(epoch);
    }

    @Override
    public void onDelta(ClusterDelta delta) {
        cluster.onDelta(delta);
    }

    /** Returns one sentence for each reason why the node is not ready. Safe on any thread. */
    List<String> notReadyBecause() {
        return own.describe().getNotReadyBecauseList();
    }

    /** Handles a request. Called on the shard of its connection. */
    void handle(NodeStatusRequest request, Responder<ApiMessage> responder) {
        NodeStatusResponse.Builder response = own.describe();
        if (request.getIncludeCluster() || request.hasScrub())
            damage.addTo(response, request.getTopicsList());
        if (request.getIncludeCluster())
            disks.addTo(response.setAutomaticBalance(balance.get()));
        if (request.getIncludeCluster())
            certificates.addTo(response);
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
        if (!request.getIncludeCluster()) {
            responder.respond(new NodeStatusBody(response.build()));
            return;
        }
        cluster.addTo(response, request.getTopicsList(), new ClusterStatus.Callback() {
            @Override
            public void done(NodeStatusResponse complete) {
                responder.respond(new NodeStatusBody(complete));
            }

            @Override
            public void failed() {
                responder.closeConnection();
            }
        });
    }
}
