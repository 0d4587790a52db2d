package io.tidemark.testing.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Asks a cluster how it is, by the commands of the packed distribution, while one node after the other is killed. */
class ClusterHealthIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final int PATIENCE_S = 90;

    /** Kafka's admin client gives up after this time, and the commands must not need to wait for that. */
    private static final long ADMIN_TIMEOUT_MS = 15_000;

    /** The admin client chooses brokers at random, so a command is repeated this often. */
    private static final int RANDOM_CHOICES = 6;

    /** A busy machine does not look like a failure, and the loss of the controllers is still noticed soon. */
    private static final String SETTINGS = """
            controller.quorum.election.timeout.ms=3000
            controller.quorum.fetch.timeout.ms=3000
            broker.session.timeout.ms=6000
            offsets.topic.num.partitions=1
            """;

    @TempDir
    Path home;

    private record Result(int exitCode, String out, String err, long elapsedMs) {}

    @Test
    void theCommandsNameCauseAndRemedyAsNodesFail() throws Exception {
        try (TidemarkCluster cluster = TidemarkCluster.create(home, LAUNCHER, 3, SETTINGS)) {
            cluster.startAll();
            InProcessCommand.run(cluster, "topics", "create", "orders", "--partitions", "2", "--replicas",
                    "3",
                    "--config", "min.insync.replicas=3");

            Result well = await(cluster, result -> result.exitCode() == 0, "cluster", "status");
            assertThat(well.out()).contains("Controllers: node ", "3 of 3 are in contact, 1 may fail",
                    "2, all in sync",
                    "The cluster is healthy.");

            createGroupWithAPartitionOnNode3(cluster);
            createShareGroupWithItsStateOnNode3(cluster);

            cluster.process(3).kill();
            Result degraded = await(cluster, result -> result.out().contains("below min.insync.replicas"),
                    "cluster", "status");
            assertThat(degraded.exitCode()).isEqualTo(1);
            assertThat(degraded.out()).contains("Broker 3 has not answered for ",
                    "2 of 3 are left, and no other may fail",
                    "Start broker 3 again");
            Result partition = run(cluster, "explain", "partition", "orders-1");
            assertThat(partition.exitCode()).isEqualTo(1);
            assertThat(partition.out()).containsPattern(
                    "orders-1 takes no acks=all writes: 2 of 3 required replicas are in sync\\.\\s+"
                            + "Replica 3 fell out of sync .* ago: broker 3 does not answer");
            aWaitingProducerSaysWhatFor(cluster);
            aPartitionWithoutALeaderHidesNoOther(cluster);
            assertThat(run(cluster, "groups", "export", "queue").err())
                    .contains("__share_group_state has partitions without a leader");

            cluster.process(2).kill();
            Result old = await(cluster, result -> result.exitCode() == 1 && result.out().contains("orders"),
                    "topics",
                    "list");
            assertThat(old.err())
                    .containsPattern("This is the state of \\d+ s ago: no active controller answers node 1;");
            Result lost = run(cluster, "cluster", "status");
            assertThat(lost.exitCode()).isEqualTo(1);
            assertThat(lost.out()).contains("No majority of the controllers has answered for ",
                    "Nodes 2 and 3 do not answer (the controllers are 1, 2 and 3).");
            assertThat(lost.out()).as("what only a controller knows is not waited for")
                    .contains(
                            "Which partitions are being reassigned is unknown: no active controller answers.");
            assertThat(List.of(old, lost)).allMatch(each -> each.elapsedMs() < ADMIN_TIMEOUT_MS);
        }
    }

    /** Without a majority, nobody fences the nodes that hang, so they stay among the admin client's choices. */
    @Test
    @Tag(Campaign.PROCESSES)
    @Campaign.Only
    void theStatusComesFromTheLastNodeWhileTheOthersHang() throws Exception {
        try (TidemarkCluster cluster = TidemarkCluster.create(home, LAUNCHER, 3, "")) {
            cluster.startAll();
            InProcessCommand.run(cluster, "topics", "create", "orders", "--partitions", "2");
            InProcessCommand.await(cluster, Command.Ended::isGood, "cluster", "status");

            cluster.process(2).hang();
            cluster.process(3).hang();
            InProcessCommand.await(cluster, status -> status.out().contains("Controllers: no majority"),
                    "cluster", "status");
            for (int i = 0; i < RANDOM_CHOICES; i++) {
                Command.Ended status = InProcessCommand.execute(cluster, "cluster", "status");
                assertThat(status.out()).as("%s", status).contains("Controllers: no majority",
                        "Partitions:  2, ");
            }
        }
    }

    private void createGroupWithAPartitionOnNode3(TidemarkCluster cluster) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic("bills", Map.of(0, List.of(1), 1, List.of(3))))).all()
                    .get(PATIENCE_S, TimeUnit.SECONDS);
        }
        InProcessCommand.await(cluster, Command.Ended::isGood, "groups", "reset", "billing", "--topic",
                "bills",
                "--to",
                "earliest");
    }

    private void createShareGroupWithItsStateOnNode3(TidemarkCluster cluster) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic("__share_group_state", Map.of(0, List.of(3))))).all()
                    .get(PATIENCE_S, TimeUnit.SECONDS);
            admin.alterShareGroupOffsets("queue", Map.of(new TopicPartition("bills", 0), 0L)).all()
                    .get(PATIENCE_S, TimeUnit.SECONDS);
        }
    }

    private void aPartitionWithoutALeaderHidesNoOther(TidemarkCluster cluster) throws Exception {
        Result described = await(cluster, result -> result.err().contains("bills-1 (no leader)"), "groups",
                "describe", "billing");
        assertThat(described.exitCode()).isEqualTo(1);
        assertThat(described.out()).contains("lag at least 0").containsPattern("(?m)^ +bills +0 +0 +0 +0$")
                .containsPattern("(?m)^ +bills +1 +0 +unknown");
        assertThat(run(cluster, "groups", "reset", "billing", "--all-topics", "--to", "latest").err())
                .contains("bills-1 (no leader)");
        assertThat(run(cluster, "topics", "delete", "bills").err()).contains("1 unavailable partition");
    }

    private void aWaitingProducerSaysWhatFor(TidemarkCluster cluster) throws Exception {
        Path err = home.resolve("produce.err");
        Process producer = launch(cluster, "waits\n", home.resolve("produce.out"), err, "produce", "orders");
        try {
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
            while (!Files.readString(err).contains("takes no acks=all writes")
                    && !Files.readString(err).contains("take no acks=all writes")) {
                assertThat(System.nanoTime()).as(Files.readString(err)).isLessThan(deadline);
                assertThat(producer.waitFor(50, TimeUnit.MILLISECONDS)).isFalse();
            }
            assertThat(Files.readString(err)).startsWith("1 record has waited for ");
        } finally {
            producer.destroyForcibly();
        }
    }

    /** Repeats a command until its result is as expected; first in this JVM, where that is cheap. */
    private Result await(TidemarkCluster cluster, Predicate<Result> expected, String... arguments)
            throws Exception {
        InProcessCommand.await(cluster,
                ended -> expected.test(new Result(ended.exitCode(), ended.out(), ended.err(), 0)), arguments);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        Result result = run(cluster, arguments);
        while (!expected.test(result)) {
            assertThat(System.nanoTime()).as("%s", result).isLessThan(deadline);
            result = run(cluster, arguments);
        }
        return result;
    }

    private Result run(TidemarkCluster cluster, String... arguments) throws Exception {
        Path out = home.resolve("out");
        Path err = home.resolve("err");
        long start = System.nanoTime();
        Process process = launch(cluster, "", out, err, arguments);
        try {
            assertThat(process.waitFor(PATIENCE_S, TimeUnit.SECONDS)).as(String.join(" ", arguments))
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        return new Result(process.exitValue(), Files.readString(out), Files.readString(err),
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
    }

    private Process launch(TidemarkCluster cluster, String input, Path out, Path err, String... arguments)
            throws Exception {
        List<String> command = new ArrayList<>(List.of(LAUNCHER.toString()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("-b", cluster.bootstrapServers()));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(Files.writeString(home.resolve("in"), input).toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().keySet()
                .removeAll(List.of("TIDEMARK_DEBUG", "JAVA_TOOL_OPTIONS", "TIDEMARK_OPTS"));
        return builder.start();
    }
}
