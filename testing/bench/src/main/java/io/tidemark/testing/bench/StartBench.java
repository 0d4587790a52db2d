package io.tidemark.testing.bench;

import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.bench.container.ContainerStart;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.SystemCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Measures how long {@code tidemark topics list} takes from its start to its end, beside {@code kafka-topics --list} of
 * Apache Kafka 4.4.0, in turns and against the same node. With Docker, the part {@code container} measures the
 * start of both servers. {@code -Drounds=N} sets the number of measurements.
 */
final class StartBench implements Part {
    private static final Targets TARGETS = new Targets(
            List.of(Targets.atMost("list_s", 0.5), Targets.atMost("list_s_ratio", 0.5),
                    Targets.atMost("container_s", 2), Targets.atMost("container_s_ratio", 0.33)));
    private static final int ROUNDS = Integer.getInteger("rounds", 10);
    private static final String TOPIC = "orders";
    /** The flags that Kafka's scripts give to its tools. */
    private static final List<String> KAFKA_FLAGS = List.of("-Xmx256M", "-server", "-XX:+UseG1GC",
            "-XX:MaxGCPauseMillis=20", "-XX:InitiatingHeapOccupancyPercent=35",
            "-XX:+ExplicitGCInvokesConcurrent", "-Djava.awt.headless=true");

    private StartBench() {}

    public static void main(String[] arguments) throws Exception {
        new BenchmarkRunner("start", StartBench.class, List.of(), parts(), TARGETS)
                .run(arguments);
    }

    private static Map<String, Part> parts() {
        boolean hasDocker = SystemCommand.failureOf(List.of("docker", "info")) == null;
        return hasDocker ? Map.of("list", new StartBench(), "container", StartBench::measureContainers)
                : Map.of("list", new StartBench());
    }

    private static void measureContainers(Path directory, Figures figures) throws Exception {
        try (ContainerStart start = new ContainerStart(directory)) {
            for (boolean usesArchives : List.of(true, false)) {
                List<Pair<Double>> rounds = new ArrayList<>();
                for (int round = 0; round <= ROUNDS; round++)
                    rounds.add(new Pair<>(start.ours(), start.kafkas(usesArchives)));
                rounds.removeFirst();
                figures.put(usesArchives ? "container_s" : "container_plain_s", rounds, each -> each);
            }
        }
    }

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (ServerCluster cluster = Clusters.tidemark(directory, 1)) {
            cluster.startAll();
            Clusters.awaitAllServe(cluster);
            String servers = cluster.bootstrapServers();
            CreatedTopics.createUnreplicated(servers, TOPIC);
            List<String> ours = List.of(Clusters.launcher().toString(), "topics", "list", "-b", servers);
            List<String> kafkas = kafkaTopics(servers);
            seconds(ours); // The first start of each reads its files from the disk.
            seconds(kafkas);
            List<Pair<Double>> rounds = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++)
                rounds.add(new Pair<>(seconds(ours), seconds(kafkas)));
            figures.put("list_s", rounds, each -> each);
        }
    }

    private static List<String> kafkaTopics(String servers) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(KAFKA_FLAGS);
        command.addAll(List.of("-cp", ChosenServers.KAFKA_JARS + "/*", "org.apache.kafka.tools.TopicCommand",
                "--bootstrap-server", servers, "--list"));
        return command;
    }

    /** Runs a command, which must show the topic, and returns how long its process took. */
    private static double seconds(List<String> command) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int exitCode = process.waitFor();
        double seconds = (System.nanoTime() - begin) / 1e9;
        if (exitCode != 0 || !out.contains(TOPIC))
            throw new IOException(command + " ended with exit code " + exitCode + ": " + out);
        return seconds;
    }
}
