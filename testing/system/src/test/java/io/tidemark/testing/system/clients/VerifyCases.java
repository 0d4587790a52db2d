package io.tidemark.testing.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.ServerCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code tidemark verify} of the packed distribution, and its client processes, on three nodes. */
abstract class VerifyCases {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    /** A reader of the partition has seen the record behind the confirmed one, but not the confirmed one. */
    private static final String LOST_WRITE = """
            {"client":"writer","number":1,"idempotent":true,"acks":-1,"committed":false,"group":""}
            {"client":"reader","number":2,"idempotent":false,"acks":0,"committed":true,"group":""}
            {"begin":1,"client":1,"at":1,"kind":"send","steps":[{"send":"t-0","value":1099511627776}]}
            {"end":1,"at":2,"result":"ok","steps":[{"send":"t-0","value":1099511627776,"offset":0}]}
            {"begin":2,"client":1,"at":3,"kind":"send","steps":[{"send":"t-0","value":1099511627777}]}
            {"end":2,"at":4,"result":"ok","steps":[{"send":"t-0","value":1099511627777,"offset":1}]}
            {"begin":3,"client":2,"at":5,"kind":"final_read","steps":[]}
            {"end":3,"at":6,"result":"ok","steps":[{"poll":"t-0","records":[1,1099511627777]}]}
            """;

    private static ServerCluster cluster;

    @TempDir
    Path temporary;

    @BeforeAll
    static void useCluster(ServerCluster shared) {
        cluster = shared;
    }

    private static Admin admin() {
        return Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers()));
    }

    private Command tidemark(String... arguments) {
        return Command.in(temporary, LAUNCHER.toString()).with(arguments)
                .withEnvironment(Map.of("TIDEMARK_BOOTSTRAP", cluster.bootstrapServers()));
    }

    @Test
    void aHealthyClusterPassesAndNothingIsLeftThere() throws Exception {
        Command.Ended verified = tidemark("verify", "--duration", "4s", "--history", "run").run(PATIENCE);
        assertThat(verified.exitCode()).as(verified.out() + verified.err()).isZero();
        assertThat(verified.out()).containsPattern("[1-9][0-9]* transactions committed")
                .contains("No anomalies");
        try (Admin admin = admin()) {
            assertThat(admin.listTopics().names().get()).as(verified.err())
                    .noneMatch(each -> each.startsWith("tidemark-verify"));
            assertThat(admin.listGroups().all().get()).as(verified.err())
                    .noneMatch(each -> each.groupId().startsWith("tidemark-verify"));
        }
        assertThat(tidemark("verify", "check", "run", "--json").output()).startsWith("{\"ok\":true,");
    }

    @Test
    void aBrokenPromiseIsProvenAndFails() throws Exception {
        Files.writeString(Files.createDirectory(temporary.resolve("bad")).resolve("a.jsonl"), LOST_WRITE);
        Command.Ended checked = tidemark("verify", "check", "bad").run(PATIENCE);
        assertThat(checked.exitCode()).isEqualTo(1);
        assertThat(checked.out()).contains("lost-write, 1 time", "record 0 of writer at offset 0",
                "a.jsonl operation 1: writer send, 0.000 s to 0.000 s: ok; sent 1099511627776 to t-0 at offset 0",
                "The cluster violated its guarantees 1 time.");
    }

    @Test
    void aClientProcessEndsWithItsInputAndAKilledOneLeavesItsHistory() throws Exception {
        try (Admin admin = admin()) {
            admin.createTopics(List.of(new NewTopic("load", Optional.of(2), Optional.empty()))).all().get();
        }
        Files.createDirectory(temporary.resolve("load"));
        Process orderly = start("client", "10000", "--workload", "idempotent");
        Process killed = start("client", "20000", "--workload", "transactions");
        awaitOperations(killed, "20000");
        killed.destroyForcibly().waitFor();
        awaitOperations(orderly, "10000");
        orderly.getOutputStream().close();
        assertThat(exitCode(orderly)).isZero();
        assertThat(exitCode(start("final-read", "30000"))).isZero();
        assertThat(tidemark("verify", "check", "load").output())
                .contains("No anomalies");
    }

    /** Starts a process with a pipe as its input. */
    private Process start(String command, String firstClient, String... more) throws IOException {
        return tidemark("verify", command, "--topics", "load", "--history", "load/" + firstClient + ".jsonl",
                "--first-client", firstClient).with(more)
                .start(temporary.resolve(firstClient + ".out"), temporary.resolve(firstClient + ".err"));
    }

    private int exitCode(Process process) throws InterruptedException {
        try {
            assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }

    private void awaitOperations(Process process, String firstClient) throws Exception {
        Path file = temporary.resolve("load/" + firstClient + ".jsonl");
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!Files.exists(file)
                || Files.readString(file).lines().filter(each -> each.contains("\"ok\"")).count() < 10) {
            assertThat(process.isAlive()).isTrue();
            assertThat(System.nanoTime()).isLessThan(deadline);
            process.waitFor(50, TimeUnit.MILLISECONDS);
        }
    }
}
