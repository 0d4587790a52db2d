package io.tidemark.common.peer;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.epoll.EpollSocketChannel;
import io.tidemark.common.port.Clock;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToLongFunction;

/**
 * Measures the round-trip times to other nodes, and fits the timeouts of TCP connections to them. Those timeouts are
 * short, so that a node is back soon after its network is, but a full queue on a narrow link can exceed them. Only
 * responses extend them: a peer that is dead or cut off is retried as often as on a fast path. The same measurements
 * show {@link Congestion} to the failure detectors. Safe on any thread.
 */
public final class RoundTripTimes {
    /** The longest timeout for connecting, which is the first one of Kafka. */
    static final int MAX_CONNECT_TIMEOUT_MS = 10_000;

    /** Connecting may take this many round trips. */
    private static final int HEADROOM = 2;

    static final int SAMPLE_INTERVAL_MS = 500;

    /** One more address replaces any other. */
    static final int MAX_ADDRESSES = 4_096;

    /**
     * Keeps the latest sample instead of the longest: the first packet after an outage may have waited for ARP, which
     * must not delay the detection of the next outage.
     */
    record PeerPath(AtomicInteger roundTripMs, AtomicInteger shortestMs, AtomicBoolean isProbing) {
        PeerPath() {
            this(new AtomicInteger(), new AtomicInteger(Integer.MAX_VALUE), new AtomicBoolean());
        }

        /** Records a sample, and returns by how much it exceeds the shortest one. */
        int record(int sampleMs) {
            roundTripMs.set(sampleMs);
            return sampleMs - shortestMs.accumulateAndGet(sampleMs, Math::min);
        }
    }

    private final Clock clock;
    private final ToLongFunction<Channel> estimateMs;
    private final Map<InetAddress, PeerPath> paths = new ConcurrentHashMap<>();
    private final Congestion congestion;

    RoundTripTimes(Clock clock, ToLongFunction<Channel> estimateMs) {
        this.clock = clock;
        this.estimateMs = estimateMs;
        congestion = new Congestion(clock);
    }

    /**
     * Connects to a node, with {@link DeadPeerDetection}.
     *
     * @param bootstrap has its handler, and is used for this connection only
     * @param address is resolved
     * @param timeoutMs the timeout on a fast path
     */
    public ChannelFuture connect(Bootstrap bootstrap, InetSocketAddress address, int timeoutMs) {
        PeerPath path = path(address.getAddress());
        return bootstrap
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS,
                        Math.max(timeoutMs + congestionMs(), HEADROOM * path.roundTripMs().get()))
                .connect(address).addListener((ChannelFuture attempt) -> {
                    if (attempt.isSuccess())
                        attempt.channel().pipeline().addFirst(new Sampling(path, true));
                    else if (attempt.cause() instanceof ConnectTimeoutException)
                        probe(bootstrap, address, path);
                });
    }

    /** Measures a connection that another node has opened, since a controller opens none to the brokers. */
    public void measureAccepted(Channel channel) {
        if (channel.remoteAddress() instanceof InetSocketAddress peer)
            channel.pipeline().addFirst(new Sampling(path(peer.getAddress()), false));
    }

    /**
     * Returns how much longer than usual any node may be silent; 0 unless a path has recently been congested. One value
     * serves all peers, since the queue may be at this node's own link.
     */
    public int congestionMs() {
        return congestion.allowanceMs();
    }

    /** Returns the latest round-trip time to an address, or 0. */
    public int recentMs(InetAddress address) {
        PeerPath path = paths.get(address);
        return path == null ? 0 : path.roundTripMs().get();
    }

    PeerPath path(InetAddress address) {
        if (paths.size() >= MAX_ADDRESSES && !paths.containsKey(address))
            paths.keySet().stream().findAny().ifPresent(paths::remove);
        return paths.computeIfAbsent(address, _ -> new PeerPath());
    }

    /** Measures a path with a connection that has the longest timeout, and for which no caller waits. */
    private void probe(Bootstrap bootstrap, InetSocketAddress address, PeerPath path) {
        if (bootstrap.config().group().isShuttingDown() || !path.isProbing().compareAndSet(false, true))
            return;
        bootstrap.clone().option(ChannelOption.CONNECT_TIMEOUT_MILLIS, MAX_CONNECT_TIMEOUT_MS)
                .handler(new ChannelInboundHandlerAdapter()).connect(address)
                .addListener((ChannelFuture probe) -> {
                    path.isProbing().set(false);
                    if (probe.isSuccess()) {
                        path.roundTripMs().set(measureMs(probe.channel()));
                        ChannelFuture _ = probe.channel().close();
                    }
                });
    }

    private int measureMs(Channel channel) {
        return Math.clamp(estimateMs.applyAsLong(channel), 0, MAX_CONNECT_TIMEOUT_MS / HEADROOM);
    }

    /** Unlike the duration of a call, the estimate of Linux includes neither retransmissions nor the pauses of a process. */
    static long kernelEstimateMs(Channel channel) {
        return channel instanceof EpollSocketChannel socket && socket.isOpen()
                ? TimeUnit.MICROSECONDS.toMillis(socket.tcpInfo().rtt()) : 0;
    }

    /** Samples a connection when it has received data, so that an idle one needs no timer. On its event loop. */
    private final class Sampling extends ChannelInboundHandlerAdapter {
        private final PeerPath path;
        private final boolean detectsDeadPeer;
        private long nextSampleMs;
        private int lastRoundTripMs = Integer.MAX_VALUE;
        private int appliedTimeoutMs;

        Sampling(PeerPath path, boolean detectsDeadPeer) {
            this.path = path;
            this.detectsDeadPeer = detectsDeadPeer;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            sample(context.channel());
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            if (clock.monotonicMs() >= nextSampleMs)
                sample(context.channel());
            context.fireChannelReadComplete();
        }

        private void sample(Channel channel) {
            if (!channel.isOpen())
                return;
            nextSampleMs = clock.monotonicMs() + SAMPLE_INTERVAL_MS;
            int roundTripMs = measureMs(channel);
            int queuedMs = path.record(roundTripMs);
            // The estimate is an average, which stays high for a while after a handshake has waited for ARP.
            if (roundTripMs > lastRoundTripMs)
                congestion.observe(queuedMs);
            lastRoundTripMs = roundTripMs;
            int timeoutMs = DeadPeerDetection.timeoutMs(roundTripMs, congestionMs());
            if (detectsDeadPeer && timeoutMs != appliedTimeoutMs) {
                appliedTimeoutMs = timeoutMs;
                DeadPeerDetection.enable(channel, timeoutMs);
            }
        }
    }
}
