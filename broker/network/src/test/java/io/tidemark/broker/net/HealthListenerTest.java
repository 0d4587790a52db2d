package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.authentication.NodeAuthentication;
import io.tidemark.broker.net.affinity.ConnectionHosts;
import io.tidemark.broker.net.security.ConnectionSecurity;
import io.tidemark.broker.net.security.RefusalLog;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.tls.NodeTls;
import io.tidemark.common.wire.DecodedRequest;
import io.tidemark.common.wire.NodeStatusBody;
import io.tidemark.common.wire.TestVersions;
import io.tidemark.sim.FailingFaultHandler;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;

class HealthListenerTest {
    /** The requests that have reached the node. */
    private final List<Object> requests = new CopyOnWriteArrayList<>();

    private final RequestListener node = new RequestListener() {
        @Override
        public void onRequest(ClientConnection connection, DecodedRequest.Request request,
                Responder<ApiMessage> responder) {
            requests.add(request);
            responder.closeConnection();
        }

        @Override
        public void onNodeStatus(ClientConnection connection, NodeStatusRequest request,
                Responder<ApiMessage> responder) {
            requests.add(request);
            responder.respond(
                    new NodeStatusBody(List.of(NodeStatusResponse.newBuilder().setReady(true).build())));
        }

        @Override
        public void onClosed(ClientConnection connection) {
            requests.add(connection);
        }
    };

    @Test
    void itTellsWhetherTheNodeIsReadyAndNothingElse() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        NodeConfig config = NodeConfigs.of("process.roles=broker", "node.id=1", "log.dirs=/data",
                "controller.quorum.voters=9@127.0.0.1:9", "listeners=PLAINTEXT://127.0.0.1:0",
                "health.listener=127.0.0.1:" + port);
        ShardGroup shards = ShardGroup.start(1, new FailingFaultHandler());
        BoundedPool handshakes = new BoundedPool("tls-handshake", 1, 1, new FailingFaultHandler());
        try (ClientNetwork network = new ClientNetwork(config, new ConnectionHosts(shards),
                SystemClock.INSTANCE,
                new ConnectionSecurity(
                        NodeTls.load(config),
                        NodeAuthentication.load(config, ClusterImage.EMPTY::access, SystemClock.INSTANCE),
                        handshakes, new RefusalLog(shards.shard(0), SystemClock.INSTANCE, requests::add)),
                MemoryBudget.unlimited())) {
            network.bind(shards);
            network.accept(TestVersions.STABLE, node, ApiVersionsResponseData::new);
            assertThat(network.listeners()).hasSize(1);

            try (RawClient client = new RawClient(port)) {
                client.send(
                        status(NodeStatusRequest.newBuilder().setIncludeCluster(true).build().toByteArray()));
                ByteBuffer response = client.receive().position(Integer.BYTES);
                assertThat(NodeStatusResponse.parseFrom(response).getReady()).isTrue();
                client.send(RawClient.frame(ApiKeys.METADATA, (short) 12, 2, new MetadataRequestData()));
                assertThat(client.isClosed()).isTrue();
            }
            assertThat(requests).containsExactly(NodeStatusRequest.getDefaultInstance());
        } finally {
            handshakes.close(1_000);
            shards.close(1_000);
        }
    }

    private static byte[] status(byte[] body) {
        return ByteBuffer.allocate(14 + body.length).putInt(10 + body.length).putShort(NodeStatusApi.KEY)
                .putShort(NodeStatusApi.VERSION).putInt(1).putShort((short) -1).put(body).array();
    }
}
