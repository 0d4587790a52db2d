package io.tidemark.broker.net;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.broker.net.admission.AcceptedChannels;
import io.tidemark.broker.net.admission.ConnectionQuota;
import io.tidemark.broker.net.admission.ConnectionReserve;
import io.tidemark.broker.net.admission.RefusedChannels;
import io.tidemark.broker.net.affinity.ConnectionHosts;
import io.tidemark.broker.net.affinity.ConnectionShard;
import io.tidemark.broker.net.affinity.MovePolicy;
import io.tidemark.broker.net.affinity.ShardAffinity;
import io.tidemark.broker.net.frame.FrameBufferAllocator;
import io.tidemark.broker.net.frame.FrameReceiver;
import io.tidemark.broker.net.frame.SocketBuffers;
import io.tidemark.common.config.Listener;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.wire.WireLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One client listener: accepts connections within the limits, and assigns them to the shards in turn. Not to be
 * called on a shard, since opening and closing block; otherwise thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed close closes the channel, which is handled.
public final class ClientListener implements AutoCloseable {
    /** How often a connection on the standby checks whether it can go to a shard. */
    private static final int STANDBY_CHECK_MS = 250;

    private final Listener listener;
    private final ConnectionHosts hosts;
    private final ConnectionQuota quota;
    private final @Nullable ConnectionReserve reserve;
    private final MovePolicy moves = new MovePolicy(EventLoopShard::utilization);
    private final RefusedChannels refused = new RefusedChannels();
    private final ServerBootstrap bootstrap = new ServerBootstrap();
    private final AcceptedChannels accepted;
    private final Set<Channel> connections = ConcurrentHashMap.newKeySet();

    private volatile @Nullable Channel listening;
    private volatile @Nullable ReservedAddress reserved;
    private volatile @Nullable ListenerContext context;
    private volatile int port;

    /** Creates a listener that accepts no connection beyond its quota. */
    ClientListener(Listener listener, ConnectionHosts hosts, ConnectionQuota quota) {
        this(listener, hosts, quota, null);
    }

    /** @param quota shared by the node's listeners */
    ClientListener(Listener listener, ConnectionHosts hosts, ConnectionQuota quota,
            @Nullable ConnectionReserve reserve) {
        this.listener = listener;
        this.hosts = hosts;
        this.quota = quota;
        this.reserve = reserve;
        accepted = new AcceptedChannels(listener.name(), hosts, bootstrap.config());
        port = listener.port();
    }

    /**
     * Reserves the address. Connections are refused until {@link #accept}.
     *
     * @param backlog how many connections may wait to be accepted
     * @throws IOException if the address cannot be bound, with a sentence for the operator
     */
    void bind(ShardGroup acceptors, int backlog, SocketBuffers buffers) throws IOException {
        InetSocketAddress address = address();
        if (address.isUnresolved())
            throw cannotBeOpened(new UnknownHostException("unknown host " + listener.host()));
        try {
            ReservedAddress taken = ReservedAddress.of(address);
            reserved = taken;
            port = taken.port();
        } catch (IOException e) {
            throw cannotBeOpened(e);
        }
        ChannelFuture registered = buffers.applyTo(bootstrap)
                .group(acceptors.eventLoops(), hosts.shards().eventLoops())
                .handler(accepted)
                .channel(serverChannel())
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, backlog)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        init(channel, Objects.requireNonNull(context));
                    }
                })
                .register().awaitUninterruptibly();
        if (!registered.isSuccess())
            throw cannotBeOpened(registered.cause());
        listening = registered.channel();
    }

    private InetSocketAddress address() {
        return listener.isWildcard() ? new InetSocketAddress(port)
                : new InetSocketAddress(listener.host(), port);
    }

    /**
     * Starts to listen and to accept connections.
     *
     * @throws IOException if that fails, with a sentence for the operator
     */
    void accept(ListenerContext forConnections) throws IOException {
        context = forConnections;
        Objects.requireNonNull(reserved, "not bound").close();
        ChannelFuture bound = Objects.requireNonNull(listening).bind(address()).awaitUninterruptibly();
        if (!bound.isSuccess())
            throw cannotBeOpened(bound.cause());
    }

    private IOException cannotBeOpened(@Nullable Throwable cause) {
        return new IOException(
                "Failed to bind listener %s: %s; correct listeners, or stop the process that uses the port."
                        .formatted(listener, reason(cause)),
                cause);
    }

    private static String reason(@Nullable Throwable cause) {
        return cause == null || cause.getMessage() == null ? String.valueOf(cause) : cause.getMessage();
    }

    /** Returns the type of channel that listens on the loops of a {@link ShardGroup}. */
    public static Class<? extends ServerChannel> serverChannel() {
        return Epoll.isAvailable() ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    /**
     * Serves a connection that another port has accepted, and repeats for its new handlers the events that they have
     * missed. On the connection's shard.
     */
    void takeOver(SocketChannel channel, ListenerContext setup) {
        boolean isEncrypted = channel.pipeline().get(SslHandler.class) != null;
        // A port that is changing to TLS accepts plaintext, but only for the sake of nodes.
        if (isEncrypted != setup.security().isEncrypted()) {
            channel.close();
            return;
        }
        ChannelHandlerContext previous = channel.pipeline().lastContext();
        init(channel, setup);
        previous.fireChannelActive();
        if (isEncrypted)
            previous.fireUserEventTriggered(SslHandshakeCompletionEvent.SUCCESS);
    }

    private void init(SocketChannel channel, ListenerContext setupNow) {
        InetAddress from = channel.remoteAddress() == null ? InetAddress.getLoopbackAddress()
                : channel.remoteAddress().getAddress();
        pauseIfTooMany();
        long refusalMs = quota.refusalMs(listener.name(), from);
        if (refusalMs > 0) {
            setupNow.counters().closed(CloseReason.TOO_MANY_CONNECTIONS);
            refused.closeAfter(refusalMs, channel);
            return;
        }
        if (quota.tryOpen(listener.name(), from)) {
            count(channel, setupNow.counters(), () -> quota.closed(listener.name(), from));
            addConnection(channel, setupNow);
        } else if (reserve != null && quota.tryOpenInReserve(listener.name(), from)) {
            Probation probation = new Probation(reserve, setupNow.listener());
            count(channel, setupNow.counters(), () -> quota.closedInReserve(from));
            probation.start(addConnection(channel, setupNow.withListener(probation)));
        } else {
            setupNow.counters().closed(CloseReason.TOO_MANY_CONNECTIONS);
            channel.close();
        }
    }

    private ClientConnection addConnection(SocketChannel channel, ListenerContext setupNow) {
        EventLoopShard host = hosts.of(channel.eventLoop());
        EventLoopShard home = hosts.isShard(host) ? host : hosts.nextShard();
        ShardAffinity affinity = new ShardAffinity(home, moves, setupNow.clock());
        FrameReceiver receiver = new FrameReceiver(channel.alloc(),
                WireLimits.REQUESTS.withMaxFrameBytes(setupNow.limits().maxFrameBytes()));
        if (channel instanceof EpollSocketChannel)
            channel.config().setOption(EpollChannelOption.TCP_NOTSENT_LOWAT,
                    NetLimits.UNSENT_IN_KERNEL_BYTES);
        channel.config().setMessageSizeEstimator(ResponseSizeEstimator.INSTANCE);
        ClientConnection connection = new ClientConnection(channel, host, affinity, setupNow, receiver);
        if (setupNow.security().isEncrypted())
            setupNow.security().encrypt(channel, connection, setupNow.counters());
        else
            channel.config().setRecvByteBufAllocator(new FrameBufferAllocator(receiver));
        channel.pipeline().addLast(connection);
        if (hosts.hasLoginLoops(listener.name()))
            connection.moves().moveWhenAuthenticated(() -> hosts.standbyIfStuck().orElse(home),
                    () -> moveToShardLater(connection, affinity, home));
        else
            moveToShardLater(connection, affinity, home);
        return connection;
    }

    private void moveToShardLater(ClientConnection connection, ShardAffinity affinity, EventLoopShard home) {
        if (connection.isClosed() || hosts.isShard(connection.shard().host()))
            return;
        affinity.stayUntilMoved();
        connection.shard().schedule(STANDBY_CHECK_MS, () -> {
            if (!hosts.isAnyShardStuck())
                connection.moves().tryMoveTo(home);
            connection.shard().execute(() -> moveToShardLater(connection, affinity, home));
        });
    }

    private void count(SocketChannel channel, NetCounters counters, Runnable whenClosed) {
        counters.opened();
        connections.add(channel);
        channel.closeFuture().addListener(_ -> {
            connections.remove(channel);
            whenClosed.run();
            counters.gone();
        });
    }

    /**
     * Pauses accepting if connections arrive faster than the configured rate; new ones wait in the kernel's backlog.
     */
    private void pauseIfTooMany() {
        long pauseNanos = quota.pauseNanos(listener.name());
        Channel bound = listening;
        if (pauseNanos != 0 && bound != null)
            accepted.pause(bound, pauseNanos);
    }

    /** Returns the listener, with the actual port if the configured one is 0. */
    public Listener listener() {
        return new Listener(listener.name(), listener.protocol(), listener.host(), port);
    }

    /** Returns the number of open connections. */
    public int connectionCount() {
        return connections.size();
    }

    /** Returns the number of accepted connections that wait for a thread. */
    public int queuedCount() {
        return accepted.untakenCount();
    }

    /** Gives the standby the connections that a stuck shard has not taken. */
    void divert() {
        accepted.offerAgain();
    }

    Stream<OpenConnection> openConnections() {
        return connections.stream()
                .flatMap(each -> Stream.ofNullable(each.pipeline().get(ClientConnection.class)));
    }

    void evict(ClientEviction eviction) {
        connections.forEach(each -> eviction.apply(each, hosts::isShard));
    }

    /** Stops to accept connections, and releases the address; existing connections stay open. */
    public void stopAccepting() {
        ReservedAddress address = reserved;
        if (address != null)
            address.close();
        Channel bound = listening;
        if (bound != null)
            bound.close().awaitUninterruptibly();
    }

    /** Stops to accept connections, and closes all existing ones. */
    @Override
    public void close() {
        stopAccepting();
        accepted.closeUntaken();
        closeConnections();
    }

    void closeConnections() {
        connections.forEach(ConnectionShard::close);
    }
}
