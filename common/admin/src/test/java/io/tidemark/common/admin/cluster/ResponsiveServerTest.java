package io.tidemark.common.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.StatusParts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

class ResponsiveServerTest {
    private static final List<Node> SERVERS = IntStream.rangeClosed(0, ResponsiveServer.MAX_SERVERS)
            .mapToObj(id -> new Node(id, "localhost", id)).toList();
    private static final NodeStatusResult SILENT = new NodeStatusResult.NotAnswered(
            NodeStatusResult.Reason.TIMED_OUT, "");

    private static NodeStatusResult answered(Node server, boolean isReady) {
        return new NodeStatusResult.Answered(StatusParts.EMPTY.with(
                NodeStatusResponse.newBuilder().setNodeId(10 + server.id()).setReady(isReady).build()), 0, 0);
    }

    @Test
    void aReadyServerIsChosenWhileAnotherHangs() throws InterruptedException {
        CompletableFuture<NodeStatusResult> stuck = new CompletableFuture<>();
        Optional<Node> chosen = ResponsiveServer.among(SERVERS,
                each -> each.id() == 0 ? stuck.join() : answered(each, each.id() == 2));
        stuck.complete(SILENT);

        assertThat(chosen).contains(new Node(12, "localhost", 2));
    }

    @Test
    void withoutAReadyServerAnyThatRespondsIsChosen() throws InterruptedException {
        assertThat(ResponsiveServer.among(SERVERS, each -> each.id() == 1 ? answered(each, false) : SILENT))
                .contains(new Node(11, "localhost", 1));
    }

    @Test
    void theAdminClientStaysWithTheChosenBrokerWhileAllOthersHang() throws Exception {
        try (ServerSocket stuck = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                PlayedBroker broker = new PlayedBroker(
                        IntStream.range(2, 100)
                                .mapToObj(id -> new Node(id, "127.0.0.1", stuck.getLocalPort())).toList(),
                        ApiKeys.DESCRIBE_CLUSTER,
                        (_, _) -> new DescribeClusterResponseData().setClusterId("played"));
                Admin admin = Admin
                        .create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, broker.address()))) {
            ResponsiveServer.connect(admin, broker.node());

            for (int i = 0; i < 3; i++)
                assertThat(admin.describeCluster().clusterId().get()).isEqualTo("played");
        }
    }

    @Test
    void aDiagnosisBeginsAtItsOnlyBootstrapServerWhileAllOthersHang() throws Exception {
        try (ServerSocket stuck = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                PlayedBroker broker = new PlayedBroker(
                        IntStream.range(2, 100)
                                .mapToObj(id -> new Node(id, "127.0.0.1", stuck.getLocalPort())).toList(),
                        ApiKeys.DESCRIBE_CLUSTER,
                        (_, _) -> new DescribeClusterResponseData().setClusterId("played"));
                ClusterClient client = ClusterClient.connect(
                        Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, broker.address()),
                        ClusterClient.ClientPurpose.DIAGNOSIS)) {
            assertThat(client.clusterId()).isEqualTo("played");
        }
    }

    @Test
    void serversBeyondTheBoundAreNotAsked() throws InterruptedException {
        assertThat(ResponsiveServer.among(SERVERS,
                each -> each.equals(SERVERS.getLast()) ? answered(each, true) : SILENT)).isEmpty();
    }
}
