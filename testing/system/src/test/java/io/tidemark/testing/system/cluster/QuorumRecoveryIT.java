package io.tidemark.testing.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.DirectoryTree;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows {@code docs/operations/quorum-recovery.md} with three combined nodes and static voters. */
class QuorumRecoveryIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final String COPY = ".tidemark_metadata";

    @TempDir
    Path home;

    private final Map<String, List<String>> acknowledged = new HashMap<>();

    @Test
    void everyAcknowledgedRecordIsServedWithAStaleSurvivorAndThenWithNone() throws Exception {
        try (TidemarkCluster cluster = TidemarkCluster.create(home, LAUNCHER, 3, "")) {
            cluster.startAll();
            changeMuchWithoutNode1(cluster);
            for (int node : List.of(2, 3)) {
                cluster.process(node).kill();
                DirectoryTree.delete(cluster.metadataLog(node));
                Files.deleteIfExists(cluster.logDirectory(node).resolve(COPY)); // so only the logs show the changes
            }
            assertThat(recover(cluster, "first")).contains("on node 1", "  late", "  orders-2",
                    "orders-1 from [2] to [3]");
            assertAllIsServed(cluster);
            write(cluster, "orders", 3);

            for (int node : cluster.nodes()) {
                Path former = cluster.logDirectory(node).resolve(COPY + (node == 1 ? ".former.1" : ""));
                cluster.process(node).await("it has a new copy", () -> Files.exists(former));
                assertThat(Files.getPosixFilePermissions(former))
                        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
                cluster.process(node).kill();
                DirectoryTree.delete(cluster.metadataLog(node));
            }
            assertThat(recover(cluster, "second")).contains(COPY + " on node");
            assertAllIsServed(cluster);
            confirm(cluster);
        }
    }

    private void changeMuchWithoutNode1(TidemarkCluster cluster) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1), 1, List.of(2))))).all()
                    .get();
            reassign(cluster, admin, 0, List.of(1, 2, 3));
            write(cluster, "orders", 2);
            cluster.process(1).await("it has a copy",
                    () -> Files.exists(cluster.logDirectory(1).resolve(COPY)));
            cluster.process(1).terminate();
            admin.createTopics(List.of(new NewTopic("late", Map.of(0, List.of(3, 2))))).all().get();
            admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(3, List.of(List.of(2, 3, 1)))))
                    .all().get();
            reassign(cluster, admin, 1, List.of(3));
        }
        cluster.process(2).await("its replica is deleted",
                () -> !Files.exists(cluster.logDirectory(2).resolve("orders-1")));
        write(cluster, "orders", 3);
        write(cluster, "late", 1);
    }

    private static void reassign(TidemarkCluster cluster, Admin admin, int partition, List<Integer> replicas)
            throws Exception {
        admin.alterPartitionReassignments(Map.of(new TopicPartition("orders", partition),
                Optional.of(new NewPartitionReassignment(replicas)))).all().get();
        cluster.process(2).await("the reassignment has ended",
                () -> admin.listPartitionReassignments().reassignments()
                        .toCompletionStage().toCompletableFuture().join().isEmpty());
    }

    /** Returns what the last step prints, which is the same on all nodes. */
    private String recover(TidemarkCluster cluster, String folder) throws Exception {
        List<String> printed = List.of();
        for (String step : List.of("--prepare", "--dry-run", "--yes")) {
            List<Command.Ended> ended = cluster.nodes().stream()
                    .map(node -> InProcessCommand.execute(new String[] {"quorum",
                        "recover", cluster.directory(node).resolve("server.properties").toString(),
                        "--reports",
                        home.resolve(folder).toString(), step}))
                    .toList();
            assertThat(ended).allMatch(Command.Ended::isGood);
            printed = ended.stream().map(Command.Ended::out).distinct().toList();
        }
        assertThat(printed).hasSize(1);
        cluster.startAll();
        return printed.getFirst();
    }

    private static void confirm(TidemarkCluster cluster) throws InterruptedException {
        assertThat(InProcessCommand.execute(cluster, "quorum", "confirm").err()).contains("add --yes");
        InProcessCommand.await(cluster, status -> status.out().contains("The quorum was recovered"),
                "cluster", "status");
        InProcessCommand.run(cluster, "quorum", "confirm", "--yes");
        InProcessCommand.await(cluster, status -> status.out().contains("3 of 3 are in contact")
                && !status.out().contains("The quorum was recovered"), "cluster", "status");
    }

    private void write(TidemarkCluster cluster, String topic, int partitions) throws Exception {
        List<String> values = acknowledged.computeIfAbsent(topic, _ -> new ArrayList<>());
        try (Producer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers()),
                new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 3 * partitions; i++) {
                String value = topic + values.size();
                producer.send(new ProducerRecord<>(topic, i % partitions, null, value)).get();
                values.add(value);
            }
        }
    }

    private void assertAllIsServed(TidemarkCluster cluster) throws InterruptedException {
        InProcessCommand.await(cluster, status -> status.out().contains("all in sync"), "cluster", "status");
        acknowledged.forEach((topic, values) -> assertThat(
                InProcessCommand.execute(cluster, "consume", topic, "--until-end").out().lines())
                .containsExactlyInAnyOrderElementsOf(values));
    }
}
