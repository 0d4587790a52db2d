package io.tidemark.controller.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.task.Outcome;
import io.tidemark.common.tls.ListenerTls;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.sim.FailingFaultHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the connections between two nodes while a cluster adopts TLS. */
class TlsTransitionTest {
    private static final int CONTROLLER = 1;
    private static final int PATIENCE_MS = 10_000;

    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final ShardGroup shards = ShardGroup.start(3, faults);
    private final BoundedPool workers = new BoundedPool("worker", 2, 1000, faults);
    private final Certificates certificates = new Certificates();

    @AfterEach
    void stop() throws InterruptedException {
        workers.close(PATIENCE_MS);
        shards.close(PATIENCE_MS);
        faults.assertNothingBroken();
    }

    /** @param step of the node; NONE if it has no TLS yet */
    private RpcTransport transport(int shard, String step) throws Exception {
        @Nullable
        ListenerTls tls = step.equals("NONE") ? null : certificates.node("node-" + shard);
        return new RpcTransport(shards.shard(shard).eventLoop(), workers, workers,
                new PeerNetwork(SystemClock.INSTANCE), RpcCallServer.TYPES, tls,
                PeerLogins.NONE, AcceptAllCallServer.handshakeOf(CONTROLLER), new RpcCounters(),
                tls == null ? TlsTransition.REQUIRED : TlsTransition.valueOf(step));
    }

    @ParameterizedTest
    @CsvSource({"NONE,ACCEPTED", "ACCEPTED,NONE", "ACCEPTED,PREFERRED", "PREFERRED,ACCEPTED",
        "PREFERRED,REQUIRED",
        "REQUIRED,PREFERRED"})
    void nodesThatAreOneStepApartReachEachOther(String server, String client) throws Exception {
        RaftRpcServer port = new RaftRpcServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                transport(0, server), workers);
        new RpcCallServer(shards.shard(0), new AcceptAllCallServer(CONTROLLER)).serveOn(port);
        port.setHandshakeLoop(shards.shard(2).eventLoop());
        assertThat(port.init(null)).isTrue();
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port.boundPort());
        RpcControllerCalls calls = new RpcControllerCalls(shards.shard(1), transport(1, client), _ -> address,
                PATIENCE_MS);
        CompletableFuture<Outcome<Message>> outcome = new CompletableFuture<>();
        shards.shard(1).execute(() -> calls.call(CONTROLLER, HelloRequest.getDefaultInstance(), PATIENCE_MS,
                outcome::complete));
        assertThat(outcome.get(PATIENCE_MS, TimeUnit.MILLISECONDS)).isInstanceOf(Outcome.Answered.class);
        shards.shard(1).execute(calls::close);
        port.shutdown();
    }
}
