package io.tidemark.testing.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.cluster.ClusterOptions;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotAnswered;
import io.tidemark.common.admin.cluster.NodeStatusResult.Reason;
import io.tidemark.common.admin.health.ObservedCluster;
import io.tidemark.common.admin.health.read.ClusterReader;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.OutOfSyncReplica;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.status.TroublePart;
import io.tidemark.common.status.TroubledPartition;
import io.tidemark.common.status.UnavailableBroker;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Asks the nodes of a cluster for their status, by the commands' client and by the health check, while two are killed. */
class NodeStatusIT {
    private static final Path BIN = Path.of(System.getProperty("tidemark.home", ""), "bin");
    private static final int PATIENCE_S = 60;
    private static final int POLL_MS = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final NodeStatusRequest EVERYTHING = NodeStatusRequest.newBuilder().setIncludeCluster(true)
            .build();

    @TempDir
    Path home;

    @Test
    @Timeout(5 * PATIENCE_S)
    void theLastOfThreeNodesIsLiveButNotReadyAndKnowsWhatIsWrong() throws Exception {
        try (TidemarkCluster cluster = TidemarkCluster.create(home, BIN.resolve("tidemark"), 3, "")) {
            cluster.startAll();
            try (ClusterClient client = connect(address(cluster, 3))) {
                client.await(
                        client.admin().createTopics(List.of(new NewTopic("orders", 6, (short) 3))).all());
                StatusParts well = awaitStatus(client, cluster, status -> status.node().getReady());
                assertThat(well.node().getNodeId()).isEqualTo(3);
                assertThat(trouble(well).getTroubledPartitionCount()).isZero();
                while (health(address(cluster, 3), "ready") != 0)
                    Pause.ms(POLL_MS);

                cluster.process(1).kill();
                StatusParts one = awaitStatus(client, cluster,
                        status -> status.node().getReady()
                                && trouble(status).getTroubledPartitionCount() == 6);
                assertThat(trouble(one).getUnavailableBrokersList())
                        .extracting(UnavailableBroker::getBrokerId)
                        .containsExactly(1);
                assertThat(trouble(one).getTroubledPartitionsList())
                        .allSatisfy(partition -> lacks(partition, 1));

                cluster.process(2).kill();
                StatusParts last = awaitStatus(client, cluster,
                        status -> !status.node().getReady()
                                && trouble(status).getUnavailableBrokersCount() == 2);
                assertThat(last.node().getNotReadyBecause(0))
                        .startsWith("No active controller has responded");
                assertThat(last.node().getControllerSilentMs()).isPositive();
                assertThat(last.node().getHasControllerRole()).isTrue();
                assertThat(trouble(last).getTroubledPartitionsList()).hasSize(6)
                        .allSatisfy(partition -> lacks(partition, 1, 2))
                        .anyMatch(TroubledPartition::getLeaderless);
                assertThat(ask(client, cluster, 1)).isInstanceOfSatisfying(NotAnswered.class,
                        result -> assertThat(result.reason()).isEqualTo(Reason.REFUSED));
                assertThat(health(address(cluster, 3), "ready")).isEqualTo(1);
                assertThat(health(address(cluster, 3), "live")).isZero();
            }
        }
    }

    /** A restart would disconnect the clients that it serves. */
    @Test
    void aNodeWithTooManyConnectionsIsLiveAndNotReady() throws Exception {
        try (TidemarkCluster cluster = TidemarkCluster.create(home, BIN.resolve("tidemark"), 1,
                "memory.budget.connections.bytes=1\n")) {
            cluster.startAll();

            assertThat(health(address(cluster, 1), "live")).isZero();
            assertThat(health(address(cluster, 1), "ready")).isEqualTo(1);
        }
    }

    /** Fails if the command sends a request that the reserve of connections does not admit. */
    @Test
    void aNodeWithTooManyConnectionsStillShowsTheClustersStatus() throws Exception {
        try (TidemarkCluster cluster = TidemarkCluster.create(home, BIN.resolve("tidemark"), 1,
                "memory.budget.connections.bytes=1\n")) {
            cluster.startAll();
            try (ClusterClient client = connect(address(cluster, 1))) {
                ObservedCluster observed = new ClusterReader(client).readAll();

                assertThat(observed.unread()).isEmpty();
                assertThat(observed.nodes().getFirst().result()).isInstanceOf(Answered.class);
                assertThat(observed.nodes().getFirst().directories()).isNotEmpty();
            }
        }
    }

    private static void lacks(TroubledPartition partition, Integer... brokers) {
        assertThat(partition.getOutOfSyncList()).allMatch(OutOfSyncReplica::hasSinceMs)
                .extracting(OutOfSyncReplica::getBrokerId).containsExactlyInAnyOrder(brokers);
    }

    private static String address(TidemarkCluster cluster, int id) {
        return "127.0.0.1:" + cluster.clientPort(id);
    }

    private static ClusterClient connect(String address) throws Exception {
        return CommandLine.populateCommand(new ClusterOptions(), "--bootstrap-server", address).connect();
    }

    private static TroublePart trouble(StatusParts status) {
        return status.get(TroublePart.class);
    }

    /** Asks node 3 until its response is as expected. */
    private static StatusParts awaitStatus(ClusterClient client, TidemarkCluster cluster,
            Predicate<StatusParts> expected) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (true) {
            NodeStatusResult result = ask(client, cluster, 3);
            if (result instanceof Answered answered && expected.test(answered.parts()))
                return answered.parts();
            assertThat(System.nanoTime()).as("%s", result).isLessThan(deadline);
            Pause.ms(POLL_MS);
        }
    }

    private static NodeStatusResult ask(ClusterClient client, TidemarkCluster cluster, int id)
            throws Exception {
        Node node = new Node(id, "127.0.0.1", cluster.clientPort(id));
        Map<Node, NodeStatusResult> results = client.nodeStatusClient().ask(List.of(node), EVERYTHING,
                TIMEOUT);
        return Objects.requireNonNull(results.get(node));
    }

    /** Runs the health check, and returns its exit code. */
    private static int health(String address, String what) throws Exception {
        Process check = new ProcessBuilder(BIN.resolve("tidemark-health").toString(), what, address)
                .inheritIO().start();
        assertThat(check.waitFor(PATIENCE_S, TimeUnit.SECONDS)).isTrue();
        return check.exitValue();
    }
}
