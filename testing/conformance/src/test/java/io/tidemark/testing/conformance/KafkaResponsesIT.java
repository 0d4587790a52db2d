package io.tidemark.testing.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.KafkaCluster;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the scenarios on one node of the distribution, and compares the responses with those recorded from Apache Kafka
 * 4.4.0. {@code -Dscenarios=GLOB} selects scenarios, and {@code -Dregenerate=true} first records them again.
 */
class KafkaResponsesIT {
    private static final Path ROOT = Path.of(System.getProperty("tidemark.root", "../.."));
    private static final Path DIFFERENCES = ROOT.resolve("docs/reference/differences.txt");
    private static final Recordings RECORDINGS = new Recordings(
            ROOT.resolve("testing/conformance/src/test/resources/io/tidemark/testing/conformance/responses"));
    private static final Path KAFKA = ROOT.resolve("testing/kafka-peer/target/lib").toAbsolutePath();
    private static final String SELECTION = System.getProperty("scenarios", "*");

    /** A recording waits longer for delayed effects, so that it does not depend on the speed of the machine. */
    private static final int RECORDING_SETTLE_FACTOR = 5;

    private static final String SETTINGS = """
            offsets.topic.replication.factor=1
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            share.coordinator.state.topic.replication.factor=1
            share.coordinator.state.topic.min.isr=1
            share.coordinator.state.topic.num.partitions=1
            group.initial.rebalance.delay.ms=0
            auto.create.topics.enable=false
            """;

    private final List<ScenarioMethod> all = ScenarioMethod.findAll();
    private final List<ScenarioMethod> selected = all.stream()
            .filter(scenario -> ListedDifference.matches(SELECTION, scenario.name())).toList();

    @TempDir
    Path directory;

    @Test
    void everyResponseIsKafkasOrAListedDifference() throws Exception {
        assertThat(selected).as("scenarios that match %s", SELECTION).isNotEmpty();
        if (Boolean.getBoolean("regenerate"))
            record();
        Map<String, Transcript> recorded = RECORDINGS.read();
        assertThat(recorded.keySet()).as("recorded scenarios; -Dregenerate=true records them")
                .containsExactlyInAnyOrderElementsOf(all.stream().map(ScenarioMethod::name).toList());
        try (TidemarkCluster cluster = TidemarkCluster.create(directory, ChosenServers.script("tidemark"), 1,
                SETTINGS)) {
            cluster.start(ScenarioClient.NODE);
            assertThat(String.join("\n", compare(recorded, run(cluster, 1)))).isEmpty();
            assertThat(cluster.process(ScenarioClient.NODE).terminate()).isZero();
        }
    }

    private void record() throws Exception {
        Map<String, Transcript> transcripts = RECORDINGS.read();
        transcripts.keySet().removeIf(name -> ListedDifference.matches(SELECTION, name));
        try (ServerCluster kafka = KafkaCluster.format(directory, KAFKA, 1, SETTINGS)) {
            kafka.startAll();
            transcripts.putAll(run(kafka, RECORDING_SETTLE_FACTOR));
        }
        RECORDINGS.write(transcripts);
    }

    /** Returns a text for each scenario with differences that are not listed, and for each listed one that is gone. */
    private List<String> compare(Map<String, Transcript> recorded, Map<String, Transcript> actual)
            throws IOException {
        List<ListedDifference> listed = ListedDifference.parse(Files.readAllLines(DIFFERENCES));
        Set<ListedDifference> unused = new LinkedHashSet<>(selected.equals(all) ? listed : List.of());
        List<String> problems = new ArrayList<>();
        for (ScenarioMethod scenario : selected) {
            StringBuilder unlisted = new StringBuilder();
            for (ResponseDifference difference : ResponseDifference.between(
                    Objects.requireNonNull(recorded.get(scenario.name())),
                    Objects.requireNonNull(actual.get(scenario.name())))) {
                List<ListedDifference> covering = listed.stream()
                        .filter(line -> line.covers(scenario.name(), difference)).toList();
                covering.forEach(unused::remove);
                if (covering.isEmpty())
                    unlisted.append("\n    ").append(difference);
            }
            if (!unlisted.isEmpty())
                problems.add(scenario.name() + " (" + scenario.annotation().value() + ")" + unlisted);
        }
        unused.forEach(line -> problems.add("Listed, but no response differs: " + line));
        return problems;
    }

    /** Runs the selected scenarios in order, and those of the background beside them. */
    private Map<String, Transcript> run(ServerCluster cluster, int settleFactor) {
        InetSocketAddress node = cluster.clientAddress(ScenarioClient.NODE);
        // The first requests create the topics of the coordinators, and allocate producer ids.
        try (ScenarioClient client = new ScenarioClient(node, "setup", settleFactor)) {
            client.group("g");
            client.producerId(client.transactional("t"));
        }
        Map<String, Transcript> transcripts = new ConcurrentHashMap<>();
        try (ExecutorService background = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<?>> running = new ArrayList<>();
            for (ScenarioMethod scenario : selected) {
                Runnable task = () -> transcripts.put(scenario.name(), run(scenario, node, settleFactor));
                if (scenario.annotation().background())
                    running.add(CompletableFuture.runAsync(task, background));
                else
                    task.run();
            }
            running.forEach(CompletableFuture::join);
        }
        return transcripts;
    }

    private Transcript run(ScenarioMethod scenario, InetSocketAddress node, int settleFactor) {
        try (ScenarioClient client = new ScenarioClient(node,
                "scenario-%04d".formatted(all.indexOf(scenario)), settleFactor)) {
            return scenario.run(client);
        } catch (RuntimeException e) {
            throw new AssertionError("Scenario " + scenario.name() + " did not finish", e);
        }
    }
}
