package io.tidemark.broker.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.AdaptiveByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.tidemark.broker.access.Authorization;
import io.tidemark.broker.net.ClientListener;
import io.tidemark.broker.net.ReservedAddress;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.BoundedPool;
import io.tidemark.common.port.Shard;
import io.tidemark.common.port.ShardGroup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's HTTP listener. Opened and closed by the thread that runs the node. */
@SuppressWarnings("FutureReturnValueIgnored") // Closing a channel does not fail.
public final class HttpListener {
    private static final int LOGIN_THREADS = 2;
    private static final int MAX_WAITING_LOGINS = 1_024;
    /** How long requests in progress may take at a shutdown. */
    private static final int DRAIN_MS = 2_000;
    private static final Logger LOG = LoggerFactory.getLogger(HttpListener.class);

    private final HttpEndpoint endpoint;
    private final InetAddress address;
    private final ReservedAddress reserved;
    private final HttpEnvironment node;
    private final HttpLimits limits;
    private final HttpUsage usage;
    private final ShardGroup loops;
    private final BoundedPool logins;
    private final ChannelGroup connections;
    private @Nullable Channel listening;

    /**
     * Reserves the address. Connections are refused until {@link #serve}.
     *
     * @throws IOException if it cannot be bound, with a sentence for the operator
     */
    public HttpListener(HttpEndpoint configured, HttpEnvironment node, HttpLimits limits) throws IOException {
        try {
            address = InetAddress.getAllByName(configured.host())[0];
            reserved = ReservedAddress.of(new InetSocketAddress(address, configured.port()));
        } catch (IOException | UnsupportedAddressTypeException e) {
            throw cannotBind(configured, e);
        }
        endpoint = configured.withPort(reserved.port());
        this.node = node;
        this.limits = limits;
        usage = new HttpUsage(limits, node.quota());
        loops = ShardGroup.start(HttpEndpoint.NAME, 1, node.faults());
        logins = new BoundedPool("http-login", LOGIN_THREADS, MAX_WAITING_LOGINS, node.faults());
        connections = new DefaultChannelGroup(loops.shard(0).eventLoop());
    }

    private static IOException cannotBind(HttpEndpoint endpoint, Throwable cause) {
        return new IOException(
                "Failed to bind http.listener %s: %s; correct or remove http.listener, or stop the process that uses the port."
                        .formatted(endpoint, Objects.requireNonNullElse(cause.getMessage(), cause)),
                cause);
    }

    /**
     * Starts to accept connections.
     *
     * @param pages returns the application for browsers, given the other one as it must be called
     * @throws IOException if that fails, with a sentence for the operator
     */
    public void serve(HttpApplication application,
            Function<HttpApplication, Optional<BrowserApplication>> pages,
            Authorization authorization) throws IOException {
        Shard loop = loops.shard(0);
        HttpApplication guarded = authorization.plugin().<HttpApplication>map(
                plugin -> new PluginAuthorizedApplication(application, plugin, loop,
                        endpoint.securedAs().name()))
                .orElse(application);
        ServerBootstrap bootstrap = bootstrap(
                new HttpConnection.Shared(loop, guarded, pages.apply(guarded), authorization,
                        new HttpSecurity(node, endpoint, loop, logins),
                        new BrowserGuard(node.config(), endpoint, address.isLoopbackAddress()), usage,
                        limits.timeoutMs()));
        reserved.close();
        ChannelFuture bound = bootstrap.bind(address, endpoint.port()).awaitUninterruptibly();
        if (!bound.isSuccess())
            throw cannotBind(endpoint, bound.cause());
        listening = bound.channel();
        LOG.info("Serving HTTP on {}; clients authenticate as on the listener {} ({})", endpoint,
                endpoint.securedAs().name(), endpoint.securedAs().protocol());
        if (!endpoint.hasTls() && !endpoint.isOpen() && !address.isLoopbackAddress())
            LOG.warn("Passwords and tokens reach {} unencrypted: begin http.listener with https://",
                    endpoint);
    }

    private ServerBootstrap bootstrap(HttpConnection.Shared shared) {
        return new ServerBootstrap().group(loops.eventLoops()).channel(ClientListener.serverChannel())
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                // The shards' arenas have locks, which they should share with no other thread.
                .childOption(ChannelOption.ALLOCATOR, new AdaptiveByteBufAllocator())
                .childOption(ChannelOption.RECVBUF_ALLOCATOR,
                        new FixedRecvByteBufAllocator(HttpLimits.CHUNK_BYTES))
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        accept(channel, shared);
                    }
                });
    }

    private void accept(SocketChannel channel, HttpConnection.Shared shared) {
        InetAddress client = channel.remoteAddress().getAddress();
        if (!usage.tryOpen(client)) {
            node.logRefusal("too many connections", client, "there are too many connections: it takes "
                    + limits.maxConnections()
                    + ", within max.connections, max.connections.per.ip and the memory");
            channel.close();
            return;
        }
        connections.add(channel);
        shared.security().encrypt(channel, client);
        PausableRequestDecoder decoder = new PausableRequestDecoder(channel);
        channel.pipeline().addLast(decoder, new HttpResponseEncoder(),
                new HttpConnection(shared, channel, client, decoder));
    }

    /** Returns the endpoint, with the actual port if the configured one is 0. */
    public HttpEndpoint endpoint() {
        return endpoint;
    }

    /** Returns the listener's metrics. Safe on any thread. */
    public MetricSource metrics() {
        return usage;
    }

    /** Stops to accept connections, lets the requests in progress finish, and ends the threads. */
    public void close() throws InterruptedException {
        if (loops.eventLoops().isShuttingDown())
            return;
        reserved.close();
        if (listening != null)
            listening.close().await(DRAIN_MS);
        loops.shard(0).execute(
                () -> connections.forEach(each -> each.pipeline().get(HttpConnection.class).drain()));
        connections.newCloseFuture().await(DRAIN_MS);
        connections.close().await(DRAIN_MS);
        logins.close(DRAIN_MS);
        loops.close(DRAIN_MS);
    }
}
