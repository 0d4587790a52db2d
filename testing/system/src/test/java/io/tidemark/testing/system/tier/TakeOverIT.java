package io.tidemark.testing.system.tier;

import static io.tidemark.testing.cluster.TieredCluster.await;
import static io.tidemark.testing.cluster.TieredCluster.get;

import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.TieredCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One broker of a running cluster comes back from a backup, and so finds a lease that its disks have not written. */
class TakeOverIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final NumberedRecords EVENTS = new NumberedRecords(new TopicPartition("events", 0), 1);
    private static final int RESTORED = 3;
    private static final int RECORDS = 100;

    @TempDir
    Path directory;

    @Test
    void aRestoredBrokerTakesOverFromAnEarlierLeaderThatStillRuns() throws Exception {
        Path store = Files.createDirectory(directory.resolve("store"));
        try (TieredCluster cluster = new TieredCluster(directory, LAUNCHER, TidemarkCluster.PATIENT
                + "remote.log.manager.task.interval.ms=1000\nremote.log.storage.url=file://" + store)) {
            get(cluster.admin()
                    .createTopics(List.of(new NewTopic("events", Map.of(0, List.of(RESTORED, 1, 2)))
                            .configs(Map.of("remote.storage.enable", "true", "segment.ms", "1000"))))
                    .all());
            store(cluster, 0);
            restoreFromABackup(cluster);
            await("the restored broker leads", () -> isLedByTheRestoredBroker(cluster));
            await("it is refused", () -> cluster.run("tier", "status").err().contains("--take-over"));
            await("its lease is released",
                    () -> cluster.run("tier", "repair", "--take-over").out().contains("release"));
            store(cluster, 2 * RECORDS);
            EVENTS.readAll(cluster, 3 * RECORDS);
        }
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
