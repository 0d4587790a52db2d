package io.tidemark.broker.node;

import io.tidemark.broker.http.KnownHosts;
import io.tidemark.broker.http.MonitoringServer;
import io.tidemark.broker.metrics.ProcessMetrics;
import io.tidemark.broker.net.security.ClientAudit;
import io.tidemark.broker.recovery.RecoveryFiles;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.ConfigSource;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.config.key.QuorumKeys;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.peer.HostNames;
import io.tidemark.common.system.IoReason;
import io.tidemark.controller.identity.IdentityRefused;
import io.tidemark.controller.node.ControllerNode;
import io.tidemark.controller.raft.RaftRefused;
import io.tidemark.controller.raft.RaftSettings;
import io.tidemark.replication.directory.KafkaDirectories;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One node: a broker, a controller, or both. Used by the thread that runs it, except {@link #fatal}. */
public final class Node {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);

    private final NodeConfig config;
    private final NodeEnvironment environment;
    private final CompletableFuture<String> fatal = new CompletableFuture<>();
    private @Nullable ControllerTools tools;
    private @Nullable MonitoringServer monitoring;
    private boolean isStopped;
    // The monitoring server reads these from the begin of the start to the end of the stop.
    private volatile @Nullable ControllerNode controller;
    private volatile @Nullable BrokerNode broker;
    private volatile boolean isServing;

    public Node(NodeConfig config, NodeEnvironment environment) {
        this.config = config;
        this.environment = environment;
        config.logDirs().forEach(environment.disk()::use);
        if (config.roles().contains(NodeConfig.Role.BROKER))
            config.logDirs().forEach(environment.diskLatency()::addLogDirectory);
        if (config.roles().contains(NodeConfig.Role.CONTROLLER))
            environment.diskLatency().addMetadataLog(RaftSettings.directory(config));
    }

    /**
     * Starts the node, and returns when it serves.
     *
     * @return one line for the operator, with the addresses
     * @throws NodeStartException if it cannot start; {@link #stop} must be called nevertheless
     * @throws CancellationException if it is asked to stop before it serves; likewise
     */
    public String start() throws NodeStartException, InterruptedException {
        try {
            return startParts();
        } catch (IOException | ConfigException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The future never fails.
    private String startParts()
            throws IOException, ConfigException, NodeStartException, InterruptedException {
        Optional<String> foreign = KafkaDirectories.refusal(environment.disk(),
                Stream.concat(config.logDirs().stream(), Stream.of(config.metadataLogDir())).toList());
        if (foreign.isPresent())
            throw new NodeStartException(foreign.get(), null);
        requireNoRecovery();
        SecurityGuard security = new SecurityGuard(config, environment.disk());
        security.requireEarlierProtections();
        startMonitoring();
        awaitListenerHosts();
        BrokerNode newBroker = null;
        if (config.roles().contains(NodeConfig.Role.BROKER)) {
            newBroker = new BrokerNode(config, environment);
            broker = newBroker;
            newBroker.bind();
            newBroker.fatal().thenAccept(fatal::complete);
        } else if (config.get(ListenerKeys.HTTP_LISTENER).isPresent())
            LOG.info("Ignoring http.listener, since only brokers serve it");
        if (config.roles().contains(NodeConfig.Role.CONTROLLER)) {
            ControllerNode newController = startController();
            controller = newController;
            serveTools(newController);
        }
        if (newBroker != null)
            newBroker.serve(controller == null ? Optional::empty : controller::notReadyBecause);
        security.storeProtections();
        isServing = true;
        return "Node %d serves %s".formatted(config.nodeId(),
                newBroker == null ? controllers() : newBroker.addresses());
    }

    /** The other nodes rely on this one's report, so its logs must not change. */
    private void requireNoRecovery() throws NodeStartException {
        if (RecoveryFiles.isUnderWay(environment.disk(), config.metadataLogDir()))
            throw new NodeStartException(
                    "A recovery of the quorum is not complete on this node: complete it with"
                            + " 'tidemark quorum recover', or cancel it with that command's --undo.",
                    null);
    }

    /** A container's name may appear in the DNS only after its process has started. */
    private void awaitListenerHosts() throws InterruptedException {
        Stream<String> hosts = config.listeners().bound().stream().filter(each -> !each.isWildcard())
                .map(Listener::host);
        if (config.roles().contains(NodeConfig.Role.CONTROLLER)
                && config.source(ListenerKeys.LISTENERS) == ConfigSource.DEFAULT_CONFIG)
            hosts = Stream.of(config.asVoter().host());
        HostNames.await(hosts.toList(), config.get(QuorumKeys.INITIAL_BROKER_REGISTRATION_TIMEOUT_MS),
                environment.clock(), environment.stop());
    }

    private ControllerNode startController() throws NodeStartException {
        try {
            return ControllerNode.start(config,
                    new ControllerNode.Environment(environment.disk(), environment.clock(),
                            environment.randomness(), environment.faults(), environment.stop(),
                            environment.peers(), environment.allowance(),
                            () -> environment.diskLatency().report(config.nodeId()).toByteString()));
        } catch (IOException | RaftRefused | IdentityRefused e) {
            throw new NodeStartException("Failed to start the controller: " + IoReason.of(e), e);
        }
    }

    /** A setting that only tools would use is no reason to keep a voter out of the quorum. */
    private void serveTools(ControllerNode started) {
        try {
            BrokerNode own = broker;
            tools = new ControllerTools(config, environment, started.tools(), started.authorizer(),
                    own == null ? ClientAudit.NONE : own.audit());
            started.tools().open(tools);
        } catch (IOException e) {
            LOG.warn("The controller listener refuses Kafka's tools: {}", e.getMessage());
        }
    }

    /** Serves metrics and health checks if they have a listener. Without its port, the node still serves clients. */
    private void startMonitoring() {
        String address = config.get(ListenerKeys.METRICS_LISTENER).orElse("");
        if (address.isEmpty())
            return;
        int colon = address.lastIndexOf(':');
        String host = address.substring(0, colon).replace("[", "").replace("]", "");
        try {
            monitoring = new MonitoringServer(
                    new InetSocketAddress(host, Integer.parseInt(address.substring(colon + 1))),
                    new KnownHosts(config, host), MonitoringServer.LIMITS, this::metrics,
                    this::notReadyBecause, environment.clock());
            LOG.info("Serving metrics and health checks on {}", address);
        } catch (IOException e) {
            LOG.error("Failed to bind metrics.listener {}, so metrics are disabled: {}", address,
                    e.getMessage());
        }
    }

    private List<MetricSource> metrics() {
        List<MetricSource> sources = new ArrayList<>();
        sources.add(new ProcessMetrics());
        sources.add(environment.diskLatency());
        sources.add(page -> page.gauge("tidemark_failure_allowance_seconds",
                "The time that this node adds to the timeouts after which it takes a broker for failed.")
                .add(environment.allowance().ms() / 1_000.0));
        BrokerNode ofClients = broker;
        if (ofClients != null)
            sources.addAll(ofClients.metrics());
        ControllerNode ofQuorum = controller;
        if (ofQuorum != null)
            sources.addAll(ofQuorum.metrics());
        return sources;
    }

    /** Returns one sentence for each reason why the node is not ready. Safe on any thread that may block. */
    public List<String> notReadyBecause() {
        if (!isServing)
            return List.of("The node is starting.");
        List<String> reasons = new ArrayList<>();
        BrokerNode ofClients = broker;
        if (ofClients != null)
            reasons.addAll(ofClients.notReadyBecause());
        ControllerNode ofQuorum = controller;
        if (ofQuorum != null && ofClients == null)
            ofQuorum.notReadyBecause().ifPresent(reasons::add);
        if (ofQuorum != null && !ofQuorum.hasLeader())
            reasons.add("No active controller is known.");
        return Collections.unmodifiableList(reasons);
    }

    /** Returns the number of voters that the broker knows; nothing without a broker. Called after the start. */
    public OptionalInt voters() {
        return broker == null ? OptionalInt.empty() : OptionalInt.of(broker.voters());
    }

    private String controllers() {
        return config.listeners().ofControllers().stream().map(Object::toString)
                .collect(Collectors.joining(", "));
    }

    /**
     * Returns a future that completes when the node cannot continue, with a sentence that says why. Safe on any thread.
     */
    public CompletableFuture<String> fatal() {
        return fatal;
    }

    /**
     * Hands over the leadership of partitions and then that of the quorum, and stops. In the other order, the partitions
     * would wait for an election, which can take a minute on saturated disks.
     */
    public void stop() throws InterruptedException {
        if (isStopped)
            return;
        isStopped = true;
        if (broker != null)
            broker.stop();
        if (controller != null)
            controller.close();
        if (tools != null)
            tools.close();
        if (monitoring != null)
            monitoring.close();
    }
}
