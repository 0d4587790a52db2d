package io.tidemark.testing.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends one node of the distribution the requests that were recorded with Apache Kafka 4.3.1, edge cases and malformed
 * frames included, and compares the responses; docs/reference/differences.txt lists the deliberate differences. The
 * scenarios are in a project beside this one; {@code -Ddiffer=DIRECTORY} sets another path.
 */
class KafkaResponsesIT {
    private static final Path ROOT = Path.of(System.getProperty("tidemark.root", "../.."));
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final Path SCENARIOS = Path
            .of(System.getProperty("differ", ROOT.resolve("../shared/differ").toString()));

    /** The settings of the recorded server: one node, and no automatic creation of topics. */
    private static final String SETTINGS = """
            offsets.topic.replication.factor=1
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            group.initial.rebalance.delay.ms=0
            auto.create.topics.enable=false
            """;

    /** Each selection of scenarios, with a number that it must exceed: a run of almost no scenarios proves nothing. */
    private static final Map<List<String>, Integer> LEAST_SCENARIOS = Map.of(List.of("--tag", "cluster"), 100,
            List.of("--tag", "groups"), 40, List.of("--only", "Transactions.*"), 15);

    @TempDir
    Path directory;

    @Test
    void whatAClientAsksIsAnsweredAsKafkaAnswersItOrAsIsListed() throws Exception {
        assumeTrue(Files.isDirectory(SCENARIOS.resolve("golden")),
                () -> "needs the recorded answers in " + SCENARIOS.toAbsolutePath().normalize());
        Differ differ = new Differ(SCENARIOS, ROOT.resolve("testing/kafka-peer/target/lib"),
                Files.createDirectory(directory.resolve("differ")));
        differ.build();
        try (TidemarkCluster cluster = TidemarkCluster.create(directory.resolve("cluster"), LAUNCHER, 1,
                SETTINGS)) {
            cluster.start(1);
            List<String> different = new ArrayList<>();
            for (Map.Entry<List<String>, Integer> chosen : LEAST_SCENARIOS.entrySet()) {
                DifferReport report = differ.check(cluster.bootstrapServers(), chosen.getKey(),
                        ROOT.resolve("docs/reference/differences.txt"));
                different.addAll(report.different());
                assertThat(report.same() + report.different().size()).isGreaterThan(chosen.getValue());
            }
            assertThat(different).as("scenarios that differ from Kafka's answers").isEmpty();
            assertThat(cluster.process(1).terminate()).isZero();
        }
    }
}
