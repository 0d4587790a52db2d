package io.tidemark.broker.node;

import io.tidemark.broker.catalog.RemoteStorage;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.broker.repair.RequestedScrubs;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.broker.status.ClusterStatus;
import io.tidemark.broker.status.InitialCatchUp;
import io.tidemark.broker.status.OwnStatus;
import io.tidemark.broker.status.ResourceStatus;
import io.tidemark.broker.status.TierStatuses;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;

/** Describes the node, its replicas and the cluster as the node sees it. */
final class StatusService implements BrokerService {
    private final NodeContext context;
    private final ReplicaService replicas;
    private final OwnStatus own;
    private final InitialCatchUp catchUp;
    private final ClusterStatus cluster;

    /** @param isStopping whether the node is being stopped */
    StatusService(NodeContext context, ReplicaService replicas, BooleanSupplier isStopping) {
        this.context = context;
        this.replicas = replicas;
        catchUp = new InitialCatchUp(context.config().nodeId());
        own = new OwnStatus(context.config(), context.images(), context.environment().clock(),
                context.environment().version(), isStopping,
                () -> Stream
                        .concat(catchUp.notReadyBecause().stream(), context.controllerStart().get().stream())
                        .toList());
        cluster = new ClusterStatus(context.metadataShard(), context.images(), replicas.host(),
                replicas.leaderContact(),
                context.environment().clock());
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

    /** Describes the node itself. Safe on any thread. */
    NodeStatusResponse ownStatus() {
        return own.describe();
    }

    @Override
    public List<NodeOperation<?>> operations() {
        Clock clock = context.environment().clock();
        OperationRule<List<String>> ofTopics = OperationRule.ofTopics(AclOperation.DESCRIBE);
        List<NodeOperation<?>> operations = new ArrayList<>(List.of(
                new RequestedScrubs(context.metadataShard(), clock, replicas.host()).operation(),
                new NodeOperation<>(NodeStatusRequest::getIncludeCluster, NodeStatusRequest::getTopicsList,
                        ofTopics,
                        OperationAudit.none(),
                        call -> cluster.addTo(call.result(), call.arguments(), call::complete,
                                call::closeConnection)),
                new NodeOperation<>(request -> request.getIncludeCluster() || request.hasScrub(),
                        NodeStatusRequest::getTopicsList, ofTopics, OperationAudit.none(), this::listDamage),
                NodeOperation.ofFlag(NodeStatusRequest::getIncludeCluster,
                        OperationRule.onCluster(AclOperation.DESCRIBE),
                        OperationAudit.none(), this::describeResources),
                NodeOperation.ofFlag(request -> request.getIncludeCluster() || request.getIncludePlacements(),
                        OperationRule.onCluster(AclOperation.DESCRIBE), OperationAudit.none(),
                        this::listPlacements)));
        operations.addAll(new TierStatuses(replicas.host(),
                replicas.remoteStorage().map(RemoteStorage::health).orElse(null),
                replicas.remoteStorage().map(RemoteStorage::writer).orElse(null), clock).operations());
        return operations;
    }

    private void listDamage(OperationCall<List<String>> call) {
        ResourceStatus.addDamage(call.result(), replicas.damaged(), call.arguments());
        call.complete();
    }

    private void describeResources(OperationCall<?> call) {
        call.result().setAutomaticBalance(replicas.loadReporter().status());
        ResourceStatus.addDisks(call.result(), context.store().directories());
        ResourceStatus.addCertificates(call.result(), context.tls().expiries(),
                context.environment().clock().wallMs());
        call.complete();
    }

    private void listPlacements(OperationCall<?> call) {
        call.result().addAllPlacements(replicas.cordon().placements(context.images().get()));
        call.complete();
    }
}
