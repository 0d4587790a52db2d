package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.PreferredLeaders;
import io.tidemark.testing.cluster.ServerProcess;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.TieredCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntConsumer;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rolls three loaded nodes from the previous release to this build. The campaign also rolls them back and forward
 * again, and then raises the feature levels, if this build has higher ones. {@code -Dupgrade.from} names another commit,
 * or the directory of a distribution.
 */
@Tag(Campaign.RELEASE)
class UpgradeIT {
    private static final String EARLIER = System.getProperty("upgrade.from", "");

    /** This node is killed instead of stopped, so that this build recovers the files of both releases. */
    private static final int KILLED = 2;

    /** This build's highest level of {@code metadata.version}. */
    private static final int LEVEL = 5;

    /** The earlier release must keep this config of a topic, though it does not show it. */
    private static final String NEW_KEY = "retention.from.arrival.enable";

    private final List<String> users = new ArrayList<>();
    private Releases releases;
    private ShopCluster cluster;
    private TidemarkCluster nodes;
    private MigrationWorkload workload;
    private GroupReaders readers;
    private URI http;
    private boolean hasLowerLevel;

    @BeforeAll
    static void requireEarlierRelease() throws Exception {
        assumeTrue(Releases.isAvailable(EARLIER), "needs git, and a clone that has the previous release");
    }

    @BeforeEach
    void create(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        releases = new Releases(EARLIER, "127.0.0.1");
        cluster = ShopCluster.create(directory.toAbsolutePath(), 3, true, releases);
        nodes = cluster.nodes();
        http = URI.create("http://127.0.0.1:" + FreePorts.take(1).getFirst());
        Files.writeString(nodes.directory(1).resolve("server.properties"), "http.listener=" + http + "\n",
                StandardOpenOption.APPEND);
        workload = new MigrationWorkload(directory.resolve("streams"), "streams");
        readers = new GroupReaders(cluster.user("shop"));
    }

    @AfterEach
    void close() {
        readers.close();
        workload.close();
        cluster.close();
    }

    @Test
    void aLoadedClusterRollsToThisBuild() throws Exception {
        startEarlierRelease();
        roll(releases::upgrade);
        writeEverything("upgraded");
        readers.stop();
        verify();
    }

    @Test
    @Campaign.Only
    void aLoadedClusterCanGoBackUntilItsLevelsAreRaised() throws Exception {
        startEarlierRelease();
        roll(releases::upgrade);
        cluster.run("configs set --topic shop-lines " + NEW_KEY + "=false --yes");
        cluster.run("configs set --all-brokers log.remote.copy.lag.ms=1");
        assertThat(call(HttpRequest.newBuilder(http.resolve("/subjects/lines/versions"))
                .POST(HttpRequest.BodyPublishers.ofString("{\"schema\":\"\\\"string\\\"\"}"))))
                .contains("\"id\":1");
        writeEverything("upgraded");

        roll(releases::downgrade);
        cluster.run("configs set --topic shop-lines retention.bytes=1000000000");
        writeEverything("back");

        roll(releases::upgrade);
        assertThat(cluster.run("cluster status").contains("features upgrade")).isEqualTo(hasLowerLevel);
        cluster.run("features upgrade");
        if (hasLowerLevel)
            requireRefusalOfEarlierRelease(List.of(1));
        writeEverything("raised");

        readers.stop();
        workload.stop();
        List<String> contents = ClusterContents.of(cluster);
        if (hasLowerLevel)
            requireRefusalOfEarlierRelease(nodes.nodes());
        else
            restartAllWithEachRelease();
        assertThat(ClusterContents.of(cluster)).containsExactlyElementsOf(contents)
                .anyMatch(line -> line.contains(NEW_KEY));
        workload.start(cluster.user("shop"));
        assertThat(call(HttpRequest.newBuilder(http.resolve("/schemas/ids/1"))))
                .contains("string");
        verify();
    }

    private void startEarlierRelease() throws Exception {
        nodes.startAll();
        cluster.provision();
        hasLowerLevel = !commonMetadata().contains("feature metadata.version " + LEVEL);
        workload.start(cluster.user("shop"));
        readers.start();
        writeEverything("before");
    }

    private void verify() throws Exception {
        workload.verify();
        for (int node : nodes.nodes())
            assertThat(Files.readAllLines(nodes.output(node)))
                    .noneMatch(StoredFormatsIT.DAMAGE.asPredicate());
    }

    private void roll(IntConsumer install) throws Exception {
        List<String> metadata = commonMetadata();
        for (int node : nodes.nodes()) {
            stop(node);
            install.accept(node);
            nodes.start(node);
            String status = awaitHealthy();
            if (node < nodes.size())
                checkMixedCluster(status);
            workload.keepWriting();
            readers.awaitCaughtUp();
        }
        assertThat(commonMetadata()).containsExactlyElementsOf(metadata);
        for (String user : users)
            assertThatThrownBy(
                    () -> TopicContents.read(cluster.user(user), MigrationWorkload.LINES, _ -> true))
                    .isInstanceOf(TopicAuthorizationException.class);
    }

    /** The earlier release refuses a journal that has records, so the way back needs a clean stop of this build. */
    private void stop(int node) throws Exception {
        if (node == KILLED) {
            nodes.process(node).kill();
            if (!releases.isUpgraded(node))
                return;
            nodes.start(node);
        }
        assertThat(nodes.process(node).terminate()).isZero();
    }

    private List<String> commonMetadata() throws Exception {
        return ClusterContents.ofMetadata(cluster).stream().filter(line -> !line.contains(NEW_KEY)).toList();
    }

    private void checkMixedCluster(String status) throws Exception {
        assertThat(status).contains("different versions").doesNotContain("features upgrade");
        if (hasLowerLevel)
            assertThat(cluster.execute("features upgrade metadata.version=" + LEVEL).exitCode()).isNotZero();
        String topic = cluster.run("topics describe shop-lines");
        assertThat(topic).contains("shop-lines-0", "shop-lines-1", "shop-lines-2");
        for (int i = 0; i < 5 && releases.isUpgraded(1); i++) {
            String page = call(HttpRequest.newBuilder(http.resolve("/console/groups")));
            assertThat(page).doesNotContain("Some groups are missing");
        }
    }

    /** Also moves leaders back, so that both releases lead. */
    private String awaitHealthy() throws Exception {
        TieredCluster.await("the cluster is healthy",
                () -> cluster.execute("cluster status --wait 30s").isGood());
        PreferredLeaders.restore(cluster.admin());
        return cluster.run("cluster status --wait 80s");
    }

    /** Lets the running release write a user, a topic, remote segments, and a snapshot on each node. */
    private void writeEverything(String name) throws Exception {
        cluster.addUser(name);
        users.add(name);
        cluster.run("topics create " + name + " --config remote.storage.enable=true");
        List<Path> before = snapshots();
        cluster.addUser(name + "-" + "x".repeat(600)); // its records are large enough for a snapshot
        TieredCluster.await("each node has a new snapshot",
                () -> Collections.disjoint(before, snapshots()) && snapshots().size() >= nodes.size());
        workload.keepWriting();
        cluster.awaitUploads();
        readers.awaitCaughtUp();
    }

    private List<Path> snapshots() {
        return nodes.nodes().stream()
                .flatMap(node -> Command.entries(nodes.metadataLog(node).resolve("snapshots")).stream())
                .filter(each -> each.getFileName().toString().startsWith("snapshot_")).toList();
    }

    /** Without a new level, {@code features upgrade} does not close the way back. */
    private void restartAllWithEachRelease() throws Exception {
        for (IntConsumer install : List.<IntConsumer>of(releases::downgrade, releases::upgrade)) {
            for (int node : nodes.nodes()) {
                assertThat(nodes.process(node).terminate()).isZero();
                install.accept(node);
            }
            nodes.startAll();
            awaitHealthy();
        }
    }

    /** Once one has exited, the others may lack the quorum that would refuse them, and are stopped. */
    private void requireRefusalOfEarlierRelease(List<Integer> some) throws Exception {
        for (int node : some)
            nodes.process(node).terminate(Duration.ofSeconds(20));
        for (int node : some) {
            releases.downgrade(node);
            nodes.launch(node);
        }
        List<ServerProcess> earlier = some.stream().map(nodes::process).toList();
        TieredCluster.await("a node exits", () -> !earlier.stream().allMatch(ServerProcess::isAlive));
        ServerProcess refused = earlier.stream().filter(each -> !each.isAlive()).findFirst().orElseThrow();
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.output().lines().toList().getLast()).contains("metadata.version");
        for (ServerProcess each : earlier)
            each.terminate();
        some.forEach(releases::upgrade);
        if (some.equals(nodes.nodes()))
            nodes.startAll();
        else
            nodes.start(some.getFirst());
        awaitHealthy();
    }

    private String call(HttpRequest.Builder request) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                    request.header("Content-Type", "application/json")
                            .header("Authorization", ShopCluster.BASIC_LOGIN).build(),
                    HttpResponse.BodyHandlers.ofString()).body();
        }
    }
}
