package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.BootstrapConfiguration;
import org.apache.kafka.clients.ClientRequest;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Asks single nodes for the versions of their APIs. Unlike the admin client it also works where only the bootstrap
 * address is reachable, as in a container that advertises a port of its host. Owned by one thread, which it blocks.
 */
public final class ApiVersionsClient implements AutoCloseable {
    private static final String CLIENT_ID = "tidemark-api-versions";
    /** For each connection and request, unless the settings have {@code request.timeout.ms}. */
    private static final int DEFAULT_TIMEOUT_MS = 5_000;
    /** Far above any real response, and below the size that a TLS alert or HTTP response appears to announce. */
    private static final int MAX_RESPONSE_BYTES = 16 << 20;

    private final Time time = Time.SYSTEM;
    private final Metrics metrics = new Metrics();
    private final ApiVersions versions = new ApiVersions();
    private final Map<String, Object> settings;
    private final String servers;
    private final int timeoutMs;
    private final NetworkClient client;

    /** @param settings those of Kafka's clients */
    public ApiVersionsClient(Map<String, Object> settings) throws CommandException {
        this.settings = new HashMap<>(settings);
        this.settings.putIfAbsent(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, DEFAULT_TIMEOUT_MS);
        servers = String.valueOf(settings.get(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG));
        try {
            AdminClientConfig config = new AdminClientConfig(this.settings);
            timeoutMs = config.getInt(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG);
            client = networkClient(config);
        } catch (KafkaException e) {
            throw ClientErrors.toCommandException(servers, settings, e);
        }
    }

    private NetworkClient networkClient(AdminClientConfig config) {
        LogContext log = new LogContext();
        Selector selector = new Selector(MAX_RESPONSE_BYTES, Selector.NO_IDLE_TIMEOUT_MS, metrics, time,
                CLIENT_ID, Map.of(), false, ClientUtils.createChannelBuilder(config, time, log), log);
        return new NetworkClient(selector, new ManualMetadataUpdater(), CLIENT_ID, 1, 0, 0,
                Selectable.USE_DEFAULT_BUFFER_SIZE, Selectable.USE_DEFAULT_BUFFER_SIZE, timeoutMs, timeoutMs,
                timeoutMs, time, true, versions, log, MetadataRecoveryStrategy.NONE,
                BootstrapConfiguration.DISABLED, false);
    }

    /** Returns the running brokers, from the first bootstrap server that lists any. */
    public Collection<Node> brokers() throws CommandException {
        ReachabilityCheck.check(servers);
        int id = 0;
        IOException failure = null;
        for (InetSocketAddress server : ReachabilityCheck.addresses(servers)) {
            try {
                Collection<Node> brokers = brokersAt(
                        new Node(--id, server.getHostString(), server.getPort()));
                if (!brokers.isEmpty())
                    return brokers;
            } catch (IOException e) {
                failure = e;
            } catch (KafkaException e) {
                throw ClientErrors.toCommandException(servers, settings, e);
            }
        }
        throw new CommandException(
                new ProtocolProbe(settings).mismatch(servers).orElse("No broker answers at " + servers
                        + "; it may be starting, or require security settings from --command-config"),
                failure);
    }

    private Collection<Node> brokersAt(Node server) throws IOException {
        connect(server);
        ClientRequest request = client.newClientRequest(server.idString(),
                new MetadataRequest.Builder(List.of(), false), time.milliseconds(), true);
        return ((MetadataResponse) NetworkClientUtils.sendAndReceive(client, request, time).responseBody())
                .brokers();
    }

    /** Returns a node's address and APIs as Kafka's tools print them, or the reason why it did not answer. */
    public String describe(Node node) {
        String name = ConsoleText.sanitize(node.toString());
        try {
            connect(node);
            return name + " -> " + versions.get(node.idString()).toString(true);
        } catch (IOException | KafkaException e) {
            return name + " -> ERROR: " + ConsoleText.sanitize(e.toString());
        }
    }

    private void connect(Node node) throws IOException {
        if (!NetworkClientUtils.awaitReady(client, node, time, timeoutMs))
            throw new IOException("No answer within " + timeoutMs + " ms");
    }

    @Override
    public void close() {
        client.close();
        metrics.close();
    }
}
