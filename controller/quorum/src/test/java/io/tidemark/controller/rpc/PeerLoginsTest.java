package io.tidemark.controller.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.rpc.RpcCounters.Refusal;
import io.tidemark.sim.FailingFaultHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class PeerLoginsTest {
    private static final int REST_MS = 5_000;
    private static final Logger LOG = (Logger) LoggerFactory.getLogger(RefusedConnections.class);

    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final ShardGroup shards = ShardGroup.start(1, faults);
    private final BoundedPool workers = new BoundedPool("worker", 1, 100, faults);
    private final RpcCounters counters = new RpcCounters();
    private final EmbeddedChannel channel = new EmbeddedChannel();

    private static NodeConfig config(String protocol, String password) {
        return NodeConfigs.of("process.roles=controller", "node.id=1",
                "controller.quorum.voters=1@localhost:9093",
                "listeners=CONTROLLER://localhost:9093", "log.dirs=/data",
                "listener.security.protocol.map=CONTROLLER:" + protocol,
                "sasl.mechanism.controller.protocol=PLAIN",
                "listener.name.controller.plain.sasl.jaas.config="
                        + "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"node\""
                        + " password=\"%s\" user_node=\"secret\";".formatted(password));
    }

    private static HelloRequest hello(String protocol, String password) throws IOException {
        return PeerLogins.of(config(protocol, password), NodeConfig.Role.BROKER).outbound("localhost")
                .addTo(HelloRequest.newBuilder().setNodeId(7).build(), ByteString.EMPTY).join();
    }

    /** Connects to a controller that requires logins, and sends a hello. */
    private void connect(HelloRequest hello) throws IOException {
        LOG.setLevel(Level.OFF);
        RpcTransport transport = new RpcTransport(shards.shard(0).eventLoop(), workers, workers,
                new PeerNetwork(SystemClock.INSTANCE),
                RpcCallServer.TYPES, null,
                PeerLogins.of(config("SASL_PLAINTEXT", "secret"), NodeConfig.Role.CONTROLLER),
                AcceptAllCallServer.handshakeOf(0), counters, TlsTransition.REQUIRED);
        RaftRpcServer server = new RaftRpcServer(InetSocketAddress.createUnresolved("nowhere", 0), transport,
                workers);
        new RpcCallServer(shards.shard(0), new AcceptAllCallServer(0)).serveOn(server);
        channel.freezeTime();
        RpcFrameDecoder frames = new RpcFrameDecoder(new PartialFrames());
        channel.pipeline().addLast(frames, new RpcServerHandler(server, transport, channel, frames));
        channel.writeInbound(new RpcFrame(false, 1, hello).encode(channel.alloc(), RpcCallServer.TYPES));
        channel.advanceTimeBy(1, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
    }

    @AfterEach
    void stop() throws InterruptedException {
        channel.finishAndReleaseAll();
        workers.close(REST_MS);
        shards.close(REST_MS);
        LOG.setLevel(null);
    }

    @Test
    void aNodeWithTheRightPasswordMayConnect() throws IOException {
        connect(hello("SASL_PLAINTEXT", "secret"));
        assertThat(channel.isOpen()).isTrue();
        assertThat(counters.count(Refusal.NOT_AUTHENTICATED)).isZero();
    }

    @Test
    void aNodeSendsItsLoginBeforeItIsRequired() throws IOException {
        connect(hello("PLAINTEXT", "secret"));
        assertThat(channel.isOpen()).isTrue();
    }

    @Test
    void aNodeWithAnotherPasswordLearnsNothing() throws IOException, MalformedRpcFrame {
        connect(hello("SASL_PLAINTEXT", "wrong"));
        assertThat(channel.isOpen()).isFalse();
        assertThat(counters.count(Refusal.NOT_AUTHENTICATED)).isEqualTo(1);
        ByteBuf answer = channel.readOutbound();
        RpcFrame frame = RpcFrame.decode(answer.skipBytes(RpcFrame.LENGTH_BYTES), RpcCallServer.TYPES);
        answer.release();
        HelloResponse response = (HelloResponse) frame.message();
        assertThat(response).isEqualTo(HelloResponse.newBuilder().setStatus(CallStatus.REFUSED)
                .setRefusal(response.getRefusal()).build());
    }

    @Test
    void aNodeWithoutALoginIsRefused() throws IOException {
        connect(HelloRequest.newBuilder().setNodeId(7).build());
        assertThat(channel.isOpen()).isFalse();
        assertThat(counters.count(Refusal.NOT_AUTHENTICATED)).isEqualTo(1);
    }

    @Test
    void whyScramIsNotPossibleIsSaid() {
        NodeConfig scram = NodeConfigs.of("process.roles=controller", "node.id=1",
                "controller.quorum.voters=1@localhost:9093", "listeners=CONTROLLER://localhost:9093",
                "log.dirs=/data", "listener.security.protocol.map=CONTROLLER:SASL_SSL",
                "sasl.mechanism.controller.protocol=SCRAM-SHA-512");
        assertThatThrownBy(() -> PeerLogins.of(scram, NodeConfig.Role.CONTROLLER))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("SCRAM credentials are in the metadata")
                .hasMessageContaining("Set sasl.mechanism.controller.protocol=PLAIN");
    }
}
