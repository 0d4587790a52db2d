package io.tidemark.broker.net;

import io.tidemark.broker.net.admission.AddressQuotas;
import io.tidemark.broker.net.admission.ConnectionLimits;
import io.tidemark.broker.net.admission.ConnectionQuota;
import io.tidemark.broker.net.admission.ConnectionReserve;
import io.tidemark.broker.net.affinity.ConnectionHosts;
import io.tidemark.broker.net.frame.ResponseBuffers;
import io.tidemark.broker.net.frame.SocketBuffers;
import io.tidemark.broker.net.security.ConnectionSecurity;
import io.tidemark.broker.net.security.RefusalLog;
import io.tidemark.broker.net.usage.UsageByUser;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.config.key.MetricKeys;
import io.tidemark.common.port.Clock;
import io.tidemark.common.quota.RateWindows;
import io.tidemark.common.system.DirectMemory;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.wire.RequestDecoder;
import io.tidemark.common.wire.ResponseEncoder;
import io.tidemark.common.wire.ServedVersions;
import io.tidemark.common.wire.WireLimits;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiVersionsResponseData;

/** All client listeners of a node. Opening and closing may block; everything else is safe on any thread. */
public final class ClientNetwork implements AutoCloseable {
    private final NodeConfig config;
    private final ConnectionHosts hosts;
    private final Clock clock;
    private final ConnectionSecurity security;
    private final NetCounters counters;
    private final RequestMemory memory;
    private final ClientMemoryLimit unsent = new ClientMemoryLimit(
            NetLimits.unsentBytes(DirectMemory.maxBytes()),
            NetLimits.UNREAD_GRACE_MS);
    private final AddressQuotas addressQuotas;
    private final ConnectionQuota quota;
    private final List<ClientListener> ports = new CopyOnWriteArrayList<>();
    private final Optional<ClientListener> health;
    private volatile Supplier<Stream<OpenConnection>> otherConnections = Stream::empty;

    /**
     * @param security of the listeners that do not speak PLAINTEXT
     * @param connections the budget of the connections
     */
    public ClientNetwork(NodeConfig config, ConnectionHosts hosts, Clock clock, ConnectionSecurity security,
            MemoryBudget connections) {
        this.config = config;
        this.hosts = hosts;
        this.clock = clock;
        this.security = security;
        counters = new NetCounters(new UsageByUser(config.get(ListenerKeys.METRICS_MAX_USERS), clock));
        memory = new RequestMemory(NetLimits.of(config).requestMemoryBytes(),
                Runtime.getRuntime().maxMemory(), hosts);
        addressQuotas = newAddressQuotas(config, clock);
        quota = new ConnectionQuota(
                ConnectionLimits.of(new DynamicBrokerConfig(config, Map.of(), Map.of()), config.listeners()),
                addressQuotas, connections, clock);
        health = HealthListener.of(config, hosts, addressQuotas, clock);
    }

    static AddressQuotas newAddressQuotas(NodeConfig config, Clock clock) {
        return new AddressQuotas(RateWindows.ofSeconds(config.get(MetricKeys.QUOTA_WINDOW_NUM),
                config.get(MetricKeys.QUOTA_WINDOW_SIZE_SECONDS)), clock);
    }

    /** Replaces the connection limits. Existing connections stay open. */
    public void limit(ConnectionLimits limits) {
        quota.limit(limits);
    }

    /** Returns the count of open connections, in which other listeners of the node can take part. */
    public ConnectionQuota quota() {
        return quota;
    }

    /** Returns the quotas on new connections, which are replaced when the metadata changes. */
    public AddressQuotas addressQuotas() {
        return addressQuotas;
    }

    /**
     * Reserves the addresses of all listeners, or none. Connections are refused until {@link #accept}, so clients try
     * another node immediately.
     *
     * @param acceptors accept the connections; if they are not the shards, clients can connect while those are stuck
     * @throws IOException if an address cannot be bound or a limit has no effect, with a sentence for the operator
     */
    public void bind(ShardGroup acceptors) throws IOException {
        ConnectionLimits.requireEffective(config);
        try {
            for (Listener listener : config.listeners().ofClients()) {
                ClientListener clientListener = new ClientListener(listener, hosts, quota,
                        ConnectionReserve.forHeap(Runtime.getRuntime().maxMemory()));
                ports.add(clientListener);
                clientListener.bind(acceptors, config.get(ListenerKeys.SOCKET_LISTEN_BACKLOG_SIZE),
                        SocketBuffers.ofListeners(config));
            }
            if (health.isPresent())
                health.get().bind(acceptors, config.get(ListenerKeys.SOCKET_LISTEN_BACKLOG_SIZE),
                        SocketBuffers.AUTOMATIC);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /**
     * Starts to listen and to accept connections.
     *
     * @param served the API keys and versions that are served
     * @param requests handles the requests
     * @param unserved returns the response to an ApiVersions request of a version that is not served
     * @throws IOException if a listener cannot be opened, with a sentence for the operator
     */
    public void accept(ServedVersions served, RequestListener requests,
            Supplier<ApiVersionsResponseData> unserved) throws IOException {
        NetLimits limits = NetLimits.of(config);
        RequestDecoder decoder = decoder(limits, served);
        ResponseEncoder encoder = new ResponseEncoder(ResponseBuffers::allocate);
        for (ClientListener clientListener : ports)
            clientListener.accept(context(clientListener, limits, decoder, encoder, requests, unserved));
        if (health.isPresent())
            health.get().accept(context(health.get(), limits, decoder, encoder,
                    HealthListener.statusOnly(requests), unserved));
    }

    static RequestDecoder decoder(NetLimits limits, ServedVersions served) {
        return new RequestDecoder(WireLimits.REQUESTS.withMaxFrameBytes(limits.maxFrameBytes())
                .withinHeap(Runtime.getRuntime().maxMemory()), served);
    }

    private ListenerContext context(ClientListener clientListener, NetLimits limits, RequestDecoder decoder,
            ResponseEncoder encoder, RequestListener requests, Supplier<ApiVersionsResponseData> unserved)
            throws IOException {
        return new ListenerContext(clientListener.listener().name(), clock, limits, memory, unsent, decoder,
                encoder, requests, counters, unserved,
                ListenerSecurity.of(config, clientListener.listener(), security));
    }

    /** Sets whether new connections go to the standby. */
    public void setAnyShardStuck(boolean isStuck) {
        if (isStuck == hosts.isAnyShardStuck())
            return;
        hosts.setAnyShardStuck(isStuck);
        if (isStuck) {
            ports.forEach(ClientListener::divert);
            health.ifPresent(ClientListener::divert);
        }
    }

    public void evict(ClientEviction eviction) {
        ports.forEach(each -> each.evict(eviction));
    }

    /** Adds the connections of the HTTP listener to the {@link #openConnections}. */
    public void include(Supplier<Stream<OpenConnection>> connections) {
        otherConnections = connections;
    }

    public Stream<OpenConnection> openConnections() {
        return Stream.concat(ports.stream().flatMap(ClientListener::openConnections), otherConnections.get());
    }

    public ConnectionHosts hosts() {
        return hosts;
    }

    /** Returns the bound listeners, in the order of the configuration. */
    public List<ClientListener> listeners() {
        return List.copyOf(ports);
    }

    public RefusalLog refusals() {
        return security.refusals();
    }

    public NetCounters counters() {
        return counters;
    }

    /** Returns the bytes that are reserved for requests which are arriving, or whose records are not written yet. */
    public long requestBytes() {
        return memory.used();
    }

    @Override
    public void close() {
        ports.forEach(ClientListener::close);
        ports.clear();
        health.ifPresent(ClientListener::close);
    }
}
