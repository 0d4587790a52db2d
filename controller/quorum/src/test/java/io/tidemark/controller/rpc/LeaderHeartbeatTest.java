package io.tidemark.controller.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.controller.call.SignOfLife;
import io.tidemark.sim.FailingFaultHandler;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how a follower handles a leader's heartbeats. */
class LeaderHeartbeatTest {
    private static final int REST_MS = 5_000;

    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final ShardGroup shards = ShardGroup.start(1, faults);
    private final BoundedPool workers = new BoundedPool("worker", 1, 100, faults);
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final AtomicInteger heard = new AtomicInteger();
    private final RpcTransport transport = new RpcTransport(shards.shard(0).eventLoop(), workers, workers,
            new PeerNetwork(SystemClock.INSTANCE),
            MessageTypes.RAFT, null, PeerLogins.NONE, AcceptAllCallServer.handshakeOf(0), new RpcCounters(),
            TlsTransition.REQUIRED);
    private final RaftRpcServer server = new RaftRpcServer(InetSocketAddress.createUnresolved("nowhere", 0),
            transport, workers);

    @BeforeEach
    void connect() {
        server.registerLeaderContactListener(heard::incrementAndGet);
        RpcFrameDecoder frames = new RpcFrameDecoder(new PartialFrames());
        channel.pipeline().addLast(frames, new RpcServerHandler(server, transport, channel, frames));
    }

    @AfterEach
    void stop() throws InterruptedException {
        channel.finishAndReleaseAll();
        workers.close(REST_MS);
        shards.close(REST_MS);
    }

    private void receiveHeartbeat(long term) {
        RpcFrame frame = new RpcFrame(false, 0, SignOfLife.newBuilder().setTerm(term).build());
        ByteBuf bytes = frame.encode(channel.alloc(), MessageTypes.RAFT);
        channel.writeInbound(bytes);
    }

    @Test
    void theLeaderThatWasHeardLastLivesAndNobodyAnswers() {
        server.onAppendEntries(4, 0);
        receiveHeartbeat(4);
        receiveHeartbeat(4);
        assertThat(heard).hasValue(3);
        assertThat(channel.isActive()).isTrue();
        assertThat(channel.<Object>readOutbound()).isNull();
    }

    /** Otherwise no voter would start an election while a deposed leader continues. */
    @Test
    void anEarlierLeaderDoesNotCountNorOneThatJraftHasNotHeardOf() {
        server.onAppendEntries(4, 0);
        receiveHeartbeat(3);
        receiveHeartbeat(5);
        assertThat(heard).hasValue(1);
    }
}
