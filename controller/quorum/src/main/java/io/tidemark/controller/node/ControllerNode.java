package io.tidemark.controller.node;

import com.google.protobuf.ByteString;
import io.tidemark.common.access.AuthorizerPlugin;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.PluginLoader;
import io.tidemark.common.config.Voter;
import io.tidemark.common.config.key.QuorumKeys;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.disk.BallastDisk;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.metrics.ProbedSource;
import io.tidemark.common.peer.Allowance;
import io.tidemark.common.peer.HostNames;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.status.SlowDisks;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.system.IoReason;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.task.StopRequest;
import io.tidemark.common.tls.CertificateMonitor;
import io.tidemark.common.tls.ListenerTls;
import io.tidemark.common.tls.StoreExchange;
import io.tidemark.controller.active.ClusterFormation;
import io.tidemark.controller.active.ControllerActivationListener;
import io.tidemark.controller.active.ControllerLimits;
import io.tidemark.controller.active.PeriodicSweep;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.balance.AutomaticBalance;
import io.tidemark.controller.call.CallServer;
import io.tidemark.controller.client.BootstrapSearch;
import io.tidemark.controller.decision.config.ThrottleRemoval;
import io.tidemark.controller.decision.token.ExpiredTokensSweep;
import io.tidemark.controller.decision.topic.TopicPurges;
import io.tidemark.controller.identity.AddressExchange;
import io.tidemark.controller.identity.ControllerAddresses;
import io.tidemark.controller.identity.ControllerHandshake;
import io.tidemark.controller.identity.ControllerIdentity;
import io.tidemark.controller.identity.HelloHandler;
import io.tidemark.controller.identity.IdentityRefused;
import io.tidemark.controller.identity.InitialUsers;
import io.tidemark.controller.identity.KnownControllers;
import io.tidemark.controller.identity.MetadataLogDirectory;
import io.tidemark.controller.identity.MissingLogErrors;
import io.tidemark.controller.identity.QuorumSearch;
import io.tidemark.controller.identity.VoterFile;
import io.tidemark.controller.lifecycle.BrokerLifecycle;
import io.tidemark.controller.membership.OwnMembership;
import io.tidemark.controller.pull.MetadataPullService;
import io.tidemark.controller.raft.RaftEnvironment;
import io.tidemark.controller.raft.RaftNode;
import io.tidemark.controller.raft.RaftRefused;
import io.tidemark.controller.raft.RaftSettings;
import io.tidemark.controller.rpc.ConfiguredTls;
import io.tidemark.controller.rpc.Handshake;
import io.tidemark.controller.rpc.PeerAccess;
import io.tidemark.controller.rpc.PeerLogins;
import io.tidemark.controller.rpc.RaftRpcServer;
import io.tidemark.controller.rpc.RpcCallServer;
import io.tidemark.controller.rpc.RpcControllerCalls;
import io.tidemark.controller.rpc.RpcCounters;
import io.tidemark.controller.rpc.RpcTransport;
import io.tidemark.controller.rpc.TcpPortProbe;
import io.tidemark.controller.rpc.TlsTransition;
import io.tidemark.controller.service.ForwardService;
import io.tidemark.controller.service.PolicyPlugins;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.log.segment.LogEnvironment;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A controller, from its start to its end. Started and closed by the thread that runs the node; both calls block. */
public final class ControllerNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerNode.class);
    private static final int WORKERS = 2;
    private static final int MAX_WAITING_WORK = 16_384;
    private static final int MAX_WAITING_SNAPSHOTS = 64;
    private static final int OPEN_SEGMENTS = 16;
    private static final int REST_MS = 5_000;
    /** The election timeouts without a response after which a voter counts as gone: over two heartbeats of raft. */
    private static final long SILENT_TIMEOUTS = 4;
    private static final long MIN_SILENCE_MS = 3_000;

    /**
     * The dependencies of a controller.
     *
     * @param faults handles broken invariants
     * @param stop the request to stop, which also cancels a start in progress
     * @param slowDisks returns the node's report for brokers, without blocking
     */
    public record Environment(BallastDisk disk, Clock clock, Randomness randomness, FaultHandler faults,
            StopRequest stop, PeerNetwork peers, Allowance allowance, Supplier<ByteString> slowDisks) {}

    private final ControllerPlugins plugins;
    private final ShardGroup loop;
    private final @Nullable ShardGroup handshakes;
    private final BoundedPool workers;
    private final BoundedPool snapshots;
    private final BoundedPool balances;
    private final BoundedPool lookups;
    private final PeerLogins logins;
    private final RaftRpcServer port;
    private final RaftNode raft;
    private final QuorumController active;
    private final CommittedFanOut committed;
    private final ControllerIdentity identity;
    private final ControllerAdmission admission;
    private final OwnMembership membership;
    private final ToolGateway tools;
    private final KnownControllers others = new KnownControllers();
    private final RpcCounters counters = new RpcCounters();
    private final List<MetricSource> metrics = new ArrayList<>();

    private ControllerNode(NodeConfig config, Environment env, VoterFile file,
            MetadataLogDirectory directory, ClusterFormation formation) throws IOException {
        logins = PeerLogins.of(config, NodeConfig.Role.CONTROLLER);
        plugins = ControllerPlugins.start(config, env, file.clusterId());
        loop = ShardGroup.start("controller", 1, env.faults());
        workers = new BoundedPool("controller-worker", WORKERS, MAX_WAITING_WORK, env.faults());
        snapshots = new BoundedPool("controller-snapshot", 2, MAX_WAITING_SNAPSHOTS, env.faults());
        balances = new BoundedPool("controller-balance", 1, 1, env.faults());
        lookups = HostNames.newPool("controller-lookup", env.faults());
        identity = new ControllerIdentity(file, env.disk(),
                RaftSettings.directory(config), directory, snapshots, env.faults());
        ControllerAddresses addresses = new ControllerAddresses(config.asVoter(), config.voters());
        var exchange = new AddressExchange(new ControllerHandshake(identity, others, this::image), addresses);
        RpcTransport transport = transport(config, env, exchange);
        Supplier<OwnMembership> memberships = memberships(config, directory, transport, addresses);
        membership = memberships.get();
        admission = admission(config, env, transport, memberships);
        port = new RaftRpcServer(transport, snapshots);
        handshakes = port.tls() == null ? null : ShardGroup.start("controller-handshake", 1, env.faults());
        if (handshakes != null)
            port.setHandshakeLoop(handshakes.shard(0).eventLoop());
        raft = raftNode(config, env, transport, addresses);
        active = new QuorumController(shard(), env.clock(), env.randomness(), config, raft.quorum(),
                env.faults(), formation, ControllerLimits.DEFAULT);
        MetadataPullService pulls = new MetadataPullService(shard(), env.clock(), this::whoIsActive);
        AutomaticBalance balance = new AutomaticBalance(shard(), env.clock(), config, active, balances);
        committed = new CommittedFanOut(config, active, pulls, identity, balance, formation.users());
        addMetrics(balance);
        searchQuorum(config.bootstrapServers(), transport, addresses);
        watchDisk(config, env.disk());
        exchangeStores(config, transport.tls(), env.clock());
        tools = serve(config, env, transport, exchange, pulls, balance);
    }

    private void addMetrics(AutomaticBalance balance) {
        metrics.addAll(List.of(new ControllerMetrics(shard(), active, committed::uncleanElections, counters),
                new ProbedSource("the raft node", raft.metrics(), raft::hasLeader, workers), balance));
    }

    private ClusterImage image() {
        return committed.image();
    }

    private Supplier<OwnMembership> memberships(NodeConfig config, MetadataLogDirectory directory,
            RpcTransport transport, ControllerAddresses addresses) {
        OwnMembership.Applicant self = new OwnMembership.Applicant(config.asVoter(),
                config.listeners().controllerNames().getFirst(), identity.directoryId(),
                directory.formattedClusterId(),
                config.get(QuorumKeys.CONTROLLER_QUORUM_AUTO_JOIN_ENABLE),
                Math.max(MIN_SILENCE_MS,
                        SILENT_TIMEOUTS * RaftSettings.of(config, config.asVoter()).elections().timeoutMs()));
        return () -> new OwnMembership(shard(),
                new RotatingControllerCalls(shard(), transport, config, identity, addresses), self,
                this::image);
    }

    private void searchQuorum(List<InetSocketAddress> servers, RpcTransport transport,
            ControllerAddresses addresses) {
        if (servers.isEmpty())
            return;
        RpcControllerCalls calls = new RpcControllerCalls(shard(), transport,
                number -> BootstrapSearch.address(servers, number), QuorumSearch.ROUND_MS);
        shard().execute(
                new QuorumSearch(shard(), calls, servers.size(), transport.handshake(), addresses)::begin);
    }

    private RaftNode raftNode(NodeConfig config, Environment env, RpcTransport transport,
            ControllerAddresses addresses) {
        return new RaftNode(RaftSettings.of(config, config.asVoter()),
                new RaftEnvironment(shard(), transport, port, addresses, snapshots, env.faults(), logs(env)));
    }

    private void watchDisk(NodeConfig config, BallastDisk disk) {
        if (!MetadataDisk.isNeeded(config))
            return;
        MetadataDisk watched = new MetadataDisk(disk, config, shard(), snapshots);
        watched.begin();
        metrics.add(watched);
    }

    private RpcTransport transport(NodeConfig config, Environment env, Handshake handshake)
            throws IOException {
        return new RpcTransport(shard().eventLoop(), workers, lookups, env.peers(), RpcCallServer.TYPES,
                ConfiguredTls.of(config), logins, handshake, counters, TlsTransition.of(config));
    }

    /** Exchanges the key and trust stores of the port when their files or settings change. */
    private void exchangeStores(NodeConfig config, @Nullable ListenerTls tls, Clock clock) {
        if (tls == null)
            return;
        // The broker of the same node reports this certificate with its others.
        boolean hasBroker = config.roles().contains(NodeConfig.Role.BROKER);
        CertificateMonitor certificates = new CertificateMonitor(
                () -> hasBroker ? List.of() : List.of(tls.expiry()), clock);
        metrics.add(certificates);
        shard().execute(() -> StoreExchange.start(shard(), workers, () -> newest(config), current -> {
            tls.use(current);
            certificates.check();
        }));
    }

    /** Returns the node's configuration with what was changed at run time. */
    private DynamicBrokerConfig newest(NodeConfig config) {
        ClusterImage image = active.committed();
        return new DynamicBrokerConfig(config,
                image.configs().of(ConfigResource.broker(config.nodeId())).values(),
                image.configs().of(ConfigResource.CLUSTER_DEFAULT).values());
    }

    private ControllerAdmission admission(NodeConfig config, Environment env, RpcTransport transport,
            Supplier<OwnMembership> memberships) {
        return new ControllerAdmission(shard(), env.clock(), transport, identity, config, memberships,
                () -> MissingLogErrors.of(config, env.disk(), RaftSettings.directory(config)));
    }

    private ToolGateway serve(NodeConfig config, Environment env, RpcTransport transport,
            AddressExchange exchange,
            MetadataPullService pulls, AutomaticBalance balance) {
        Clock clock = env.clock();
        env.allowance().watchTimers(shard());
        BrokerLifecycle lifecycle = new BrokerLifecycle(shard(), clock, config, active,
                new TcpPortProbe(transport, shard()), raft::formerLeaderContactNanos,
                env.allowance(), () -> raft.hasLostMajority(active.committed().quorum().voters().keySet()),
                () -> raft.leadershipDoubtMs(active.committed().quorum().voters().keySet()));
        metrics.add(page -> page.counter("tidemark_delayed_elections_total",
                "Elections that this controller delayed to compare the logs of the replicas.")
                .add(lifecycle.delayedElections()));
        SlowDiskReports disks = new SlowDiskReports(clock, () -> env.slowDisks().get()
                .concat(SlowDisks.newBuilder().addAllVerdicts(lifecycle.stallVerdicts()).build()
                        .toByteString()));
        QuorumCommands quorum = new QuorumCommands(config, shard(), clock, active, raft, pulls, transport,
                identity, others);
        HelloHandler hellos = new HelloHandler(identity, () -> exchange.votersOr(admission.voters()));
        ForwardService forwards = new ForwardService(active, quorum.addTo(ServedCommands.of(lifecycle)),
                plugins.policies());
        CallServer calls = new ControllerCallServer(
                hello -> disks.respond(hello,
                        exchange.respond(hello, hellos.handle(hello, active.committed(), whoIsActive()))),
                forwards, pulls, lifecycle);
        new RpcCallServer(shard(), calls).serveOn(port);
        ToolGateway gateway = new ToolGateway(shard(), port, calls, committed);
        shard().execute(() -> pulls.balance(balance));
        observe(pulls, gateway, lifecycle, quorum.registrar(), new BootstrapConfigWriter(config, active),
                tokenExpiry(config, active), topicPurges(active, clock), throttleRemoval(config, active),
                balance);
        return gateway;
    }

    private static LogEnvironment logs(Environment environment) {
        return new LogEnvironment(environment.disk(), environment.clock(), environment.randomness(),
                environment.faults(), OPEN_SEGMENTS);
    }

    private void observe(MetadataPullService pulls, ToolGateway gateway,
            ControllerActivationListener... others) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        shard().execute(() -> {
            active.addActivationListener(new ControllerActivationListener() {
                @Override
                public void onActive(int epoch, ClusterImage image) {
                    pulls.onActive();
                    gateway.onActive();
                    membership.complete();
                }

                @Override
                public void onInactive(int epoch) {
                    pulls.onInactive();
                }
            });
            List.of(others).forEach(active::addActivationListener);
            done.complete(null);
        });
        done.join();
    }

    /**
     * Starts a controller. One without a metadata log first waits until the other voters have identified it.
     *
     * @throws IdentityRefused when its identity does not match its directory or the cluster, or its log is lost, with
     *     a sentence for the operator
     * @throws RaftRefused when its log or snapshot is damaged, with a sentence for the operator
     * @throws IOException when the port cannot be bound, or the disk fails
     * @throws CancellationException when the node is stopped before the start has completed
     */
    public static ControllerNode start(NodeConfig config, Environment environment)
            throws IOException, RaftRefused, IdentityRefused {
        ControllerNode controller = create(config, environment);
        try {
            controller.port.setAccess(PeerAccess.of(config, controller.active::committed)
                    .map(access -> access.consulting(controller.authorizer(), controller.shard())));
            new ControllerBinding(config).open(controller.port);
            boolean isNew = !VoterFile.hasLog(environment.disk(), RaftSettings.directory(config));
            List<Voter> firstVoters = isNew
                    ? controller.admission.firstVoters(environment.stop())
                    : List.of();
            if (!firstVoters.isEmpty())
                requireNoData(config, environment.disk());
            controller.identity.align(environment.randomness());
            controller.raft.start(firstVoters, controller.committed);
            controller.membership.begin();
            return controller;
        } catch (IdentityRefused e) {
            controller.closeRest();
            VoterFile.removeIfUnused(environment.disk(), RaftSettings.directory(config));
            throw e;
        } catch (IOException | RaftRefused | RuntimeException e) {
            controller.closeRest();
            throw e;
        }
    }

    private static ControllerNode create(NodeConfig config, Environment environment)
            throws IOException, IdentityRefused {
        environment.disk().use(config.metadataLogDir());
        MetadataLogDirectory directory = MetadataLogDirectory.of(config, environment.disk());
        ClusterFormation formation;
        VoterFile file;
        try {
            // In case this node becomes the first active controller.
            formation = new ClusterFormation(
                    directory.clusterIdToForm(config.nodeId(), environment.randomness()),
                    new TreeMap<>(KnownFeatures.OF_NEW_CLUSTERS),
                    InitialUsers.read(config, environment.disk()).credentials());
            file = VoterFile.open(environment.disk(), RaftSettings.directory(config), config.nodeId(),
                    environment.randomness());
        } catch (IOException e) {
            throw new IOException("The directory of the metadata log, " + config.metadataLogDir()
                    + ", cannot be used: " + IoReason.of(e)
                    + ". Correct that, or log.dirs and metadata.log.dir.", e);
        }
        return new ControllerNode(config, environment, file, directory, formation);
    }

    /**
     * Requires that there are no partitions and no other metadata log in the node's directories, because a new cluster
     * has no topics.
     */
    private static void requireNoData(NodeConfig config, Disk disk)
            throws IOException, IdentityRefused {
        MissingLogErrors missing = MissingLogErrors.of(config, disk, RaftSettings.directory(config));
        Optional<IdentityRefused> elsewhere = missing.ofLogElsewhere();
        if (elsewhere.isPresent())
            throw elsewhere.get();
        for (Path directory : config.logDirs()) {
            if (LogDirectory.holdsLogs(disk, directory))
                throw missing.ofPartitions(directory);
        }
        LOG.info("{} is empty; bootstrapping a new cluster", RaftSettings.directory(config));
    }

    /** The shard to which all of the controller's state is confined. */
    public EventLoopShard shard() {
        return loop.shard(0);
    }

    public ToolGateway tools() {
        return tools;
    }

    /** Returns the sources of this controller's metrics. */
    public List<MetricSource> metrics() {
        return List.copyOf(metrics);
    }

    /** Returns the authorizer, if it is a plug-in. */
    public Optional<AuthorizerPlugin> authorizer() {
        return plugins.authorizer();
    }

    /** Returns a sentence until this controller has joined the voters and caught up, once. Safe on any thread. */
    public Optional<String> notReadyBecause() {
        return membership.notReadyBecause();
    }

    /** Whether this controller knows an active one, which it may be itself. Must not be called on a shard. */
    public boolean hasLeader() {
        return raft.hasLeader();
    }

    private io.tidemark.controller.call.ActiveController whoIsActive() {
        QuorumController.Leader leader = active.leader();
        return io.tidemark.controller.call.ActiveController.newBuilder()
                .setNodeId(leader.nodeId())
                .setEpoch(leader.epoch())
                .build();
    }

    /** Transfers leadership if this controller is active, which takes at most a second, and stops. */
    @Override
    public void close() {
        try {
            raft.transferLeadership();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        raft.close();
        closeRest();
    }

    private void closeRest() {
        port.shutdown();
        plugins.close();
        try {
            if (handshakes != null)
                handshakes.close(REST_MS);
            workers.close(REST_MS);
            snapshots.close(REST_MS);
            balances.close(REST_MS);
            lookups.close(0);
            logins.close();
            loop.close(REST_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private PeriodicSweep topicPurges(QuorumController active, Clock clock) {
        return new PeriodicSweep(shard(), active, TopicPurges.INTERVAL_MS,
                () -> active.committed().deletions().keptById().isEmpty() ? null
                        : new TopicPurges(clock.agreedMs()));
    }

    private PeriodicSweep throttleRemoval(NodeConfig config, QuorumController active) {
        ThrottleRemoval.Trigger trigger = new ThrottleRemoval.Trigger();
        return new PeriodicSweep(shard(), active, ThrottleRemoval.INTERVAL_MS,
                () -> trigger.check(config, active.committed()));
    }

    /** Removes expired delegation tokens. */
    private PeriodicSweep tokenExpiry(NodeConfig config, QuorumController active) {
        return new PeriodicSweep(shard(), active,
                config.get(SecurityKeys.DELEGATION_TOKEN_EXPIRY_CHECK_INTERVAL_MS),
                () -> active.committed().access().tokens().isEmpty() ? null : new ExpiredTokensSweep());
    }

    /** The plug-ins of a controller. */
    private record ControllerPlugins(Optional<AuthorizerPlugin> authorizer, PolicyPlugins policies) {
        /** Starts those that the file names. Blocks. */
        static ControllerPlugins start(NodeConfig config, ControllerNode.Environment environment,
                String clusterId) throws IOException {
            PluginLoader loader = new PluginLoader(config, environment.clock(), environment.faults(),
                    environment.stop());
            return new ControllerPlugins(
                    AuthorizerPlugin.start(loader, NodeConfig.Role.CONTROLLER, clusterId),
                    new PolicyPlugins(loader));
        }

        void close() {
            authorizer.ifPresent(AuthorizerPlugin::close);
            policies.close();
        }
    }
}
