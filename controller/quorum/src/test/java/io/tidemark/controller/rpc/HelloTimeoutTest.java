package io.tidemark.controller.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.rpc.RpcCounters.Refusal;
import io.tidemark.sim.FailingFaultHandler;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A peer that connects to a controller's port must send its hello in time. */
class HelloTimeoutTest {
    private static final Logger LOG = (Logger) LoggerFactory.getLogger(RefusedConnections.class);
    private static final int REST_MS = 10_000;

    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final ShardGroup shards = ShardGroup.start(1, faults);
    private final BoundedPool workers = new BoundedPool("worker", 1, 100, faults);
    private final RpcCounters counters = new RpcCounters();
    private final EmbeddedChannel channel = new EmbeddedChannel();

    @BeforeEach
    void connect() {
        LOG.setLevel(Level.OFF);
        RpcTransport transport = new RpcTransport(shards.shard(0).eventLoop(), workers, workers,
                new PeerNetwork(SystemClock.INSTANCE),
                RpcCallServer.TYPES, null, PeerLogins.NONE, AcceptAllCallServer.handshakeOf(0), counters,
                TlsTransition.REQUIRED);
        RaftRpcServer server = new RaftRpcServer(InetSocketAddress.createUnresolved("nowhere", 0), transport,
                workers);
        new RpcCallServer(shards.shard(0), new AcceptAllCallServer(0)).serveOn(server);
        channel.freezeTime();
        RpcFrameDecoder frames = new RpcFrameDecoder(new PartialFrames());
        channel.pipeline().addLast(frames, new RpcServerHandler(server, transport, channel, frames));
    }

    @AfterEach
    void stop() throws InterruptedException {
        channel.finishAndReleaseAll();
        workers.close(REST_MS);
        shards.close(REST_MS);
        LOG.setLevel(null);
    }

    private void passMs(int ms) {
        channel.advanceTimeBy(ms, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
    }

    @Test
    void aConnectionWithoutAHelloIsClosedAndCounted() {
        passMs(RpcTransport.HELLO_TIMEOUT_MS - 1);
        assertThat(channel.isOpen()).isTrue();
        passMs(1);
        assertThat(channel.isOpen()).isFalse();
        assertThat(counters.count(Refusal.SILENT)).isEqualTo(1);
    }

    @Test
    void aConnectionWithHalfAHelloIsClosedAndCounted() {
        channel.writeInbound(Unpooled.buffer().writeInt(100).writeZero(50));
        passMs(RpcTransport.HELLO_TIMEOUT_MS);
        assertThat(channel.isOpen()).isFalse();
        assertThat(counters.count(Refusal.SILENT)).isEqualTo(1);
    }

    @Test
    void aConnectionMayBeIdleAfterItsHello() {
        channel.writeInbound(new RpcFrame(false, 1, HelloRequest.getDefaultInstance()).encode(channel.alloc(),
                RpcCallServer.TYPES));
        passMs(10 * RpcTransport.HELLO_TIMEOUT_MS);
        assertThat(channel.isOpen()).isTrue();
    }
}
