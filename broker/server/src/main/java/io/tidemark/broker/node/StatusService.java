package io.tidemark.broker.node;

import io.tidemark.broker.catalog.RemoteStorage;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.repair.RequestedScrubs;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.broker.status.ClusterStatus;
import io.tidemark.broker.status.HiddenTopicCounter;
import io.tidemark.broker.status.InitialCatchUp;
import io.tidemark.broker.status.LoginOperations;
import io.tidemark.broker.status.Readiness;
import io.tidemark.broker.status.TierStatuses;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.QuorumKeys;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.BalancePart;
import io.tidemark.common.status.DamagedReplica;
import io.tidemark.common.status.LogDirectoryDisk;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.ResourcesPart;
import io.tidemark.common.status.ScrubPart;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.space.DiskStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Describes the node, its replicas and the cluster as the node sees it. */
final class StatusService implements BrokerService {
    private final NodeContext context;
    private final ReplicaService replicas;
    private final BooleanSupplier isStopping;
    private final long startedNanos;
    private final InitialCatchUp catchUp;
    private final ClusterStatus cluster;

    /** @param isStopping whether the node is being stopped */
    StatusService(NodeContext context, ReplicaService replicas, BooleanSupplier isStopping) {
        this.context = context;
        this.replicas = replicas;
        this.isStopping = isStopping;
        startedNanos = context.environment().clock().monotonicNanos();
        catchUp = new InitialCatchUp(context.config().nodeId());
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

    /** Describes the node itself, in the fields with which each response begins. Safe on any thread. */
    NodeStatusResponse ownStatus() {
        NodeConfig config = context.config();
        Clock clock = context.environment().clock();
        ClusterImage image = context.images().get();
        Readiness readiness = readiness(image);
        return NodeStatusResponse.newBuilder()
                .setReady(readiness.isReady())
                .addAllNotReadyBecause(readiness.reasonsAgainst())
                .setNodeId(config.nodeId())
                .setVersion(context.environment().version())
                .setWallClockMs(clock.wallMs())
                .setUptimeMs(TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - startedNanos))
                .setControllerSilentMs(readiness.controllerSilentMs())
                .setControllerEpoch(image.epoch())
                .setMetadataOffset(image.endOffset())
                .setHasControllerRole(config.roles().contains(NodeConfig.Role.CONTROLLER))
                .addAllVoterIds(image.quorum().voters().keySet())
                .build();
    }

    private Readiness readiness(ClusterImage image) {
        BrokerImage self = image.brokers().broker(context.config().nodeId());
        return new Readiness(isStopping.getAsBoolean(), self != null && !self.isFenced(),
                context.images().stuckMs(), context.images().controllerSilentMs(),
                context.config().get(QuorumKeys.BROKER_SESSION_TIMEOUT_MS),
                Stream.concat(catchUp.notReadyBecause().stream(), context.controllerStart().get().stream())
                        .toList());
    }

    @Override
    public List<NodeOperation<?>> operations() {
        Clock clock = context.environment().clock();
        List<NodeOperation<?>> operations = new ArrayList<>(List.of(
                new RequestedScrubs(context.metadataShard(), clock, replicas.host()).operation(),
                HiddenTopicCounter.operation(),
                LoginOperations.describeCaller(context.config()),
                LoginOperations.checkCredentials(() -> context.images().get().access()),
                NodeOperation.ofTopics(NodeStatusRequest::getIncludeCluster,
                        call -> cluster.describe(call.arguments(), call::complete, call::closeConnection)),
                NodeOperation.ofTopics(request -> request.getIncludeCluster() || request.hasScrub(),
                        this::listDamage),
                NodeOperation.ofCluster(this::describeResources),
                NodeOperation.ofCluster(call -> call.complete(
                        BalancePart.newBuilder().setAutomaticBalance(replicas.loadReporter().status()))),
                NodeOperation.ofFlag(request -> request.getIncludeCluster() || request.getIncludePlacements(),
                        this::listPlacements)));
        operations.addAll(new TierStatuses(replicas.host(),
                replicas.remoteStorage().map(RemoteStorage::health).orElse(null),
                replicas.remoteStorage().map(RemoteStorage::writer).orElse(null), clock).operations());
        return operations;
    }

    private void listDamage(OperationCall<List<String>> call) {
        Set<String> wanted = Set.copyOf(call.arguments());
        List<DamagedReplica> found = replicas.damaged().sinceMs().entrySet().stream()
                .filter(each -> wanted.isEmpty() || wanted.contains(each.getKey().topic()))
                .map(each -> DamagedReplica.newBuilder().setTopic(each.getKey().topic())
                        .setPartition(each.getKey().partition()).setSinceMs(each.getValue()).build())
                .sorted(Comparator.comparing(DamagedReplica::getTopic)
                        .thenComparingInt(DamagedReplica::getPartition))
                .toList();
        call.complete(ScrubPart.newBuilder().setDamagedReplicaCount(found.size()).addAllDamagedReplicas(
                found.subList(0, Math.min(found.size(), NodeStatusApi.MAX_PARTITIONS))));
    }

    /** Describes the disks as they were last looked up, and the certificates that expire soon. */
    private void describeResources(OperationCall<?> call) {
        ResourcesPart.Builder result = ResourcesPart.newBuilder();
        for (LogDirectory each : context.store().directories()) {
            DiskStatus status = each.space().status();
            if (status != null && each.failure() == null)
                result.addDisks(describe(each.path().toString(), status));
        }
        long nowMs = context.environment().clock().wallMs();
        context.tls().expiries().stream().filter(each -> each.isNear(nowMs))
                .forEach(each -> result.addExpiringCertificatesBuilder().setListener(each.listener())
                        .setSubject(each.subject()).setExpiresInMs(each.expiresAtMs() - nowMs));
        call.complete(result);
    }

    private static LogDirectoryDisk describe(String directory, DiskStatus status) {
        LogDirectoryDisk.Builder disk = LogDirectoryDisk.newBuilder().setDirectory(directory)
                .setTotalBytes(status.totalBytes()).setFreeBytes(status.freeBytes())
                .setReserveBytes(status.reserveBytes()).setFull(status.isFull());
        if (status.fullInMs() != DiskStatus.NEVER)
            disk.setFullInMs(status.fullInMs());
        return disk.build();
    }

    private void listPlacements(OperationCall<?> call) {
        call.complete(BalancePart.newBuilder()
                .addAllPlacements(replicas.cordon().placements(context.images().get())));
    }
}
