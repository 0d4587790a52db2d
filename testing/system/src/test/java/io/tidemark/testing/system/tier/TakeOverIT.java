package io.tidemark.testing.system.tier;

import static io.tidemark.testing.cluster.TieredCluster.await;
import static io.tidemark.testing.cluster.TieredCluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.PreferredLeaders;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.TieredCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Brokers that run on copies of their disks only read in the store, until an operator lets them take it over. */
class TakeOverIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final NumberedRecords EVENTS = new NumberedRecords(new TopicPartition("events", 0), 1);
    private static final int NODES = 3;
    private static final int RESTORED = 3;
    private static final int RECORDS = 100;

    @TempDir
    Path directory;

    @Test
    void aRestoredBrokerTakesOverFromAnEarlierLeaderThatStillRuns() throws Exception {
        try (TieredCluster cluster = start()) {
            createAndStore(cluster);
            restoreFromABackup(cluster);
            await("the restored broker leads", () -> isLedByTheRestoredBroker(cluster));
            await("it is refused", () -> cluster.run("tier", "status").err().contains("--take-over"));
            await("its lease is released",
                    () -> cluster.run("tier", "repair", "--take-over").out().contains("release"));
            store(cluster, 2 * RECORDS);
            EVENTS.readAll(cluster, 3 * RECORDS);
        }
    }

    @Test
    void aClusterWhoseFilesWereCopiedWhileItWasStoppedTakesOverWithoutDivergedSegments() throws Exception {
        try (TieredCluster cluster = start()) {
            createAndStore(cluster);
            for (int node = 1; node <= NODES; node++) {
                cluster.nodes().process(node).kill();
                replaceByACopy(cluster.nodes().logDirectory(node).resolve("remote-storage.origin"));
            }
            cluster.nodes().startAll();
            await("all brokers are refused", () -> cluster.run("tier", "status").err().lines()
                    .filter(each -> each.contains("have been copied or restored")).count() == NODES);
            assertThat(cluster.run("cluster", "status").out()).contains("only reads");
            await("they get their grants",
                    () -> cluster.run("tier", "repair", "--take-over").out().contains("grant"));
            PreferredLeaders.restore(cluster.admin());
            store(cluster, RECORDS);
            EVENTS.readAll(cluster, 2 * RECORDS);
            try (Stream<Path> objects = Files.walk(directory.resolve("store"))) {
                assertThat(objects).noneMatch(each -> each.toString().contains("diverged"));
            }
        }
    }

    private static void replaceByACopy(Path file) throws IOException {
        Path copy = Files.copy(file, file.resolveSibling("copy"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.move(copy, file, StandardCopyOption.REPLACE_EXISTING);
    }

    private TieredCluster start() throws Exception {
        Path store = Files.createDirectory(directory.resolve("store"));
        return new TieredCluster(directory, LAUNCHER, TidemarkCluster.PATIENT
                + "remote.log.manager.task.interval.ms=1000\nremote.log.storage.url=file://" + store);
    }

    private static void createAndStore(TieredCluster cluster) throws Exception {
        get(cluster.admin().createTopics(List.of(new NewTopic("events", Map.of(0, List.of(RESTORED, 1, 2)))
                .configs(Map.of("remote.storage.enable", "true", "segment.ms", "1000")))).all());
        store(cluster, 0);
    }

    private static void store(TieredCluster cluster, int from) throws Exception {
        EVENTS.write(cluster, from, from + RECORDS);
        await("all is stored", () -> cluster.isAllStored(EVENTS.partition()));
    }

    private static void restoreFromABackup(TieredCluster cluster) throws Exception {
        Path state = cluster.nodes().logDirectory(RESTORED).resolve("remote-storage.json");
        byte[] backup = Files.readAllBytes(state);
        Set<String> seen = new HashSet<>();
        await("the lease has advanced",
                () -> seen.add(Files.readString(state, StandardCharsets.ISO_8859_1)) && seen.size() > 2);
        cluster.nodes().process(RESTORED).kill();
        store(cluster, RECORDS);
        Files.write(state, backup);
        cluster.nodes().start(RESTORED);
    }

    private static boolean isLedByTheRestoredBroker(TieredCluster cluster) throws Exception {
        get(cluster.admin().electLeaders(ElectionType.PREFERRED, Set.of(EVENTS.partition())).partitions());
        Node leader = get(cluster.admin().describeTopics(List.of("events")).allTopicNames()).values()
                .iterator().next()
                .partitions().getFirst().leader();
        return leader != null && leader.id() == RESTORED;
    }
}
