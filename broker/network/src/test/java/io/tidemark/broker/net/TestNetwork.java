package io.tidemark.broker.net;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import io.tidemark.broker.authentication.NodeAuthentication;
import io.tidemark.broker.net.admission.AddressQuotas;
import io.tidemark.broker.net.admission.ConnectionLimits;
import io.tidemark.broker.net.admission.ConnectionQuota;
import io.tidemark.broker.net.affinity.ConnectionHosts;
import io.tidemark.broker.net.frame.SocketBuffers;
import io.tidemark.broker.net.security.ConnectionSecurity;
import io.tidemark.broker.net.security.RefusalLog;
import io.tidemark.broker.net.usage.UsageByUser;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.quota.RateWindows;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.tls.NodeTls;
import io.tidemark.common.wire.DecodedRequest;
import io.tidemark.common.wire.NodeStatusBody;
import io.tidemark.common.wire.RequestDecoder;
import io.tidemark.common.wire.ResponseEncoder;
import io.tidemark.common.wire.TestVersions;
import io.tidemark.common.wire.WireLimits;
import io.tidemark.sim.FailingFaultHandler;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** A listener on a free port. Its requests stay pending until the test completes them. */
final class TestNetwork implements AutoCloseable {
    /** A pending request. */
    record ReceivedRequest(ClientConnection connection, DecodedRequest.Request request,
            Responder<ApiMessage> responder) {}

    static final long HEAP_BYTES = 64 << 20;

    final List<ReceivedRequest> requests = new CopyOnWriteArrayList<>();
    final AtomicInteger ended = new AtomicInteger();
    final NetCounters counters = new NetCounters(new UsageByUser(0, SystemClock.INSTANCE));
    final RequestMemory memory;
    final ClientMemoryLimit unsent = new ClientMemoryLimit(1 << 20, NetLimits.UNREAD_GRACE_MS);

    /** The log lines about refused connections. */
    final List<String> refusals = new CopyOnWriteArrayList<>();

    /** Called on the shard with the sender of each request. */
    volatile Consumer<ClientConnection> sender = _ -> {};

    /** Called on the shard with each request. */
    volatile Consumer<DecodedRequest.Request> work = _ -> {};
    final ConnectionHosts hosts;
    private final ShardGroup shards;
    private final Map<String, ShardGroup> loginLoops;
    private final ShardGroup standby = ShardGroup.start("standby", 1, new FailingFaultHandler());
    private final ShardGroup acceptor = ShardGroup.start("acceptor", 1, new FailingFaultHandler());
    private final BoundedPool handshakes = new BoundedPool("tls-handshake", 1, 100,
            new FailingFaultHandler());
    private final ClientListener clientListener;
    final AddressQuotas addressQuotas;
    final ConnectionQuota quota;

    TestNetwork(NetLimits limits, int maxConnections) throws IOException {
        this(limits, maxConnections, 2, SystemClock.INSTANCE);
    }

    TestNetwork(NetLimits limits, int maxConnections, int shardCount, Clock clock) throws IOException {
        this(limits, maxConnections, shardCount, clock, "listeners=PLAINTEXT://127.0.0.1:0");
    }

    /** Opens a listener that speaks TLS, with these settings and one shard. */
    static TestNetwork encrypted(NetLimits limits, String settings) throws IOException {
        return new TestNetwork(limits, Integer.MAX_VALUE, 1, SystemClock.INSTANCE, """
                listeners=SSL://127.0.0.1:0
                inter.broker.listener.name=SSL
                listener.security.protocol.map=SSL:SSL,CONTROLLER:PLAINTEXT
                """ + settings);
    }

    /** @param settings the first listener, and its settings */
    TestNetwork(NetLimits limits, int maxConnections, int shardCount, Clock clock, String settings)
            throws IOException {
        NodeConfig config = NodeConfigs.of("process.roles=broker", "node.id=1",
                "controller.quorum.voters=9@127.0.0.1:9", "controller.listener.names=CONTROLLER",
                "log.dirs=/data", settings);
        Listener listenerConfig = config.listeners().bound().getFirst();
        shards = ShardGroup.start(shardCount, new FailingFaultHandler());
        loginLoops = ConnectionHosts.startLoginLoops(List.of(listenerConfig), shards,
                new FailingFaultHandler());
        hosts = new ConnectionHosts(shards, standby.shard(0), loginLoops);
        memory = new RequestMemory(limits.requestMemoryBytes(), HEAP_BYTES, hosts);
        RequestListener listener = new RequestListener() {
            @Override
            public void onRequest(ClientConnection connection, DecodedRequest.Request request,
                    Responder<ApiMessage> responder) {
                sender.accept(connection);
                requests.add(new ReceivedRequest(connection, request, responder));
                work.accept(request);
            }

            @Override
            public void onNodeStatus(ClientConnection connection, NodeStatusRequest request,
                    Responder<ApiMessage> responder) {
                responder.respond(new NodeStatusBody(List.of(
                        NodeStatusResponse.newBuilder().addAllNotReadyBecause(request.getTopicsList())
                                .build())));
            }

            @Override
            public void onClosed(ClientConnection connection) {
                ended.incrementAndGet();
            }
        };
        ListenerContext context = new ListenerContext(listenerConfig.name(), clock, limits, memory, unsent,
                new RequestDecoder(WireLimits.REQUESTS.withMaxFrameBytes(limits.maxFrameBytes()),
                        TestVersions.STABLE),
                new ResponseEncoder(PooledByteBufAllocator.DEFAULT), listener, counters,
                () -> new ApiVersionsResponseData().setErrorCode(Errors.UNSUPPORTED_VERSION.code()),
                ListenerSecurity.of(config, listenerConfig, new ConnectionSecurity(NodeTls.load(config),
                        NodeAuthentication.load(config, ClusterImage.EMPTY::access, clock), handshakes,
                        new RefusalLog(shards.shard(0), SystemClock.INSTANCE, refusals::add))));
        addressQuotas = new AddressQuotas(new RateWindows(11, 1_000), clock);
        quota = new ConnectionQuota(limits(maxConnections, Integer.MAX_VALUE), addressQuotas,
                MemoryBudget.unlimited(), clock);
        clientListener = new ClientListener(listenerConfig, hosts, quota);
        clientListener.bind(acceptor, 50, SocketBuffers.ofListeners(config));
        clientListener.accept(context);
    }

    /** Returns limits for the number of open connections and the rate of new ones. */
    static ConnectionLimits limits(int open, int perSecond) {
        return new ConnectionLimits(new ConnectionLimits.Limit(open, perSecond), Map.of(), "",
                Integer.MAX_VALUE, Map.of());
    }

    RawClient client() throws IOException {
        return new RawClient(port());
    }

    Shard shard(int index) {
        return shards.shard(index);
    }

    int pendingTasks(int index) {
        return ((SingleThreadEventExecutor) shards.shard(index).eventLoop()).pendingTasks();
    }

    int connectionCount() {
        return clientListener.connectionCount();
    }

    int queuedCount() {
        return clientListener.queuedCount();
    }

    int port() {
        return clientListener.listener().port();
    }

    /** Waits for a request. */
    ReceivedRequest request(int index) throws InterruptedException {
        Waits.until("request " + index + " is there", () -> requests.size() > index);
        return requests.get(index);
    }

    void divert() {
        hosts.setAnyShardStuck(true);
        clientListener.divert();
    }

    void evict(ClientEviction eviction) {
        clientListener.evict(eviction);
    }

    /** Closes the channels, of which their handlers learn later. */
    void closeConnections() {
        clientListener.closeConnections();
    }

    @Override
    public void close() {
        clientListener.close();
        List<ShardGroup> loops = new ArrayList<>(loginLoops.values());
        loops.addAll(List.of(acceptor, standby, shards));
        try {
            if (!ShardGroup.closeTogether(loops, 10_000))
                throw new AssertionError("a shard hangs");
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
