package io.tidemark.controller.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ConnectTimeoutException;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.controller.call.PortProbe;
import io.tidemark.controller.call.PortProbe.ProbeResult;
import io.tidemark.sim.FailingFaultHandler;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Probes of real ports. */
class TcpPortProbeTest {
    private static final String LOOPBACK = "127.0.0.1";

    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final ShardGroup shards = ShardGroup.start(1, faults);
    private final EventLoopShard shard = shards.shard(0);
    private final BoundedPool workers = new BoundedPool("workers", 1, 4, faults);

    @AfterEach
    void close() throws Exception {
        workers.close(5_000);
        shards.close(5_000);
        faults.assertNothingBroken();
    }

    private ProbeResult probe(String host, int port, Executor lookingUp) throws Exception {
        PortProbe probe = new TcpPortProbe(new RpcTransport(shard.eventLoop(), lookingUp, lookingUp,
                new PeerNetwork(SystemClock.INSTANCE),
                MessageTypes.RAFT, null, PeerLogins.NONE, AcceptAllCallServer.handshakeOf(0),
                new RpcCounters(), TlsTransition.REQUIRED), shard);
        CompletableFuture<ProbeResult> answer = new CompletableFuture<>();
        shard.execute(() -> probe.probe(host, port, answer::complete));
        return answer.get(20, TimeUnit.SECONDS);
    }

    private static ServerSocket listening() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getByName(LOOPBACK));
    }

    @Test
    void aPortWithAListenerAcceptsTheConnection() throws Exception {
        try (ServerSocket listening = listening()) {
            assertThat(probe(LOOPBACK, listening.getLocalPort(), workers)).isEqualTo(ProbeResult.ACCEPTED);
        }
    }

    @Test
    void aPortWithoutAListenerRefuses() throws Exception {
        int port;
        try (ServerSocket listening = listening()) {
            port = listening.getLocalPort();
        }
        assertThat(probe(LOOPBACK, port, workers)).isEqualTo(ProbeResult.REFUSED);
    }

    /** The name is no address either, so nobody is asked for it. */
    @Test
    void anUnresolvedNameIsNotARefusal() throws Exception {
        assertThat(probe("[no such host", 9092, workers)).isEqualTo(ProbeResult.UNKNOWN);
    }

    @Test
    void eachFailureToConnectHasOneMeaning() {
        assertThat(TcpPortProbe.resultOf(new ConnectException("Connection refused")))
                .isEqualTo(ProbeResult.REFUSED);
        assertThat(TcpPortProbe.resultOf(new NoRouteToHostException("No route to host")))
                .isEqualTo(ProbeResult.REFUSED);
        assertThat(TcpPortProbe.resultOf(new UnknownHostException("no such host")))
                .isEqualTo(ProbeResult.UNKNOWN);
        assertThat(TcpPortProbe.resultOf(new ConnectTimeoutException("timed out")))
                .isEqualTo(ProbeResult.UNKNOWN);
        assertThat(TcpPortProbe.resultOf(new IOException("too many open files")))
                .isEqualTo(ProbeResult.UNKNOWN);
    }

    @Test
    void aSilentNameServiceTimesOut() throws Exception {
        assertThat(probe("unknown.invalid", 9092, _ -> {})).isEqualTo(ProbeResult.UNKNOWN);
    }

    @Test
    void aProbeThatCannotRunIsNotARefusal() throws Exception {
        assertThat(probe("unknown.invalid", 9092, _ -> {
            throw new RejectedExecutionException("full");
        })).isEqualTo(ProbeResult.UNKNOWN);
    }
}
