package io.tidemark.testing.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Empties a broker of three by the commands of the packed distribution. */
class ReassignCommandsIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final int PATIENCE_S = 90;
    private static final int RECORDS = 1_000;

    @TempDir
    Path home;

    private TidemarkCluster cluster;

    @BeforeEach
    void startThreeNodes() throws Exception {
        cluster = TidemarkCluster.create(home, LAUNCHER, 3, TidemarkCluster.PATIENT);
        cluster.startAll();
    }

    @AfterEach
    void stopThem() {
        cluster.close();
    }

    @Test
    void aPlanFromAFileEmptiesABroker() throws Exception {
        run(0, "topics", "create", "orders", "--partitions", "6", "--replicas", "2");
        writeRecords();
        assertThat(run(1, "brokers", "unregister", "3")).contains("still holds 4 replicas",
                "brokers drain 3");
        moveAwayFrom3();
        balance();
        declareReplicas();
    }

    private void declareReplicas() throws Exception {
        Path file = Files.writeString(home.resolve("orders.yaml"), "topics: [{name: orders, replicas: 3}]");
        assertThat(run(0, "apply", "-f", file.toString())).contains("replicas: 2 → 3", "Applied 1 change");
        Files.writeString(file, "topics: [{name: orders, replicas: 2}]");
        assertThat(run(0, "apply", "-f", file.toString(), "--yes")).contains("! deletes copies",
                "Applied 1 change");
    }

    /** Broker 3 is empty now, as a new one is. */
    private void balance() throws Exception {
        assertThat(run(1, "balance")).contains("broker 3 has 100 % fewer than the mean",
                "add --yes to confirm");
        assertThat(run(0, "balance", "--yes")).contains("Done: all partitions have their new replicas");
        assertThat(run(0, "brokers", "list", "--json")).contains("\"replicas\":4").doesNotContain(
                "\"replicas\":0");
        assertThat(run(0, "topics", "describe", "orders")).doesNotContain("throttled");
    }

    private void moveAwayFrom3() throws Exception {
        Path plan = home.resolve("plan.json");
        run(0, "reassign", "plan", "--without", "3", "--out", plan.toString());
        assertThat(run(0, "reassign", "run", "--plan", plan.toString(), "--throttle", "50MB"))
                .contains("Done: all partitions have their new replicas");
        assertThat(run(0, "topics", "describe", "orders")).doesNotContain("throttled");
        assertThat(run(0, "brokers", "drain", "3")).contains("Nothing has to move", "brokers unregister 3");
        assertThat(run(0, "brokers", "uncordon", "3")).contains("Uncordoned broker 3");
    }

    private void writeRecords() throws Exception {
        Path records = Files.writeString(home.resolve("records"), "x\n".repeat(RECORDS));
        assertThat(run(0, records, "produce", "orders")).contains("1,000 records acknowledged");
    }

    /** Runs a command that has to end with an exit code, and returns its output, errors included. */
    private String run(int exitCode, String... arguments) throws Exception {
        return run(exitCode, Path.of("/dev/null"), arguments);
    }

    private String run(int exitCode, Path input, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(LAUNCHER.toString()));
        command.addAll(List.of(arguments));
        Path output = home.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(command).redirectInput(input.toFile())
                .redirectOutput(output.toFile()).redirectErrorStream(true);
        builder.environment().put("TIDEMARK_BOOTSTRAP", cluster.bootstrapServers());
        builder.environment().keySet()
                .removeAll(List.of("TIDEMARK_DEBUG", "JAVA_TOOL_OPTIONS", "TIDEMARK_OPTS"));
        Process process = builder.start();
        try {
            assertThat(process.waitFor(PATIENCE_S, TimeUnit.SECONDS)).as(String.join(" ", arguments))
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        String text = Files.readString(output);
        assertThat(process.exitValue()).as(String.join(" ", arguments) + ": " + text).isEqualTo(exitCode);
        return text;
    }
}
