package io.tidemark.broker.node;

import io.tidemark.broker.access.Authorization;
import io.tidemark.broker.access.BrokerRecognition;
import io.tidemark.broker.api.ApiRouter;
import io.tidemark.broker.api.RequestFilter;
import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.api.cluster.ClusterService;
import io.tidemark.broker.api.records.RecordService;
import io.tidemark.broker.api.telemetry.TelemetryService;
import io.tidemark.broker.audit.AuditRecorder;
import io.tidemark.broker.audit.AuditService;
import io.tidemark.broker.backup.BackupService;
import io.tidemark.broker.backup.point.CutSources;
import io.tidemark.broker.catalog.BackupOrigin;
import io.tidemark.broker.catalog.Catalog;
import io.tidemark.broker.catalog.CatalogJob;
import io.tidemark.broker.catalog.RemoteStorage;
import io.tidemark.broker.console.ConsoleService;
import io.tidemark.broker.coordinator.CoordinatorService;
import io.tidemark.broker.deleted.DeletedTopicService;
import io.tidemark.broker.group.api.GroupService;
import io.tidemark.broker.mirror.MirrorService;
import io.tidemark.broker.mirror.port.MirrorController;
import io.tidemark.broker.net.ClientNetwork;
import io.tidemark.broker.net.admission.ConnectionLimits;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.NodeOperations;
import io.tidemark.broker.produce.ValidationThreads;
import io.tidemark.broker.recovery.MetadataCopy;
import io.tidemark.broker.recovery.RecoveryStatus;
import io.tidemark.broker.registry.RegistryService;
import io.tidemark.broker.rest.RestService;
import io.tidemark.broker.scheduler.SchedulerService;
import io.tidemark.broker.search.SearchService;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.broker.share.api.ShareService;
import io.tidemark.broker.status.BackpressureService;
import io.tidemark.broker.status.ClientsService;
import io.tidemark.broker.status.DisconnectService;
import io.tidemark.broker.status.HostedLogService;
import io.tidemark.broker.status.InternalTopicService;
import io.tidemark.broker.status.MetadataHistory;
import io.tidemark.broker.status.RecordLossService;
import io.tidemark.broker.status.ThrottleStatus;
import io.tidemark.broker.status.TrafficHistory;
import io.tidemark.broker.status.UnprotectedTopics;
import io.tidemark.broker.transaction.api.TransactionService;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.common.audit.AuditSink;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.objectstore.Transfers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;

/** The list of the broker's services. Created and closed by the thread that runs the node. */
final class BrokerServices {
    private final NodeContext context;
    private final long heapBytes = Runtime.getRuntime().maxMemory();
    private final ReplicaService replicas;
    private final StatusService status;
    private final Authorization authorization;
    private final GroupService groups;
    private final QuotaService quotas;
    private final DisconnectService disconnects;
    private final RegistryService registry;
    private final ConsoleService console;
    private final RestService rest;
    private final RecordService records;
    private final List<BrokerService> services = new ArrayList<>();

    /**
     * Creates the services of a broker that is starting.
     *
     * @param isStopping whether the node is being stopped
     */
    BrokerServices(NodeContext context, MirrorController mirrors, ClientNetwork network,
            BooleanSupplier isStopping, BrokerService slowDisks, Optional<AuditRecorder> audit) {
        this.context = context;
        replicas = new ReplicaService(context);
        authorization = Authorization.of(context.config(), context.plugins().authorizer(), context.images(),
                context.environment().clock(), audit.isPresent() ? audit.get() : AuditSink.NONE);
        FaultHandler faults = context.environment().faults();
        BrokerContext broker = brokerContext();
        ShareService share = new ShareService(broker);
        TransactionService transactions = new TransactionService(broker, this::endOffsetsTransaction);
        groups = new GroupService(broker, share.states(), transactions.verifier());
        registry = new RegistryService(broker, faults, heapBytes);
        console = new ConsoleService(context.userLinks(), heapBytes);
        rest = new RestService(broker, context.userLinks(), registry.values(), heapBytes);
        quotas = new QuotaService(context, network.addressQuotas());
        disconnects = new DisconnectService(network);
        status = new StatusService(context, replicas, isStopping);
        SchedulerService scheduler = new SchedulerService(broker, registry.validation(), heapBytes);
        records = new RecordService(broker, transactions.verifier(), registry.validation(),
                scheduler.validation(),
                ValidationThreads.of(Runtime.getRuntime().availableProcessors(),
                        replicas.host().shards().size(), faults));
        // Deltas are applied in this order, and services are closed in the reverse one. The replicas must be first:
        // they publish the new image, which the others read; and until the others are closed, these may still use logs.
        Collections.addAll(services, replicas, new CoordinatorService(broker), share, groups, transactions,
                new AuditService(broker, audit, transactions::nextProducerId), scheduler,
                new MirrorService(broker, groups.coordinators(), mirrors, faults), registry,
                new BackupService(broker,
                        new CutSources(groups.coordinators(), share.states(), transactions.commitPauses(),
                                transactions.interrupted()),
                        new BackupOrigin(context.environment().disk(), context.config().logDirs()),
                        mirrors, context.environment().disk(), faults, heapBytes),
                new HostedLogService(replicas.host(), context.images()),
                new BackpressureService(replicas.host()), new InternalTopicService(broker),
                new UnprotectedTopics(replicas.host(), context.images(), broker.clock()),
                new RecordLossService(broker.config().nodeId(), context.store().losses(),
                        context.images(),
                        broker.metadataShard(), broker.clock()),
                new TrafficHistory(broker, network.counters()),
                new MetadataHistory(broker.config().nodeId(), broker.clock()),
                new ClientsService(broker, network, faults), disconnects,
                new MemoryService(broker.budgets(), heapBytes, broker.metadataShard(), broker.clock()),
                slowDisks);
        services.addAll(recoverySettings());
        services.addAll(quorumRecovery());
        Collections.addAll(services, status, quotas,
                new ThrottleStatus(quotas.requests(), network.addressQuotas()),
                new DiskService(context, replicas.host()),
                new DeletedTopicService(broker, context.store(), context.environment().disk(),
                        Map.of(StateKind.OFFSETS, groups.coordinators()::keptTopics, StateKind.SHARES,
                                share.coordinators()::storedTopics)));
        replicas.remoteStorage().map(this::catalogJob).ifPresent(services::add);
        Collections.addAll(services, records,
                new ClusterService(context.config(), context.images(), context.forwarding(), broker.topics(),
                        context.environment().logLevels()),
                new TlsService(context), new TelemetryService(broker, faults),
                new DynamicConfigPublisher(context.metadataShard(), context.io(),
                        () -> context.images().settings().broker(), this::apply, network::limit),
                context.plugins(),
                new SearchService(broker, registry.values(), quotas.requests(), faults, heapBytes),
                console, rest);
    }

    private CatalogJob catalogJob(RemoteStorage storage) {
        return new CatalogJob(
                new CatalogJob.Ports(new Catalog(storage.store()), storage.writer(),
                        storage.transfers(context.metadataShard()), context.images(),
                        groups.coordinators()::committedStates, context.environment().clock(),
                        Transfers.backoff(context.environment().randomness())),
                storage.intervalMs());
    }

    private List<StoredRecoverySetting> recoverySettings() {
        return StoredRecoverySetting.all(context.config(), context.environment().disk(),
                context.metadataShard(),
                context.io(), () -> context.images().settings().broker());
    }

    private List<BrokerService> quorumRecovery() {
        Supplier<List<Path>> online = () -> context.store().directories().stream()
                .filter(each -> each.failure() == null).map(LogDirectory::path).toList();
        return List.of(new RecoveryStatus(context.images(), context.store()),
                new MetadataCopy(context.config().nodeId(), context.environment().disk(), online,
                        context.metadataShard(), context.io()));
    }

    private BrokerContext brokerContext() {
        return new BrokerContext(context.config(), context.environment().clock(),
                context.environment().randomness(), context.metadataShard(), context.io(), context.images(),
                replicas.host(), replicas.readings(), context.forwarding(),
                new TopicCreator(authorization.audited(context.forwarding())), authorization,
                () -> replicas.connect(context.metadataShard()), context.budgets());
    }

    /** Groups and transactions need each other, so the one that is created first reaches the other through this. */
    private void endOffsetsTransaction(int partition, TransactionEnd end, Consumer<Errors> callback) {
        groups.coordinators().endTransaction(partition, end, callback);
    }

    /** Applies changed settings of logins, and returns the connection limits. Blocks. */
    private ConnectionLimits apply(DynamicBrokerConfig newest) {
        context.authentication().reconfigure(() -> context.images().settings().broker());
        disconnects.closeRevoked();
        return ConnectionLimits.of(newest, context.config().listeners());
    }

    /** Returns the replicas, whose damage, log ends and load are reported to the controllers. */
    ReplicaService replicas() {
        return replicas;
    }

    RecordService records() {
        return records;
    }

    RegistryService registry() {
        return registry;
    }

    ConsoleService console() {
        return console;
    }

    RestService rest() {
        return rest;
    }

    Authorization authorization() {
        return authorization;
    }

    /** Starts the periodic tasks. */
    void begin() {
        services.forEach(BrokerService::begin);
    }

    /** Called with each new broker epoch, on the shard that applies the metadata. */
    void onRegistered(long epoch) {
        services.forEach(each -> each.onRegistered(epoch));
    }

    /** Applies a change of the metadata. Called on the shard that applies the metadata. */
    void onDelta(ClusterDelta delta) {
        // Before the image is published: new topics are visible only with the ACLs that came with them.
        authorization.onDelta(delta);
        services.forEach(each -> each.onDelta(delta));
    }

    /** Returns a router to the handlers of all services. Called once. */
    ApiRouter router() {
        List<RequestFilter> filters = authorization.after(
                new BrokerRecognition(authorization::isBroker)
                        .andThen(quotas.requests().filter(authorization::isBroker)));
        return new ApiRouter(context.config().nodeId(),
                services.stream().flatMap(each -> each.handlers().stream()).toList(),
                filters,
                authorization.guard(new NodeOperations(status::ownStatus, operations())),
                context.images());
    }

    /** Returns the operations of all services. Called once. */
    List<NodeOperation<?>> operations() {
        return services.stream().flatMap(each -> each.operations().stream()).toList();
    }

    /** Returns the sources of all services' metrics. */
    List<MetricSource> metrics() {
        return services.stream().flatMap(each -> each.metrics().stream()).toList();
    }

    /** Returns one sentence for each reason why the broker is not ready. */
    List<String> notReadyBecause() {
        return status.ownStatus().getNotReadyBecauseList();
    }

    void beforeHandover() throws InterruptedException {
        for (BrokerService each : services)
            each.beforeHandover();
    }

    void close() throws InterruptedException {
        for (BrokerService each : services.reversed())
            each.close();
    }
}
