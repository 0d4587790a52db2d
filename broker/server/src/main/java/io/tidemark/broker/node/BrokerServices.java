package io.tidemark.broker.node;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRouter;
import io.tidemark.broker.api.NodeStatusHandler;
import io.tidemark.broker.api.TopicCreationRights;
import io.tidemark.broker.api.TopicVisibility;
import io.tidemark.broker.api.cluster.ClusterApis;
import io.tidemark.broker.api.records.RecordApis;
import io.tidemark.broker.balance.LoadReporter;
import io.tidemark.broker.coordinator.FindCoordinatorApi;
import io.tidemark.broker.fetch.FetchConnections;
import io.tidemark.broker.fetch.FetchSessionSlots;
import io.tidemark.broker.net.AddressQuotas;
import io.tidemark.broker.net.ConnectionLimits;
import io.tidemark.broker.repair.DamagedReplicas;
import io.tidemark.broker.replica.LogEndReporter;
import io.tidemark.broker.status.ThrottleStatus;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metrics.MetricSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The list of the broker's services. Created and closed by the thread that runs the node. */
final class BrokerServices {
    /** A service that consists of its handlers. */
    private record Handlers(List<ApiHandler<?, ?>> handlers) implements BrokerService {}

    private final BrokerContext context;
    private final ReplicaService replicas;
    private final FetchConnections fetchConnections;
    private final StatusService status;
    private final Optional<AccessService> access;
    private final ShareConsumerService shareConsumers;
    private final QuotaService quotas;
    private final CatalogService catalog;
    private final List<BrokerService> services;

    /**
     * Creates the services of a broker that is starting.
     *
     * @param network applies new limits of connections
     * @param addresses the quotas on new connections
     * @param isStopping whether the node is being stopped
     */
    BrokerServices(BrokerContext context, Consumer<ConnectionLimits> network, AddressQuotas addresses,
            BooleanSupplier isStopping) {
        this.context = context;
        replicas = new ReplicaService(context);
        fetchConnections = new FetchConnections(new FetchSessionSlots(
                context.config().get(ReplicationKeys.MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS),
                context.environment().randomness()));
        access = AccessSettings.of(context.config()).map(settings -> new AccessService(context, settings));
        AutoTopicCreator topicCreator = new AutoTopicCreator(context.config(), audited().forwarding());
        ShareStateService shareStates = new ShareStateService(context, replicas.host(), topicCreator);
        GroupService groups = new GroupService(audited(), replicas.host(), replicas.readings(),
                access.<TopicVisibility>map(each -> each::visibleTopics).orElse(TopicVisibility.ALL),
                access.<TopicCreationRights>map(each -> each::creatableTopics)
                        .orElse(TopicCreationRights.ALL),
                shareStates.store());
        TransactionService transactions = new TransactionService(context, replicas.host(),
                groups.coordinators(), topicCreator);
        DeadLetterService deadLetters = new DeadLetterService(audited(), replicas.host());
        shareConsumers = new ShareConsumerService(context, replicas.host(), shareStates.store(),
                deadLetters.letters(), access);
        quotas = new QuotaService(context, addresses);
        status = new StatusService(context, replicas, new ThrottleStatus(quotas.requests(), addresses),
                shareConsumers.partitions(), replicas.loadReporter()::status, isStopping);
        catalog = new CatalogService(context, replicas.remoteStorage(), groups.coordinators());
        // Deltas are applied in this order, and services are closed in the reverse one. The replicas must be first:
        // they publish the new image, which the others read; and until the others are closed, these may still use logs.
        services = List.of(replicas, shareStates, groups, transactions, deadLetters, shareConsumers, status,
                quotas, new DiskService(context, replicas.host()), catalog,
                new Handlers(RecordApis.all(context.config(), context.images(), replicas.host(),
                        context.environment().clock(), transactions.verifier(), fetchConnections)),
                clusterHandlers(topicCreator), new TlsService(context), new TelemetryService(context),
                new DynamicConfigPublisher(context.firstShard(), context.io(),
                        () -> context.images().settings().broker(), this::apply, network));
    }

    private Handlers clusterHandlers(AutoTopicCreator topicCreator) {
        List<ApiHandler<?, ?>> handlers = new ArrayList<>(ClusterApis.all(context.config(), context.images(),
                context.forwarding(), topicCreator, context.environment().logLevels()));
        handlers.add(new FindCoordinatorApi(context.images(), topicCreator));
        return new Handlers(handlers);
    }

    /** Returns the context of the services that create topics on their own. */
    private BrokerContext audited() {
        return access.map(each -> each.audited(context)).orElse(context);
    }

    /** Applies changed settings of logins, and returns the connection limits. Blocks. */
    private ConnectionLimits apply(DynamicBrokerConfig newest) {
        context.authentication().reconfigure(() -> context.images().settings().broker());
        return ConnectionLimits.of(newest, context.config().listeners());
    }

    /** Returns which replicas are damaged. */
    DamagedReplicas damaged() {
        return replicas.damaged();
    }

    /** Returns what reports the ends of this broker's logs to the controllers. */
    LogEndReporter logEnds() {
        return replicas.logEnds();
    }

    /** Returns what reports this broker's load to the controllers. */
    LoadReporter loadReporter() {
        return replicas.loadReporter();
    }

    /** Starts the periodic tasks. */
    void begin() {
        services.forEach(BrokerService::begin);
    }

    /** Called with each new broker epoch, on the shard that applies the metadata. */
    void onRegistered(long epoch) {
        replicas.onRegistered(epoch);
        status.onRegistered(epoch);
        catalog.onRegistered(epoch);
    }

    /** Applies a change of the metadata. Called on the shard that applies the metadata. */
    void onDelta(ClusterDelta delta) {
        // Before the image is published: new topics are visible only with the ACLs that came with them.
        access.ifPresent(each -> each.onDelta(delta));
        services.forEach(each -> each.onDelta(delta));
    }

    /** Returns a router to the handlers of all services, which are guarded if the broker has an authorizer. */
    ApiRouter router() {
        List<ApiHandler<?, ?>> handlers = new ArrayList<>();
        services.forEach(each -> handlers.addAll(each.handlers()));
        access.ifPresent(guard -> handlers.replaceAll(guard::guard));
        handlers.replaceAll(each -> quotas.requests().guard(each,
                request -> access.isEmpty() || access.get().isBroker(request)));
        ApiRouter router = new ApiRouter(handlers, context.images());
        router.onNonFetchRequest(fetchConnections::onRequest);
        router.onConnectionClosed(fetchConnections::onClosed);
        NodeStatusHandler statusHandler = (_, request, responder) -> status.handle(request, responder);
        router.onNodeStatusRequest(access.map(guard -> guard.guard(statusHandler)).orElse(statusHandler));
        access.ifPresent(guard -> guard.follow(router));
        shareConsumers.follow(router);
        return router;
    }

    /** Returns the sources of all services' metrics. */
    List<MetricSource> metrics() {
        return services.stream().flatMap(each -> each.metrics().stream()).toList();
    }

    /** Returns one sentence for each reason why the broker is not ready. */
    List<String> notReadyBecause() {
        return status.notReadyBecause();
    }

    void close() throws InterruptedException {
        for (BrokerService each : services.reversed())
            each.close();
    }
}
