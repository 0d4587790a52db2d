package io.tidemark.controller.rpc;

import com.alipay.sofa.jraft.rpc.ProtobufMsgFactory;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.ConnectionClosedEventListener;
import com.alipay.sofa.jraft.rpc.impl.PingRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.AppendEntriesRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.GetFileRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.InstallSnapshotRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.ReadIndexRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.TimeoutNowRequestProcessor;
import com.google.protobuf.Message;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.tls.ListenerTls;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.rpc.RpcCounters.Refusal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A controller's RPC server. Of JRaft's requests it serves the seven that voters send to each other, not those that
 * change the quorum by command. Processors are registered before {@link #init}; after that it is safe on any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write or close also closes the channel.
public final class RaftRpcServer implements RpcServer {
    /**
     * The maximum number of pairs of nodes that may send entries here until the process ends; JRaft keeps each pair
     * forever.
     */
    private static final int MAX_APPENDING_PAIRS = 256;

    private static final Logger LOG = LoggerFactory.getLogger(RaftRpcServer.class);

    private final InetSocketAddress address;
    private final RpcTransport transport;
    private final Map<String, RpcProcessor<Message>> processors = new ConcurrentHashMap<>();
    private final List<ConnectionClosedEventListener> closedListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> leaderContactListeners = new CopyOnWriteArrayList<>();
    private final List<LongConsumer> leaderMessageListeners = new CopyOnWriteArrayList<>();
    private final Set<Channel> connections = ConcurrentHashMap.newKeySet();
    private final Set<String> appendingPairs = ConcurrentHashMap.newKeySet();
    private final RefusedConnections refused;
    private final PartialFrames partialFrames = new PartialFrames();
    private final GuardedVoteProcessor votes;
    private volatile Optional<PeerAccess> access = Optional.empty();
    private volatile Optional<ToolServer> tools = Optional.empty();
    private volatile EventLoop handshakeLoop;
    private final List<Channel> listening = new CopyOnWriteArrayList<>();

    /** The latest term in which a leader has sent entries; confined to the event loop. */
    private long latestLeaderTerm;

    private record LeaderCommit(long term, long index) {}

    /** From the first AppendEntries request since the start. */
    private volatile @Nullable LeaderCommit firstCommit;

    /**
     * Creates a server that does not listen yet.
     *
     * @param address the address to bind; port 0 takes a free one
     * @param snapshots runs the installation of snapshots from a leader, which blocks its thread until the snapshot is
     *     complete; the work that it waits for runs on the transport's workers
     */
    public RaftRpcServer(InetSocketAddress address, RpcTransport transport, Executor snapshots) {
        this.address = address;
        this.transport = transport;
        this.handshakeLoop = transport.eventLoop();
        this.refused = new RefusedConnections(transport.eventLoop(), transport.counters());
        ProtobufMsgFactory.load();
        AppendEntriesRequestProcessor appendProcessor = new AppendEntriesRequestProcessor(
                transport.workers());
        registerConnectionClosedEventListener(appendProcessor);
        registerProcessor(appendProcessor);
        registerProcessor(new GetFileRequestProcessor(transport.workers()));
        registerProcessor(new InstallSnapshotRequestProcessor(snapshots));
        votes = new GuardedVoteProcessor(transport.workers());
        registerProcessor(votes);
        registerProcessor(new PingRequestProcessor(transport.workers()));
        registerProcessor(new TimeoutNowRequestProcessor(transport.workers()));
        registerProcessor(new ReadIndexRequestProcessor(transport.workers()));
    }

    /** Creates a server that gets its addresses by {@link #bind}. */
    public RaftRpcServer(RpcTransport transport, Executor snapshots) {
        this(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), transport, snapshots);
    }

    /**
     * Binds the port. Returns false, and logs the reason, when the address cannot be bound. Blocks, so it must not run
     * on the event loop.
     */
    @Override
    public boolean init(@Nullable Void unused) {
        try {
            bind(address);
            return true;
        } catch (IOException e) {
            LOG.error("Failed to bind the controller listener {}: {}", address, e.getMessage());
            return false;
        }
    }

    /** Listens on an address, in addition to those that are bound already. Blocks, like {@link #init}. */
    public void bind(InetSocketAddress local) throws IOException {
        if (local.isUnresolved())
            throw new UnknownHostException("the name " + local.getHostString() + " does not resolve");
        ChannelFuture bound = new ServerBootstrap().group(handshakeLoop)
                .channel(transport.serverChannel())
                .option(ChannelOption.SO_REUSEADDR, true).childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, RpcTransport.WATER_MARK)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accept(channel);
                    }
                }).bind(local).awaitUninterruptibly();
        if (!bound.isSuccess())
            throw new IOException(bound.cause().getMessage(), bound.cause());
        listening.add(bound.channel());
    }

    private void accept(Channel channel) {
        if (connections.size() >= RpcTransport.MAX_CONNECTIONS) {
            refused.add(Refusal.TOO_MANY_CONNECTIONS, channel.remoteAddress(),
                    "there are " + RpcTransport.MAX_CONNECTIONS);
            channel.close();
            return;
        }
        connections.add(channel);
        channel.closeFuture().addListener(_ -> connections.remove(channel));
        ListenerTls tls = transport.tls();
        if (tls != null)
            channel.pipeline().addLast(transport.transition().serverHandler(tls, channel));
        channel.pipeline().addLast(
                new ProtocolSwitch(transport.eventLoop(), () -> tools, () -> connections.remove(channel)));
        RpcFrameDecoder frames = new RpcFrameDecoder(partialFrames);
        transport.addFlushing(channel.pipeline());
        channel.pipeline().addLast(frames, new RpcServerHandler(this, transport, channel, frames));
    }

    /** Counts and logs the connections that are closed because of what their peers have sent. */
    RefusedConnections refused() {
        return refused;
    }

    /** The processor for a request, or null. */
    @Nullable
    RpcProcessor<Message> processor(Message request) {
        return processors.get(request.getClass().getName());
    }

    /** Whether each connection must begin with a hello: so it is where a processor for hellos is registered. */
    boolean requiresHello() {
        return processors.containsKey(HelloRequest.class.getName());
    }

    List<ConnectionClosedEventListener> closedListeners() {
        return closedListeners;
    }

    /**
     * Whether a node may send entries to another. This is limited because JRaft starts a thread for each pair and does
     * not validate the names.
     */
    boolean mayAppend(String from, String to) {
        String pair = from + " " + to;
        return appendingPairs.contains(pair)
                || (appendingPairs.size() < MAX_APPENDING_PAIRS && appendingPairs.add(pair));
    }

    /** The number of open connections. */
    public int connectionCount() {
        return connections.size();
    }

    @Override
    public void registerConnectionClosedEventListener(ConnectionClosedEventListener listener) {
        closedListeners.add(listener);
    }

    /**
     * Registers a listener that is called when a connection from another controller has closed.
     *
     * @param listener receives the controller's node id, on a worker
     */
    public void registerControllerDisconnectedListener(IntConsumer listener) {
        closedListeners.add((_, connection) -> {
            if (connection instanceof RpcConnection closed
                    && closed.controllerId() != RpcConnection.NO_CONTROLLER)
                listener.accept(closed.controllerId());
        });
    }

    /**
     * Registers a listener that is called for each AppendEntries request and each heartbeat of the current leader; on
     * the event loop.
     */
    public void registerLeaderContactListener(Runnable listener) {
        leaderContactListeners.add(listener);
    }

    /** Registers a listener for the term of each message of any leader, also a deposed one; on the event loop. */
    public void registerLeaderMessageListener(LongConsumer listener) {
        leaderMessageListeners.add(listener);
    }

    /** Called for each AppendEntries request, with or without entries. On the event loop. */
    void onAppendEntries(long term, long committedIndex) {
        leaderMessageListeners.forEach(each -> each.accept(term));
        if (firstCommit == null)
            firstCommit = new LeaderCommit(term, committedIndex);
        latestLeaderTerm = Math.max(latestLeaderTerm, term);
        leaderContactListeners.forEach(Runnable::run);
    }

    /**
     * Called for each heartbeat between JRaft's own. It counts only in the latest term in which a leader has sent
     * entries. On the event loop.
     */
    void onHeartbeat(long term) {
        leaderMessageListeners.forEach(each -> each.accept(term));
        if (term == latestLeaderTerm)
            leaderContactListeners.forEach(Runnable::run);
    }

    /**
     * Has another loop accept connections and keep them until their first frame, so that TLS handshakes do not delay the
     * quorum. Called before the port is bound.
     */
    public void setHandshakeLoop(EventLoop loop) {
        handshakeLoop = loop;
    }

    /** Sets who may connect; before {@link #init}. Without it everybody may who can log in. */
    public void setAccess(Optional<PeerAccess> newAccess) {
        access = newAccess;
    }

    Optional<PeerAccess> access() {
        return access;
    }

    /** Whether an image has all that was committed when a leader first reached this port; false until one has. */
    public boolean hasCaughtUp(ClusterImage image) {
        LeaderCommit first = firstCommit;
        return first != null && image.epoch() >= first.term() && image.endOffset() > first.index();
    }

    /** Returns the TLS of the port; null for plaintext. */
    public @Nullable ListenerTls tls() {
        return transport.tls();
    }

    /** Passes the connections of Kafka's tools to a server from now on. Until then they are closed. */
    public void serveTools(ToolServer server) {
        tools = Optional.of(server);
    }

    /** Sets the guard that may refuse requests for this node's vote. */
    public void setVoteGuard(VoteGuard guard) {
        votes.setGuard(guard);
    }

    /** Its request type must be among the transport's message types. */
    @Override
    @SuppressWarnings("unchecked")
    public void registerProcessor(RpcProcessor<?> processor) {
        processors.put(processor.interest(), (RpcProcessor<Message>) processor);
    }

    @Override
    public int boundPort() {
        return !listening.isEmpty() && listening.getFirst().localAddress() instanceof InetSocketAddress bound
                ? bound.getPort()
                : address.getPort();
    }

    @Override
    public boolean isStarted() {
        return listening.stream().anyMatch(Channel::isActive);
    }

    @Override
    public void shutdown() {
        listening.forEach(channel -> channel.close().awaitUninterruptibly());
        connections.forEach(Channel::close);
    }
}
