package io.tidemark.broker.net.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.tidemark.broker.net.ClientListener;
import io.tidemark.common.port.ShardGroup;
import io.tidemark.sim.FailingFaultHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
class AcceptedChannelsTest {
    private static final int GREETING = 7;

    private final ShardGroup acceptor = ShardGroup.start("acceptor", 1, new FailingFaultHandler());
    private final ShardGroup shards = ShardGroup.start(1, new FailingFaultHandler());
    private final AcceptedChannels accepted = new AcceptedChannels();
    private final Semaphore mayContinue = new Semaphore(0);
    private final AtomicReference<Channel> latest = new AtomicReference<>();
    private final Channel listening = new ServerBootstrap().group(acceptor.eventLoops(), shards.eventLoops())
            .channel(ClientListener.serverChannel()).handler(accepted)
            .childHandler(new ChannelInitializer<>() {
                @Override
                protected void initChannel(Channel channel) {
                    latest.set(channel);
                    channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
                        @Override
                        public void channelRead(ChannelHandlerContext context, Object bytes) {
                            Future<?> _ = context.writeAndFlush(bytes);
                        }
                    });
                    Future<?> _ = channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {GREETING}));
                }
            }).bind(InetAddress.getLoopbackAddress(), 0).syncUninterruptibly().channel();

    @AfterEach
    void close() throws InterruptedException {
        mayContinue.release();
        ShardGroup.closeTogether(List.of(acceptor, shards), 10_000);
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket();
        socket.setSoTimeout(20_000);
        socket.connect(listening.localAddress());
        return socket;
    }

    private int firstByteOfNewConnection() throws IOException {
        try (Socket socket = connect()) {
            return socket.getInputStream().read();
        }
    }

    @Test
    void asyncWritersCanBeSentAwayLaterThanTheOthers() throws IOException {
        try (Socket writer = connect()) {
            assertThat(writer.getInputStream().read()).isEqualTo(GREETING);
            Channel served = Objects.requireNonNull(latest.get());
            served.attr(AcceptedChannels.ASYNC_WRITER).set(true);
            try (Socket other = connect()) {
                assertThat(other.getInputStream().read()).isEqualTo(GREETING);
                acceptor.eventLoops().submit(() -> accepted.suspend(_ -> true, true)).syncUninterruptibly();
                assertThat(other.getInputStream().read()).isEqualTo(-1);
            }
            served.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {GREETING})).syncUninterruptibly();
            assertThat(writer.getInputStream().read()).isEqualTo(GREETING);
            acceptor.shard(0).execute(() -> accepted.suspend(_ -> true, false));
            assertThat(writer.getInputStream().read()).isEqualTo(-1);
        }
    }

    private void suspendExceptAsyncWriters() {
        acceptor.eventLoops().submit(() -> accepted.suspend(_ -> true, true)).syncUninterruptibly();
    }

    @ParameterizedTest
    @ValueSource(strings = {"000000040000aabb", "000000040001aabb"})
    void newConnectionThatBeginsWithProduceOrFetchIsServedWhole(String hex) throws IOException {
        byte[] request = HexFormat.of().parseHex(hex);
        suspendExceptAsyncWriters();
        try (Socket socket = connect()) {
            socket.getOutputStream().write(request);
            assertThat(socket.getInputStream().read()).isEqualTo(GREETING);
            assertThat(socket.getInputStream().readNBytes(request.length)).isEqualTo(request);
        }
    }

    @Test
    void silentConnectionsBeyondTheLimitAreClosedAndKeepNoWriterOut() throws IOException {
        suspendExceptAsyncWriters();
        Semaphore connected = new Semaphore(0);
        acceptor.shard(0).execute(connected::acquireUninterruptibly);
        List<Socket> silent = new ArrayList<>();
        try {
            for (int i = 0; i <= FirstRequestScreen.MAX_WAITING; i++)
                silent.add(connect());
            try (Socket writer = connect()) {
                writer.getOutputStream().write(HexFormat.of().parseHex("000000040000"));
                connected.release();
                assertThat(writer.getInputStream().read()).isEqualTo(GREETING);
            }
            assertThat(silent.getLast().getInputStream().read()).isEqualTo(-1);
        } finally {
            connected.release();
            for (Socket each : silent)
                each.close();
        }
    }

    /** ApiVersions, Metadata, TLS, an incomplete request, and nothing. */
    @ParameterizedTest
    @ValueSource(strings = {"000000040012", "000000040003", "160301020001", "0000", ""})
    void otherNewConnectionIsClosed(String hex) throws IOException {
        suspendExceptAsyncWriters();
        try (Socket socket = connect()) {
            socket.getOutputStream().write(HexFormat.of().parseHex(hex));
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void clientThatHasResetItsConnectionDuringTheStallIsNoError() throws IOException {
        try (Socket gone = connect()) {
            assertThat(gone.getInputStream().read()).isEqualTo(GREETING);
            Semaphore blocked = new Semaphore(0);
            shards.shard(0).execute(() -> {
                blocked.release();
                mayContinue.acquireUninterruptibly();
            });
            blocked.acquireUninterruptibly();
            gone.setSoLinger(true, 0);
        }
        var suspended = acceptor.eventLoops().submit(() -> accepted.suspend(_ -> true, false));
        assertThat(suspended.awaitUninterruptibly().cause()).isNull();
    }

    @Test
    void clientsOfAStuckShardAreSentAwayUntilItContinues() throws IOException {
        try (Socket served = connect()) {
            assertThat(served.getInputStream().read()).isEqualTo(GREETING);
            shards.shard(0).execute(mayContinue::acquireUninterruptibly);
            try (Socket unseen = connect()) {
                acceptor.shard(0).execute(() -> accepted.suspend(_ -> true, false));
                assertThat(served.getInputStream().read()).isEqualTo(-1);
                assertThat(unseen.getInputStream().read()).isEqualTo(-1);
            }
        }
        assertThat(firstByteOfNewConnection()).isEqualTo(-1);

        mayContinue.release();
        accepted.resume();
        assertThat(firstByteOfNewConnection()).isEqualTo(GREETING);
    }
}
