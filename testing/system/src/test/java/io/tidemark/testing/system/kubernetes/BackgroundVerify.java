package io.tidemark.testing.system.kubernetes;

import static io.tidemark.testing.system.kubernetes.KubernetesTestbed.await;
import static io.tidemark.testing.system.kubernetes.KubernetesTestbed.output;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.verify.history.HistoryReader;
import io.tidemark.cli.verify.history.Operation;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs {@code tidemark verify} on a release for as long as a test needs it. */
final class BackgroundVerify implements AutoCloseable {
    private static final Pattern TOPIC = Pattern.compile("tidemark-verify-[0-9a-f]+-[ab]");

    /**
     * The address of a deleted pod drops packets. By default a client waits 10 seconds for it, which is all the time
     * that verify gives a transaction.
     */
    private static final String CLIENT_CONFIG = """
            socket.connection.setup.timeout.ms=1000
            socket.connection.setup.timeout.max.ms=2000
            """;

    private final HelmRelease release;
    private final Path history;
    private final Path log;
    private final Process process;
    private final NavigableMap<Long, String> stepsByNanos = new TreeMap<>();

    BackgroundVerify(HelmRelease release) throws IOException {
        this.release = release;
        history = release.testbed().directory().resolve("history");
        log = history.resolveSibling("verify.err");
        Path config = Files.writeString(history.resolveSibling("client.properties"), CLIENT_CONFIG);
        step("start");
        process = release
                .tidemark("verify", "--duration", "2h", "--rate", "100", "--keep", "--command-config",
                        config.toString(), "--history",
                        history.toString())
                .start(history.resolveSibling("verify.out"), log);
    }

    void awaitTopics() throws Exception {
        await("verify has created its topics", () -> !topics().isEmpty() || !process.isAlive());
        assertRunning();
    }

    /** Names what the test does from now on, for the report of failed writes. */
    void step(String name) {
        stepsByNanos.put(System.nanoTime(), name);
        System.out.println(Instant.now() + " " + name);
    }

    /** Stops the clients, reads all records, and requires that there was no anomaly and no failed write. */
    void finish() throws Exception {
        assertRunning();
        step("end");
        process.destroy();
        await("verify has ended", () -> !process.isAlive());
        readAll();
        String verdict = output(release.tidemark("verify", "check", history.toString()));
        System.out.println(verdict);
        assertThat(verdict).contains("No anomalies").doesNotContain("not read to the end");

        Map<String, Integer> failures = new TreeMap<>();
        HistoryReader.read(history, each -> {
            if (isFailedWrite(each))
                failures.merge(stepsByNanos.floorEntry(each.begunAt()).getValue() + ": " + each.error(), 1,
                        Integer::sum);
        });
        assertThat(failures).as("failed writes").isEmpty();
    }

    /** Started in the background, since the command ends when its standard input does. */
    private void readAll() throws Exception {
        Path err = history.resolveSibling("final-read.err");
        Process reader = release
                .tidemark("verify", "final-read", "--topics", topics(), "--first-client", "900000",
                        "--history", history.resolve("final.jsonl").toString())
                .start(history.resolveSibling("final-read.out"), err);
        assertThat(reader.waitFor()).as(Files.readString(err)).isZero();
    }

    /**
     * An unknown result counts as a failure. Transactions with a detail are meant to fail, and others must abort when
     * their group rebalances, as it does whenever verify replaces a client.
     */
    private static boolean isFailedWrite(Operation operation) {
        if (operation.result() == OperationResult.OK)
            return false;
        return operation.kind() == OperationKind.SEND || (operation.kind() == OperationKind.TRANSACTION
                && operation.detail().isEmpty() && !operation.error().startsWith("CommitFailedException"));
    }

    private String topics() throws IOException {
        return TOPIC.matcher(Files.readString(log)).results().map(MatchResult::group).distinct()
                .collect(Collectors.joining(","));
    }

    private void assertRunning() throws IOException {
        assertThat(process.isAlive()).as("verify runs: %s", Files.readString(log)).isTrue();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
