package io.tidemark.controller.rpc;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.Message;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a node's raft requests to its peers, over one connection to each. Created by JRaft; safe on any thread but the
 * event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write or close also closes the channel.
final class RaftRpcClient implements RpcClient {
    /**
     * How long a ping waits for a connection that is being established. JRaft pings while it holds its node's lock, so
     * a peer that hangs must not block it for long; a healthy peer accepts much sooner.
     */
    private static final long CONNECT_GRACE_MS = 20;

    private static final Logger LOG = LoggerFactory.getLogger(RaftRpcClient.class);

    private final Map<Endpoint, PeerConnection> connections = new ConcurrentHashMap<>();
    private volatile @Nullable RpcTransport transport;
    private volatile @Nullable ReplicatorGroup replicators;
    private volatile VoterRoutes routes = VoterRoutes.BY_NAME;
    private volatile AppendObserver appends = AppendObserver.NONE;
    private volatile RaftCallMonitor monitor = RaftCallMonitor.NONE;
    private volatile @Nullable HeartbeatSender heartbeats;
    private volatile boolean stopped;
    private int connectTimeoutMs;

    @Override
    public boolean init(RpcOptions options) {
        if (!(options instanceof RaftNodeOptions node))
            throw new IllegalArgumentException("a raft node needs RaftNodeOptions, for its network");
        connectTimeoutMs = options.getRpcConnectTimeoutMs();
        transport = node.transport();
        routes = node.routes();
        appends = node.appendObserver();
        monitor = node.callMonitor();
        heartbeats = node.heartbeatSettings() == null ? null
                : new HeartbeatSender(node.transport().eventLoop(), node.heartbeatSettings());
        return true;
    }

    private RpcTransport transport() {
        RpcTransport known = transport;
        if (known == null)
            throw new IllegalStateException("the client was not initialized");
        return known;
    }

    @Override
    public void shutdown() {
        stopped = true;
        for (Endpoint endpoint : connections.keySet()) closeConnection(endpoint);
    }

    @Override
    public void registerConnectEventListener(ReplicatorGroup group) {
        replicators = group;
    }

    // ---- connections

    @Override
    public boolean checkConnection(Endpoint endpoint) {
        PeerConnection known = connections.get(endpoint);
        return known != null && known.channel() != null;
    }

    @Override
    public boolean checkConnection(Endpoint endpoint, boolean createIfAbsent) {
        if (checkConnection(endpoint))
            return true;
        if (createIfAbsent && !stopped)
            connection(endpoint);
        return false;
    }

    @Override
    public void closeConnection(Endpoint endpoint) {
        PeerConnection known = connections.remove(endpoint);
        if (known != null)
            known.close();
    }

    private PeerConnection connection(Endpoint endpoint) {
        return connections.compute(endpoint,
                (_, known) -> known != null && known.isUsable() ? known : open(endpoint));
    }

    private PeerConnection open(Endpoint endpoint) {
        RpcTransport known = transport();
        VoterRoutes.Route route = routes.to(endpoint);
        PeerConnection opened = PeerConnection.open(route.address(), known,
                new RoutedHandshake(route, known.handshake()), connectTimeoutMs);
        opened.connected().addListener(result -> {
            HelloResponse hello = opened.peerHello();
            if (!result.isSuccess() || hello == null) {
                route.onFailed();
                return;
            }
            route.onConnected(hello);
            opened.connected().getNow().closeFuture().addListener(_ -> route.onClosed());
            onConnected(new PeerId(endpoint, hello.getNodeId()));
        });
        return opened;
    }

    /** The node's handshake, which also checks that the peer is the voter: another one may have its address now. */
    private record RoutedHandshake(VoterRoutes.Route route, Handshake handshake) implements Handshake {
        @Override
        public HelloRequest hello() {
            return handshake.hello();
        }

        @Override
        public @Nullable String rejectionReason(String peer, HelloResponse response) {
            String objection = handshake.rejectionReason(peer, response);
            return objection != null || route.leadsTo(response) ? objection
                    : "another controller, " + response.getNodeId() + ", answers at " + peer;
        }
    }

    /** Resumes the replicator to a peer that was unreachable before. */
    private void onConnected(PeerId peer) {
        ReplicatorGroup group = replicators;
        if (group == null)
            return;
        try {
            transport().workers().execute(() -> group.checkReplicator(peer, true));
        } catch (RejectedExecutionException full) {
            LOG.warn("Failed to notify the replicator to {} of the reconnection: {}", peer,
                    full.getMessage());
        }
    }

    // ---- calls

    @Override
    public Object invokeSync(Endpoint endpoint, Object request, @Nullable InvokeContext context,
            long timeoutMs)
            throws InterruptedException, RemotingException {
        if (request instanceof PingRequest)
            return ping(endpoint, timeoutMs);
        CompletableFuture<Object> answer = new CompletableFuture<>();
        invokeAsync(endpoint, request, context, (response, cause) -> {
            if (cause == null)
                answer.complete(response);
            else
                answer.completeExceptionally(cause);
        }, timeoutMs);
        try {
            return answer.get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new InvokeTimeoutException(e);
        } catch (ExecutionException e) {
            throw new RemotingException(e.getCause());
        }
    }

    /** Checks whether the connection is open, without sending a request. */
    private ErrorResponse ping(Endpoint endpoint, long timeoutMs)
            throws InterruptedException, RemotingException {
        if (stopped)
            throw new RemotingException("the client is stopped");
        PeerConnection connection = connection(endpoint);
        connection.connected().await(Math.min(timeoutMs, CONNECT_GRACE_MS));
        if (connection.channel() == null)
            throw new RemotingException("no connection to " + endpoint);
        return ErrorResponse.newBuilder().setErrorCode(0).build();
    }

    @Override
    public void invokeAsync(Endpoint endpoint, Object request, @Nullable InvokeContext context,
            InvokeCallback callback, long timeoutMs) throws RemotingException {
        if (stopped)
            throw new RemotingException("the client is stopped");
        PeerConnection connection = connection(endpoint);
        RaftCallMonitor.MonitoredCall call = monitor.onSend((Message) request, timeoutMs);
        InvokeCallback monitored = new FilteredCallback(callback, call.onEnd());
        InvokeCallback observed = request instanceof AppendEntriesRequest append
                ? new FilteredCallback(monitored, observe(append, connection))
                : monitored;
        connection.call((Message) request, observed, call.timeoutMs());
    }

    private RaftCallMonitor.ResponseFilter observe(AppendEntriesRequest request, PeerConnection follower) {
        Consumer<AppendEntriesResponse> observer = appends.onSend(request);
        return response -> {
            if (response instanceof AppendEntriesResponse append) {
                observer.accept(append);
                if (append.getTerm() == request.getTerm())
                    onFollowerResponse(follower, request.getTerm());
            }
            return response;
        };
    }

    private void onFollowerResponse(PeerConnection follower, long term) {
        HeartbeatSender more = heartbeats;
        if (more != null)
            more.onAnswer(follower, term);
    }

    /** Passes a response through a filter before JRaft's callback. */
    private record FilteredCallback(InvokeCallback callback,
            RaftCallMonitor.ResponseFilter filter) implements InvokeCallback {
        @Override
        public void complete(@Nullable Object response, @Nullable Throwable cause) {
            callback.complete(filter.apply(response), cause);
        }

        @Override
        public @Nullable Executor executor() {
            return callback.executor();
        }
    }
}
