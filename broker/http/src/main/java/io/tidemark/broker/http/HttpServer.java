package io.tidemark.broker.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.AdaptiveByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.tidemark.broker.net.ClientListener;
import io.tidemark.broker.net.OpenConnection;
import io.tidemark.broker.net.ReservedAddress;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.DirectMemory;
import io.tidemark.common.system.ShardGroup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves HTTP on one port. Its own event loop owns the connections. Opened and closed by the thread that runs the node;
 * the metrics are safe on any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Closing a channel does not fail.
final class HttpServer implements MetricSource {
    private static final int CLOSE_MS = 2_000;

    private final ReservedAddress reserved;
    private final InetSocketAddress address;
    private final HttpLimits limits;
    private final @Nullable HttpEnvironment node;
    private final Clock clock;
    private final MemoryBudget bodies;
    private final UnprovenBodies unproven;
    private final ReadReplies reads;
    private final ShardGroup loops;
    private final ChannelGroup connections;
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicLong refusedConnections = new AtomicLong();
    private final AtomicLong refusedReads = new AtomicLong();
    private final Map<Integer, Long> repliesByStatus = new ConcurrentSkipListMap<>(
            Map.of(HttpResponseStatus.OK.code(), 0L));
    private @Nullable Channel listening;
    /** The open connections that have asked for records. Owned by the event loop. */
    private int recordConnections;
    /** Those of them that have read records. Owned by the event loop. */
    private int readConnections;

    /**
     * Reserves the address. Connections are refused until {@link #serve}.
     *
     * @param node null if clients of other ports must not keep a connection out, as for health checks
     */
    HttpServer(String name, InetSocketAddress wanted, HttpLimits limits, @Nullable HttpEnvironment node,
            Clock clock, FaultHandler faults) throws IOException {
        reserved = ReservedAddress.of(wanted);
        address = new InetSocketAddress(wanted.getAddress(), reserved.port());
        this.limits = limits;
        this.node = node;
        this.clock = clock;
        bodies = new MemoryBudget(limits.maxBufferedBytes());
        unproven = new UnprovenBodies(limits);
        reads = new ReadReplies(bodies, clock);
        loops = ShardGroup.start(name, 1, faults);
        connections = new DefaultChannelGroup(loops.shard(0).eventLoop());
    }

    /** Returns the address, with the port that the system has chosen if 0 was requested. */
    InetSocketAddress address() {
        return address;
    }

    Shard loop() {
        return loops.shard(0);
    }

    HttpLimits limits() {
        return limits;
    }

    UnprovenBodies unproven() {
        return unproven;
    }

    /** Returns the value of the header Date. */
    String date() {
        return DateFormatter.format(Date.from(Instant.ofEpochMilli(clock.wallMs())));
    }

    /** Starts to accept connections. */
    void serve(HttpConnection.Service service) throws IOException {
        ServerBootstrap bootstrap = new ServerBootstrap().group(loops.eventLoops())
                .channel(ClientListener.serverChannel()).option(ChannelOption.SO_REUSEADDR, true)
                // Netty would accept one in a turn, so a writer behind a burst of readers would wait while they are served.
                .option(ChannelOption.RECVBUF_ALLOCATOR,
                        new ServerChannelRecvByteBufAllocator().respectMaybeMoreData(false)
                                .maxMessagesPerRead(limits.maxConnections()))
                .childOption(ChannelOption.TCP_NODELAY, true)
                // The shards' arenas have locks, which they should share with no other thread.
                .childOption(ChannelOption.ALLOCATOR, new AdaptiveByteBufAllocator())
                .childOption(ChannelOption.RECVBUF_ALLOCATOR,
                        new FixedRecvByteBufAllocator(HttpLimits.CHUNK_BYTES))
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        accept(channel, service);
                    }
                });
        reserved.close();
        ChannelFuture bound = bootstrap.bind(address).awaitUninterruptibly();
        if (!bound.isSuccess())
            throw new IOException(bound.cause().getMessage(), bound.cause());
        listening = bound.channel();
    }

    private void accept(SocketChannel channel, HttpConnection.Service service) {
        InetAddress client = channel.remoteAddress().getAddress();
        if (open.get() >= limits.maxConnections() || !hasRoomFor(HttpLimits.CHUNK_BYTES)
                || (node != null && !node.quota().tryOpen(HttpEndpoint.NAME, client))) {
            refusedConnections.incrementAndGet();
            if (node != null)
                node.logRefusal("too many connections", client, "there are too many connections: it takes "
                        + limits.maxConnections()
                        + ", within max.connections, max.connections.per.ip and the memory");
            channel.close();
            return;
        }
        open.incrementAndGet();
        connections.add(channel);
        // Other transports than epoll ignore it.
        channel.config().setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, HttpLimits.MAX_UNSENT_BYTES);
        service.onAccepted(channel, client);
        PausableRequestDecoder decoder = new PausableRequestDecoder(channel, this::hasRoomFor);
        channel.pipeline().addLast(decoder, new HttpResponseEncoder(),
                new HttpConnection(this, service, new BodyBuffer(bodies, reads), channel, client, decoder));
    }

    private boolean hasRoomFor(int directBytes) {
        return (node == null && directBytes <= HttpLimits.CHUNK_BYTES)
                || DirectMemory.hasRoomFor(directBytes);
    }

    /** Counts a connection among those for records, until it has closed. */
    void useForRecords() throws HttpRefusal {
        if (recordConnections >= limits.maxRecordConnections())
            throw HttpRefusal.tooManyConnections(limits.maxRecordConnections(), "records");
        recordConnections++;
    }

    /** Counts a connection among those for reads, until it has closed. */
    void useForReads() throws HttpRefusal {
        if (readConnections >= limits.maxReadConnections()) {
            refusedReads.incrementAndGet();
            throw HttpRefusal.tooManyConnections(limits.maxReadConnections(), "reads");
        }
        readConnections++;
    }

    void closed(InetAddress client, boolean wasForRecords, boolean wasForReads) {
        if (wasForReads)
            readConnections--;
        if (wasForRecords)
            recordConnections--;
        if (node != null)
            node.quota().closed(HttpEndpoint.NAME, client);
        open.decrementAndGet();
    }

    /** Safe on any thread. */
    Stream<OpenConnection> openConnections() {
        return connections.stream().flatMap(each -> HttpUser.of(each).stream());
    }

    void replied(int status) {
        repliesByStatus.merge(status, 1L, Long::sum);
    }

    @Override
    public void addTo(MetricPage page) {
        page.gauge("tidemark_http_connections", "Open connections of the HTTP listener.").add(open.get());
        page.counter("tidemark_http_refused_connections_total",
                "HTTP connections that were closed at a limit.")
                .add(refusedConnections.get());
        page.counter("tidemark_http_refused_reads_total",
                "Reads over HTTP that were refused at the limit of their connections.")
                .add(refusedReads.get());
        page.counter("tidemark_http_aborted_reads_total",
                "Replies to reads over HTTP that were aborted to free their memory.").add(reads.aborted());
        page.gauge("tidemark_http_buffered_bytes", "The heap that bodies of HTTP requests and replies take.")
                .add(bodies.usedBytes());
        page.counter("tidemark_http_evicted_bodies_total",
                "Unfinished bodies of signed webhooks that were refused to make room.")
                .add(unproven.evictions());
        MetricFamily replies = page.counter("tidemark_http_responses_total",
                "HTTP responses, by their status.",
                "status");
        repliesByStatus.forEach((status, count) -> replies.add(count.longValue(), status.toString()));
    }

    /** Stops to accept connections, gives the requests in progress some time to finish, and ends the thread. */
    void close(int drainMs) throws InterruptedException {
        if (loops.eventLoops().isShuttingDown())
            return;
        reserved.close();
        if (listening != null)
            listening.close().await(CLOSE_MS);
        loop().execute(() -> connections.forEach(each -> each.pipeline().get(HttpConnection.class).drain()));
        connections.newCloseFuture().await(drainMs);
        connections.close().await(CLOSE_MS);
        loops.close(CLOSE_MS);
    }
}
