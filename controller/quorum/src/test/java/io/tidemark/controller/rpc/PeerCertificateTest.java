package io.tidemark.controller.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.task.Outcome;
import io.tidemark.common.tls.ListenerTls;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.rpc.RpcCounters.Refusal;
import io.tidemark.sim.FailingFaultHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Connects to a controller with certificates of the right authority, but with different names. */
class PeerCertificateTest {
    private static final int REST_MS = 5_000;

    /** Gives up where it is turned away, as all nodes do. */
    private static final class Caller implements Handshake {
        @Override
        public HelloRequest hello() {
            return HelloRequest.getDefaultInstance();
        }

        @Override
        public @Nullable String rejectionReason(String peer, HelloResponse response) {
            return response.getStatus() == CallStatus.REFUSED ? response.getRefusal() : null;
        }
    }

    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final ShardGroup shards = ShardGroup.start(2, faults);
    private final BoundedPool workers = new BoundedPool("worker", 2, 1_000, faults);
    private final RpcCounters counters = new RpcCounters();
    private final Certificates certificates = new Certificates();
    private volatile ClusterImage image = ClusterImage.EMPTY.replay(Events.clusterFormed("cluster"));

    private RpcTransport transport(int shard, ListenerTls tls) {
        return new RpcTransport(shards.shard(shard).eventLoop(), workers, workers,
                new PeerNetwork(SystemClock.INSTANCE), RpcCallServer.TYPES, tls,
                PeerLogins.NONE, new Caller(), counters, TlsTransition.REQUIRED);
    }

    @AfterEach
    void stop() throws InterruptedException {
        workers.close(REST_MS);
        shards.close(REST_MS);
        faults.assertNothingBroken();
    }

    private RaftRpcServer listen() throws Exception {
        RaftRpcServer port = new RaftRpcServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                transport(0, certificates.node("controller")), workers);
        new RpcCallServer(shards.shard(0), new AcceptAllCallServer(0)).serveOn(port);
        port.setAccess(PeerAccess.of(NodeConfigs.of("process.roles=controller", "node.id=1",
                "controller.quorum.voters=1@127.0.0.1:9093", "listeners=CONTROLLER://127.0.0.1:9093",
                "log.dirs=/data",
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users=User:CN=node"), () -> image));
        assertThat(port.init(null)).isTrue();
        return port;
    }

    @Test
    void aRevokedRightClosesTheConnectionOfANode() throws Exception {
        ClusterImage without = image;
        image = without.replay(MetadataRecord.newBuilder()
                .setAclAdded(PeerAccessTest.MAY_CONNECT.toBuilder().setPrincipal("User:CN=broker")).build());
        RaftRpcServer port = listen();
        CompletableFuture<String> closed = new CompletableFuture<>();
        port.registerConnectionClosedEventListener((remote, _) -> closed.complete(remote));
        RpcControllerCalls calls = calls(port, "broker");
        assertThat(hello(calls)).isInstanceOf(Outcome.Answered.class);
        image = without;
        assertThat(closed).succeedsWithin(2 * REST_MS, TimeUnit.MILLISECONDS);
        assertThat(counters.count(Refusal.NOT_AUTHORIZED)).isOne();
        shards.shard(1).execute(calls::close);
        port.shutdown();
    }

    @Test
    void theNameInTheCertificateDecides() throws Exception {
        RaftRpcServer port = listen();
        assertThat(hello(port, "node")).isInstanceOf(Outcome.Answered.class);
        assertThat(counters.count(Refusal.NOT_AUTHORIZED)).isZero();
        assertThat(hello(port, "stranger").toString())
                .contains("User:CN=stranger may not ClusterAction the cluster");
        assertThat(counters.count(Refusal.NOT_AUTHORIZED)).isEqualTo(1);
        port.shutdown();
    }

    private RpcControllerCalls calls(RaftRpcServer port, String name) throws Exception {
        return new RpcControllerCalls(shards.shard(1), transport(1, certificates.node(name)),
                _ -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port.boundPort()), REST_MS);
    }

    private Outcome<Message> hello(RpcControllerCalls calls) throws Exception {
        CompletableFuture<Outcome<Message>> outcome = new CompletableFuture<>();
        shards.shard(1)
                .execute(() -> calls.call(0, HelloRequest.getDefaultInstance(), REST_MS, outcome::complete));
        return outcome.get(2 * REST_MS, TimeUnit.MILLISECONDS);
    }

    private Outcome<Message> hello(RaftRpcServer port, String name) throws Exception {
        RpcControllerCalls calls = calls(port, name);
        try {
            return hello(calls);
        } finally {
            shards.shard(1).execute(calls::close);
        }
    }
}
