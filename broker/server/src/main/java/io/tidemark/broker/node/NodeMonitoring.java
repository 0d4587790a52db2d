package io.tidemark.broker.node;

import io.tidemark.broker.http.KnownHosts;
import io.tidemark.broker.http.MonitoringServer;
import io.tidemark.broker.metrics.ProcessMetrics;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.peer.Allowance;
import io.tidemark.common.port.Clock;
import io.tidemark.controller.node.ControllerNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metrics and the health of a node, from the begin of its start to the end of its stop. The node's parts are added
 * by the thread that runs it.
 */
final class NodeMonitoring {
    private static final Logger LOG = LoggerFactory.getLogger(NodeMonitoring.class);

    private final MetricSource disks;
    private final Allowance allowance;
    private volatile @Nullable BrokerNode broker;
    private volatile @Nullable ControllerNode controller;
    private volatile boolean isServing;
    private @Nullable MonitoringServer server;

    NodeMonitoring(MetricSource disks, Allowance allowance) {
        this.disks = disks;
        this.allowance = allowance;
    }

    /** Starts to respond if the node has a listener for it. Without its port, the node serves clients all the same. */
    void begin(NodeConfig config, Clock clock) {
        String address = config.get(ListenerKeys.METRICS_LISTENER).orElse("");
        if (address.isEmpty())
            return;
        int colon = address.lastIndexOf(':');
        String host = address.substring(0, colon).replace("[", "").replace("]", "");
        try {
            server = new MonitoringServer(
                    new InetSocketAddress(host, Integer.parseInt(address.substring(colon + 1))),
                    new KnownHosts(config, host), MonitoringServer.LIMITS, this::metrics,
                    this::notReadyBecause, clock);
            LOG.info("Serving metrics and health checks on {}", address);
        } catch (IOException e) {
            LOG.error("Failed to bind metrics.listener {}, so metrics are disabled: {}", address,
                    e.getMessage());
        }
    }

    void add(BrokerNode started) {
        broker = started;
    }

    void add(ControllerNode started) {
        controller = started;
    }

    /** Called when the start is complete. */
    void onServing() {
        isServing = true;
    }

    private List<MetricSource> metrics() {
        List<MetricSource> sources = new ArrayList<>();
        sources.add(new ProcessMetrics());
        sources.add(disks);
        sources.add(page -> page.gauge("tidemark_failure_allowance_seconds",
                "The time that this node adds to the timeouts after which it takes a broker for failed.")
                .add(allowance.ms() / 1_000.0));
        BrokerNode ofClients = broker;
        if (ofClients != null)
            sources.addAll(ofClients.metrics());
        ControllerNode ofQuorum = controller;
        if (ofQuorum != null)
            sources.addAll(ofQuorum.metrics());
        return sources;
    }

    List<String> notReadyBecause() {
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
        return reasons;
    }

    /** Closes the listener. */
    void close() throws InterruptedException {
        if (server != null)
            server.close();
    }
}
