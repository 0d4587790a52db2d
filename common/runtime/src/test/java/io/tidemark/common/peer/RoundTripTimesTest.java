package io.tidemark.common.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.tidemark.common.port.Clock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Connects over the loopback interface, where the test decides how long a round trip seems to take. */
class RoundTripTimesTest {
    private static final int TIMEOUT_MS = 1_000;
    private static final long CALM_AGAIN_MS = 20L * Congestion.HALF_LIFE_MS;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private final ServerSocket peer = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final InetSocketAddress address = new InetSocketAddress(peer.getInetAddress(),
            peer.getLocalPort());
    private final List<Integer> timeouts = new CopyOnWriteArrayList<>();
    private final BlockingQueue<Runnable> probes = new LinkedBlockingQueue<>();
    private final Semaphore closedProbes = new Semaphore(0);
    private volatile long nowMs;
    private volatile long roundTripMs;
    private final RoundTripTimes times = new RoundTripTimes(new Clock() {
        @Override
        public long wallMs() {
            return nowMs;
        }

        @Override
        public long monotonicNanos() {
            return TimeUnit.MILLISECONDS.toNanos(nowMs);
        }
    }, _ -> roundTripMs);

    RoundTripTimesTest() throws IOException {}

    @BeforeAll
    static void requireLinux() {
        assumeTrue(Epoll.isAvailable(), "Only Linux has epoll.");
    }

    @AfterEach
    void close() throws Exception {
        loop.shutdownGracefully(0, 5, TimeUnit.SECONDS).sync();
        peer.close();
    }

    @Test
    void aPeerBeyondTheTimeoutIsReachedAfterAProbe() throws Exception {
        roundTripMs = 2_000;
        assertThat(connect().isSuccess()).isFalse();
        completeProbe();
        assertThat(connect().isSuccess()).isTrue();
        assertThat(timeouts).containsExactly(TIMEOUT_MS, 4_000);
    }

    @Test
    void aSilentPeerKeepsTheShortTimeoutAndHasOneProbeAtATime() throws Exception {
        roundTripMs = Long.MAX_VALUE;
        for (int i = 0; i < 2; i++) {
            assertThat(connect().isSuccess()).isFalse();
            assertThat(connect().isSuccess()).isFalse();
            completeProbe();
            assertThat(probes).isEmpty();
        }
        assertThat(timeouts).containsOnly(TIMEOUT_MS);
    }

    @Test
    void theTimeoutsOfAnOpenConnectionFollowItsRoundTripsUpToABound() throws Exception {
        Channel channel = connect().channel();
        assertDetection(channel, 1_500, 1);
        receive(channel, RoundTripTimes.SAMPLE_INTERVAL_MS, 2_000);
        assertDetection(channel, 12_000, 8);
        receive(channel, 2 * RoundTripTimes.SAMPLE_INTERVAL_MS, 60_000);
        assertDetection(channel, 30_000, 20);
        receive(channel, CALM_AGAIN_MS, 1);
        assertDetection(channel, 1_500, 1);
    }

    @Test
    void growingRoundTripsShowCongestionUpToABoundUntilTheyHaveBeenShortForAWhile() throws Exception {
        roundTripMs = 100;
        Channel channel = connect().channel();
        receive(channel, 500, 100 + Congestion.DELAYED_ACK_MS);
        assertThat(times.congestionMs()).as("distance and delayed acknowledgements").isZero();

        receive(channel, 1_000, 200 + Congestion.DELAYED_ACK_MS);
        assertThat(times.congestionMs()).isEqualTo(100 * Congestion.WAITS_PER_SILENCE);
        receive(channel, 1_500, 2_000);
        assertThat(times.congestionMs()).isEqualTo(Congestion.MAX_ALLOWANCE_MS);

        receive(channel, 1_500 + Congestion.HALF_LIFE_MS, 100);
        assertThat(times.congestionMs()).isEqualTo(Congestion.MAX_ALLOWANCE_MS / 2);
        receive(channel, CALM_AGAIN_MS, 100);
        assertThat(times.congestionMs()).isZero();
    }

    @Test
    void aSlowHandshakeAfterAnOutageIsNoCongestion() throws Exception {
        assertThat(connect().isSuccess()).isTrue();
        roundTripMs = 900;
        Channel afterOutage = connect().channel();
        receive(afterOutage, 500, 790);
        assertThat(times.congestionMs()).isZero();
    }

    @Test
    void congestionOnOneConnectionExtendsTheTimeoutsOfTheOthers() throws Exception {
        Channel busy = connect().channel();
        Channel quiet = connect().channel();
        receive(busy, 500, 2_000);
        receive(quiet, 500, 0);
        assertDetection(quiet, 9_000, 6);
        assertThat(connect().isSuccess()).isTrue();
        assertThat(timeouts).last().isEqualTo(TIMEOUT_MS + Congestion.MAX_ALLOWANCE_MS);
    }

    @Test
    void anAcceptedConnectionIsMeasuredButKeepsItsTimeouts() throws Exception {
        Channel channel = new Bootstrap().group(loop).channel(EpollSocketChannel.class)
                .handler(new ChannelInboundHandlerAdapter()).connect(address).sync().channel();
        loop.submit(() -> times.measureAccepted(channel)).get();
        receive(channel, 500, 2_000);
        assertThat(times.congestionMs()).isEqualTo(Congestion.MAX_ALLOWANCE_MS);
        assertThat(channel.config().getOption(EpollChannelOption.TCP_USER_TIMEOUT)).isZero();
    }

    @Test
    void theNumberOfAddressesIsBounded() {
        List<InetAddress> addresses = IntStream.rangeClosed(0, RoundTripTimes.MAX_ADDRESSES)
                .mapToObj(i -> InetAddress.ofLiteral("127.1." + i / 256 + "." + i % 256)).toList();
        addresses.forEach(each -> times.path(each).roundTripMs().set(100));
        assertThat(addresses).filteredOn(each -> times.recentMs(each) == 0).hasSize(1);
    }

    private static void assertDetection(Channel channel, int timeoutMs, int keepaliveIntervalS) {
        assertThat(channel.config().getOption(EpollChannelOption.TCP_USER_TIMEOUT)).isEqualTo(timeoutMs);
        assertThat(channel.config().getOption(EpollChannelOption.TCP_KEEPINTVL))
                .isEqualTo(keepaliveIntervalS);
    }

    private void receive(Channel channel, long atMs, long newRoundTripMs) throws Exception {
        nowMs = atMs;
        roundTripMs = newRoundTripMs;
        loop.submit(() -> channel.pipeline().fireChannelReadComplete()).get();
    }

    private void completeProbe() throws Exception {
        loop.execute(Objects.requireNonNull(probes.poll(10, TimeUnit.SECONDS), "no probe was started"));
        assertThat(closedProbes.tryAcquire(10, TimeUnit.SECONDS)).isTrue();
    }

    /** Returns the attempt after its listeners have run. */
    private ChannelFuture connect() throws Exception {
        ChannelFactory<Channel> sockets = () -> new EpollSocketChannel().pipeline().addLast(new SlowPath())
                .channel();
        Bootstrap bootstrap = new Bootstrap().group(loop).channelFactory(sockets)
                .handler(new ChannelInboundHandlerAdapter());
        ChannelFuture attempt = times.connect(bootstrap, address, TIMEOUT_MS).await();
        loop.submit(() -> {}).get();
        return attempt;
    }

    /** Fails each attempt whose timeout is shorter than a round trip, and holds probes back. */
    private final class SlowPath extends ChannelOutboundHandlerAdapter {
        @Override
        public void connect(ChannelHandlerContext context, SocketAddress remote, SocketAddress local,
                ChannelPromise promise) {
            int timeoutMs = context.channel().config().getConnectTimeoutMillis();
            Runnable attempt = () -> {
                ChannelFuture _ = timeoutMs < roundTripMs ? promise.setFailure(new ConnectTimeoutException())
                        : context.connect(remote, promise);
            };
            if (timeoutMs == RoundTripTimes.MAX_CONNECT_TIMEOUT_MS) {
                ChannelFuture _ = context.channel().closeFuture().addListener(_ -> closedProbes.release());
                probes.add(attempt);
            } else {
                timeouts.add(timeoutMs);
                attempt.run();
            }
        }
    }
}
