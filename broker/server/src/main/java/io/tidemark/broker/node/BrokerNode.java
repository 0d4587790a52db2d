package io.tidemark.broker.node;

import io.tidemark.broker.api.ApiRouter;
import io.tidemark.broker.audit.AuditRecorder;
import io.tidemark.broker.authentication.NodeAuthentication;
import io.tidemark.broker.console.ConsoleService;
import io.tidemark.broker.http.HttpEndpoint;
import io.tidemark.broker.http.HttpEnvironment;
import io.tidemark.broker.http.HttpLimits;
import io.tidemark.broker.http.HttpListener;
import io.tidemark.broker.latency.SlowDiskExchange;
import io.tidemark.broker.metrics.NetworkMetrics;
import io.tidemark.broker.net.ClientListener;
import io.tidemark.broker.net.ClientNetwork;
import io.tidemark.broker.net.affinity.ConnectionHosts;
import io.tidemark.broker.net.link.LinkSecurity;
import io.tidemark.broker.net.security.ClientAudit;
import io.tidemark.broker.net.security.ConnectionSecurity;
import io.tidemark.broker.net.security.RefusalLog;
import io.tidemark.broker.placement.ShardPlacement;
import io.tidemark.broker.recovery.RecoveryFiles;
import io.tidemark.broker.replica.ControllerContact;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.access.BrokerAuthorizers;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.config.key.QuorumKeys;
import io.tidemark.common.config.key.ThreadKeys;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.peer.HostNames;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.controller.call.AdaptiveTimeouts;
import io.tidemark.controller.call.ControllerCalls;
import io.tidemark.controller.call.SyncedReplicas;
import io.tidemark.controller.client.BootstrapSearch;
import io.tidemark.controller.client.BrokerDescription;
import io.tidemark.controller.client.ClientEnvironment;
import io.tidemark.controller.client.ControllerClient;
import io.tidemark.controller.client.SessionTiming;
import io.tidemark.controller.client.VoterAddresses;
import io.tidemark.controller.rpc.PeerLogins;
import io.tidemark.controller.rpc.RpcCallServer;
import io.tidemark.controller.rpc.RpcControllerCalls;
import io.tidemark.controller.rpc.RpcCounters;
import io.tidemark.controller.rpc.RpcTransport;
import io.tidemark.controller.rpc.TlsTransition;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.directory.SyncedLogs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The broker of a node: starts and stops its parts in order; see the package. Used by the thread that runs the node.
 */
final class BrokerNode {
    private static final int REST_MS = 5_000;
    private static final int MAX_WAITING_IO = 1 << 17;
    private static final int WORKERS = 2;
    private static final int MAX_WAITING_WORK = 4_096;
    private static final int MAX_WAITING_HANDSHAKES = 1_024;
    private static final Logger LOG = LoggerFactory.getLogger(BrokerNode.class);

    private final NodeConfig config;
    private final NodeEnvironment environment;
    private final MemoryBudgets budgets;
    private final ShardGroup shards;
    private final ShardGroup metadata;
    private final ShardGroup standby;
    private final Map<String, ShardGroup> loginLoops;
    private final StuckShardDetector progress;
    private final BoundedPool io;
    private final BoundedPool workers;
    private final BoundedPool handshakes;
    private final BoundedPool lookups;
    private final @Nullable HttpEndpoint httpEndpoint;
    private final BrokerTls tls;
    private final Optional<AuditRecorder> audit;
    private final ConnectionSecurity security;
    private final PeerLogins logins;
    private final ClientNetwork network;
    private final BrokerHandshake handshake;
    private final VoterAddresses voters;
    private final RpcControllerCalls connections;
    private final BrokerRegistrationState registration;
    private final MetadataCache images;
    private final NetworkMetrics networkMetrics;
    private volatile @Nullable LogStore store;
    private volatile @Nullable ControllerClient client;
    private volatile @Nullable BrokerServices services;
    private volatile @Nullable StallMonitor stalls;
    private volatile @Nullable HttpListener http;
    private volatile boolean isStopping;

    BrokerNode(NodeConfig config, NodeEnvironment environment) throws IOException {
        this.config = config;
        this.environment = environment;
        budgets = config.newMemoryBudgets(Runtime.getRuntime().maxMemory());
        FaultHandler faults = environment.faults();
        shards = ShardGroup.start(config.get(ThreadKeys.NUM_SHARDS), faults);
        metadata = ShardGroup.start("metadata", 1, faults);
        standby = ShardGroup.start("standby", 1, faults);
        loginLoops = ConnectionHosts.startLoginLoops(config.listeners().ofClients(), shards, faults);
        progress = new StuckShardDetector(shards.all(), environment.clock(), EventLoopShard::cpuNanos);
        io = new BoundedPool("io", config.get(ThreadKeys.NUM_DISK_THREADS), MAX_WAITING_IO, faults);
        workers = new BoundedPool("rpc-worker", WORKERS, MAX_WAITING_WORK, faults);
        handshakes = new BoundedPool("tls-handshake", shards.size(), MAX_WAITING_HANDSHAKES, faults);
        lookups = HostNames.newPool("lookup", faults);
        httpEndpoint = config.get(ListenerKeys.HTTP_LISTENER).isEmpty() ? null : HttpEndpoint.of(config);
        tls = BrokerTls.load(config, httpEndpoint);
        handshake = new BrokerHandshake(config.nodeId());
        voters = new VoterAddresses(config.voters(), config.bootstrapServers(),
                config.listeners().controllerNames());
        ControllerContact contact = new ControllerContact(environment.clock(), environment.allowance());
        registration = new BrokerRegistrationState(this::onEpoch, contact);
        images = new MetadataCache(config, contact);
        audit = AuditRecorder.of(config, environment.clock(), environment.randomness());
        security = new ConnectionSecurity(tls.listeners(),
                NodeAuthentication.load(config, () -> images.get().access(), environment.clock()), handshakes,
                new RefusalLog(shard(), environment.clock()), audit());
        network = new ClientNetwork(config, new ConnectionHosts(shards, standby.shard(0), loginLoops),
                environment.clock(), security,
                budgets.of(StateKind.CONNECTIONS));
        networkMetrics = new NetworkMetrics(shards.all(), network, environment.clock());
        logins = PeerLogins.of(config, NodeConfig.Role.BROKER);
        connections = new RpcControllerCalls(shard(), transport(), voters,
                RpcControllerCalls.CONNECT_TIMEOUT_MS);
    }

    /** Returns what takes this node's events for the audit trail. */
    ClientAudit audit() {
        return audit.isPresent() ? audit.get() : ClientAudit.NONE;
    }

    private ControllerCalls newCalls() {
        return new AdaptiveTimeouts(connections, environment.clock(), environment.allowance()::ms);
    }

    private RpcTransport transport() {
        return new RpcTransport(shard().eventLoop(), workers, lookups, environment.peers(),
                RpcCallServer.TYPES, tls.controllers(), logins, handshake, new RpcCounters(),
                TlsTransition.of(config));
    }

    /** Returns the shard that applies the metadata. It has no partitions, so their work delays no heartbeat. */
    private EventLoopShard shard() {
        return metadata.shard(0);
    }

    /**
     * Reserves the addresses of the listeners, so that an operator learns immediately if one is in use. Connections
     * are refused until the broker serves.
     */
    void bind() throws IOException {
        network.bind(metadata);
        if (httpEndpoint == null)
            return;
        ConsoleService.check(config, security.authentication().of(httpEndpoint.securedAs().name()));
        http = new HttpListener(httpEndpoint,
                new HttpEnvironment(config, environment.clock(), environment.randomness(),
                        environment.faults(), security, () -> images.get().access(), network.quota()),
                HttpLimits.forHeap(Runtime.getRuntime().maxMemory())
                        .withIdleMs(config.get(ListenerKeys.HTTP_CONNECTIONS_MAX_IDLE_MS)));
        network.include(http::openConnections);
    }

    /**
     * Opens the logs, registers with the controllers, and starts to serve. The listeners accept connections only when
     * this broker's metadata image shows it unfenced: responses from an older image would be incomplete.
     *
     * @throws NodeStartException if it cannot start
     */
    void serve(Supplier<Optional<String>> controllerStart)
            throws IOException, NodeStartException, InterruptedException {
        handshake.onRecovery(RecoveryFiles.recoveryId(environment.disk(), config.logDirs()));
        findVoters();
        String clusterId = clusterId();
        handshake.clusterId(clusterId);
        BrokerPlugins plugins = BrokerPlugins.start(config, environment, clusterId, images);
        ShardPlacement placement = new ShardPlacement(config.nodeId(), shards.size(),
                index -> shards.shard(index).utilization());
        LogStore opened = BrokerLogs.open(config, environment, shards.all(), placement, budgets, clusterId);
        store = opened;
        ControllerClient started = client(clusterId, opened);
        client = started;
        BrokerServices created = new BrokerServices(
                new NodeContext(config, environment, shards, placement, shard(), opened, io, lookups, images,
                        new StoreCheck(config.nodeId(), new ForwardingToController(shard(), started::forward),
                                () -> images.settings().broker(), this::validate, io),
                        tls, security.authentication(),
                        LinkSecurity.of(config.listeners(), security, environment.peers()),
                        budgets, plugins, controllerStart),
                new MirrorForwarding(shard(), started::forward, images), network, () -> isStopping,
                slowDisks(), audit);
        services = created;
        created.begin();
        shard().execute(() -> start(started, opened, io, created.replicas()));
        await(registration.registered());
        ApiRouter router = created.router();
        shard().execute(started::ready);
        await(registration.unfenced());
        applyDynamicSecurity();
        shards.measureUtilization(environment.clock());
        network.accept(router, router, router::unservedApiVersions);
        serveHttp(created);
        StaticConfigMismatch.warn(config, images.get());
    }

    private SlowDiskExchange slowDisks() {
        return new SlowDiskExchange(shard(), connections, voters::ids, handshake::hello,
                () -> environment.diskLatency().report(config.nodeId()));
    }

    private void serveHttp(BrokerServices running) throws IOException {
        if (http == null)
            return;
        HttpEndpoint endpoint = http.endpoint();
        http.serve(running.registry().application(), registry -> running.console().pages(registry, endpoint),
                running.rest().records(endpoint), running.authorization());
    }

    private void findVoters() throws NodeStartException, InterruptedException {
        if (!voters.ids().isEmpty())
            return;
        BootstrapSearch search = BootstrapSearch.of(shard(), newCalls(), voters.servers(), handshake::hello,
                rejectionTimeoutMs());
        voters.setBootstrapVoters(await(search.begin()));
    }

    private void start(ControllerClient created, LogStore logs, Executor pool, ReplicaService reporting) {
        created.watch(new LogStoreStatus(logs, reporting.damaged(), reporting.logEnds(), pool));
        created.compare(environment.clock(), environment.clock()::onCompared);
        created.reportCapacity(reporting::replicaCapacity);
        // A controller on this node measures its timers already.
        if (!config.roles().contains(NodeConfig.Role.CONTROLLER))
            environment.allowance().watchTimers(shard());
        StallMonitor monitor = new StallMonitor(environment, progress, logs,
                reporting.host().pendingOpenings(), images, network);
        stalls = monitor;
        monitor.watchShards(shard());
        created.reportStalls(monitor);
        created.balance(reporting.loadReporter());
        created.start();
    }

    /** Tells in an exception why changed settings of TLS or logins cannot be used. Blocks. */
    private void validate(DynamicBrokerConfig changed) throws IOException {
        tls.validate(changed);
        security.authentication().validate(changed);
    }

    /** Applies the security in the metadata before the first client can connect under that of the file alone. */
    private void applyDynamicSecurity() throws NodeStartException {
        DynamicBrokerConfig newest = images.settings().broker();
        try {
            new SecurityGuard(config, environment.disk()).requireAuthorizerFor(images.get());
            newest.requireLoadableClasses();
            tls.listeners().useAtStart(newest);
            security.authentication().validate(newest);
        } catch (ConfigException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new NodeStartException("Failed to apply the dynamic security configs of this broker: "
                    + e.getMessage()
                    + " To delete them instead, start the node once with other names for its listeners.", e);
        }
        security.authentication().reconfigure(() -> images.settings().broker());
    }

    private void onEpoch(long epoch) {
        Objects.requireNonNull(services).onRegistered(epoch);
    }

    private void onDelta(ClusterDelta delta) {
        BrokerImage self = delta.after().brokers().broker(config.nodeId());
        // Keeps the image from before this broker was fenced: otherwise its last clients would be told that it does
        // not exist, and perhaps that no other broker does.
        if (isStopping && self != null && self.isFenced())
            return;
        handshake.onRecovery(QuorumRecovery.id(delta.after()));
        Objects.requireNonNull(services).onDelta(delta);
        Objects.requireNonNull(stalls).onDelta(delta);
        // Last, since the broker begins to serve once its own image shows it unfenced.
        registration.onImage(self);
    }

    /** Returns a future that completes when the broker cannot continue, with a sentence that says why. */
    CompletableFuture<String> fatal() {
        return registration.fatal();
    }

    /**
     * Returns the sources of metrics that there are now. Safe on any thread. Before the logs are open there are none: no
     * client is connected, and the shards, which the sources ask, may need seconds to load the first classes.
     */
    List<MetricSource> metrics() {
        BrokerServices running = services;
        if (running == null)
            return List.of();
        List<MetricSource> sources = new ArrayList<>(List.of(networkMetrics));
        sources.addAll(running.metrics());
        if (http != null)
            sources.add(http.metrics());
        return Collections.unmodifiableList(sources);
    }

    /** Returns one sentence for each reason why the broker cannot serve clients. Safe on any thread. */
    List<String> notReadyBecause() {
        BrokerServices running = services;
        return running == null ? List.of("The broker is starting.") : running.notReadyBecause();
    }

    /** Returns the addresses of the listeners. */
    String addresses() {
        return network.listeners().stream().map(clientListener -> clientListener.listener().toString())
                .collect(Collectors.joining(", "));
    }

    // ---- creating the parts

    /**
     * Reads the cluster id from the log directories, or requests it from the controllers if none of the directories
     * has been used yet.
     */
    private String clusterId() throws NodeStartException, InterruptedException {
        String known = BrokerLogs.clusterId(config, environment);
        if (!known.isEmpty())
            return known;
        CompletableFuture<String> found = new ClusterIdSearch(shard(), newCalls(), voters.ids(),
                handshake.hello(),
                rejectionTimeoutMs()).begin();
        return await(found);
    }

    private long rejectionTimeoutMs() {
        return config.get(QuorumKeys.INITIAL_BROKER_REGISTRATION_TIMEOUT_MS);
    }

    private ControllerClient client(String clusterId, LogStore logs) {
        List<LogDirectory> directories = logs.directories();
        long previousEpoch = directories.stream().mapToLong(LogDirectory::previousBrokerEpoch).min()
                .orElse(BrokerDescription.UNCLEAN_SHUTDOWN);
        List<Uuid> ids = directories.stream().flatMap(each -> each.metaProperties().ids()).distinct()
                .toList();
        SyncedLogs synced = SyncedLogs.in(logs);
        BrokerDescription description = new BrokerDescription(config.nodeId(),
                BrokerDescription.newIncarnation(environment.randomness()),
                advertisedListeners(),
                config.get(ListenerKeys.BROKER_RACK), ids, previousEpoch,
                SyncedReplicas.of(synced.brokerEpoch(), synced.partitions()),
                BrokerAuthorizers.featuresOf(config));
        ClientEnvironment on = new ClientEnvironment(shard(), newCalls(), environment.clock(),
                environment.randomness(),
                io,
                environment.faults());
        return new ControllerClient(on, description, clusterId, voters, SessionTiming.of(config),
                this::onDelta, registration);
    }

    /**
     * Returns the addresses that the broker registers with: the inter-broker listener first, and with the actual port
     * of each listener whose configured port is 0.
     */
    private List<Listener> advertisedListeners() {
        Map<String, Integer> ports = new HashMap<>();
        for (ClientListener each : network.listeners())
            ports.put(each.listener().name(), each.listener().port());
        String first = config.listeners().interBroker();
        return config.listeners().advertised().stream()
                .map(each -> new Listener(each.name(), each.protocol(),
                        each.advertisedHost(),
                        each.port() == 0 ? ports.getOrDefault(each.name(), 0) : each.port()))
                .sorted(Comparator.comparing((Listener each) -> !each.name().equals(first)))
                .toList();
    }

    // ---- stopping

    /** Hands over the leadership of partitions, closes all parts, and marks the logs as cleanly shut down. */
    void stop() throws InterruptedException {
        BrokerServices running = services;
        long startMs = environment.clock().monotonicMs();
        if (running != null)
            running.replicas().drainBacklog(registration.fatal());
        // Before the handover, while the broker can still complete the calls in progress.
        if (http != null)
            http.close();
        if (running != null && !registration.fatal().isDone())
            running.beforeHandover();
        handOver(StopBudget.handoverMs(environment.clock().monotonicMs() - startMs));
        if (running != null)
            running.records().awaitInDoubtWrites();
        network.close();
        if (running != null)
            running.close();
        boolean areLogsReleased = running == null || running.replicas().awaitLogs();
        shard().execute(connections::close);
        List<ShardGroup> loops = new ArrayList<>(loginLoops.values());
        loops.addAll(List.of(metadata, standby, shards));
        if (!ShardGroup.closeTogether(loops, REST_MS))
            LOG.warn(
                    "Timed out after {} ms waiting for a shard to drain; the next start will recover the logs",
                    REST_MS);
        else if (areLogsReleased)
            closeLogs();
        io.close(REST_MS);
        workers.close(REST_MS);
        handshakes.close(REST_MS);
        lookups.close(0);
        security.authentication().close();
        logins.close();
    }

    private void closeLogs() {
        LogStore logs = store;
        if (logs == null)
            return;
        if (registration.epoch() < 0)
            logs.closeCleanlyWithoutEpoch();
        else
            logs.closeCleanly(registration.epoch());
    }

    /** It needs several commits of the quorum, whose disks may be slow, and the broker serves meanwhile. */
    private void handOver(long timeoutMs) throws InterruptedException {
        ControllerClient started = client;
        if (started == null)
            return;
        isStopping = true;
        if (registration.epoch() >= 0 && !registration.fatal().isDone()) {
            shard().execute(() -> started.beginShutdown(timeoutMs));
            try {
                registration.shutdownAllowed().get(timeoutMs + 2 * REST_MS, TimeUnit.MILLISECONDS);
            } catch (ExecutionException | TimeoutException e) {
                LOG.warn("Stopping the broker without a controlled shutdown", e);
            }
        }
        CompletableFuture<Void> closed = new CompletableFuture<>();
        shard().execute(() -> {
            started.close();
            closed.complete(null);
        });
        closed.join();
    }

    /** Waits for a result; throws if it fails, or if the node is asked to stop. */
    private <T> T await(CompletableFuture<T> future) throws NodeStartException, InterruptedException {
        try {
            return environment.stop().await(future);
        } catch (ExecutionException e) {
            throw new NodeStartException(String.valueOf(e.getCause() == null ? e : e.getCause().getMessage()),
                    e);
        }
    }

    /** Safe on any thread. */
    int voters() {
        return images.get().quorum().voters().size();
    }
}
