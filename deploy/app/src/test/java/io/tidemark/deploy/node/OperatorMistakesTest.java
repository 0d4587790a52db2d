package io.tidemark.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.broker.node.Node;
import io.tidemark.broker.node.NodeEnvironment;
import io.tidemark.cli.cluster.ConnectionOptions;
import io.tidemark.common.admin.access.QuotaEntities;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.deploy.Tidemark;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs commands against a node, with names that match nobody, untidy files, and a topic that disappears. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OperatorMistakesTest {
    private Path root;
    private Path clientFile;
    private Node node;

    private record Outcome(int exitCode, String output) {}

    @BeforeAll
    void startNode(@TempDir Path directory) throws Exception {
        root = directory;
        int port;
        int controllerPort;
        try (ServerSocket one = new ServerSocket(0); ServerSocket two = new ServerSocket(0)) {
            port = one.getLocalPort();
            controllerPort = two.getLocalPort();
        }
        clientFile = Files.writeString(root.resolve("client.properties"),
                "bootstrap.servers=127.0.0.1:" + port + " \n");
        Path file = Files.writeString(root.resolve("server.properties"), """
                controller.quorum.voters=1@127.0.0.1:%2$d
                listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:ANONYMOUS
                offsets.topic.num.partitions=1
                group.initial.rebalance.delay.ms=0
                """.formatted(port, controllerPort));
        node = new Node(new ConfigLoader(OsDisk.INSTANCE, root).load(file).config(),
                new NodeEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE, SystemRandomness.INSTANCE,
                        IllegalStateException::new, LogLevels.NONE, "1.0", new StopRequest()));
        node.start();
        runOk("users|add|carl|--generate");
    }

    @AfterAll
    void stopNode() throws InterruptedException {
        node.stop();
    }

    @ParameterizedTest
    @CsvSource({"acls|add|-o|Read|-t|a|-u|user:carl,matches no client",
        "acls|add|-o|Read|-t|a|-u|carl|--host|localhost,host matches no client",
        "acls|add|-o|Read|-t|a*|-u|carl,matches no topic",
        "acls|add|-o|Read|-t|*|--prefixed|-u|carl,no wildcard",
        "acls|add|-o|Read|-t|a|-u|User:,is empty", "quotas|set|--user|*|producer_byte_rate=1,no wildcard",
        "quotas|set|--client|<default>|producer_byte_rate=1,no wildcard",
        "quotas|set|--user|USER:carl|producer_byte_rate=1,matches no client",
        "users|add|User:dora|--generate,cannot be the name", "users|add|dora |--generate,cannot be the name",
        "elect|unclean|--yes,--all-topics", "elect|unclean|--all-topics|-t|a,either"})
    void whatCannotBeMeantIsRefused(String command, String reason) {
        Outcome outcome = run(command);

        assertThat(outcome.exitCode()).isNotZero();
        assertThat(outcome.output()).contains(reason);
    }

    @Test
    void blanksAndTheTypeOfAUserAreRemoved() {
        assertThat(runOk("acls|add|-u|User: carl |-o|Read|-g|billing\u00a0|--host| 10.0.0.1"))
                .doesNotContain("Warning");
        assertThat(runOk("acls|list|-u|carl|-g|billing|--json")).contains("\"User:carl\"", "\"10.0.0.1\"");

        assertThat(runOk("quotas|set|--user|User:carl |producer_byte_rate=1"))
                .startsWith("Changed user carl:");
        assertThat(runOk("quotas|remove|--user|User:carl|producer_byte_rate"))
                .startsWith("Changed user carl:");
    }

    @Test
    void aQuotaThatMatchesNobodyCanStillBeRemoved() throws Exception {
        ClientQuotaEntity entity = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "User:erik"));
        try (ClusterClient cluster = ConnectionOptions.of(null, clientFile).connect()) {
            QuotaEntities.alter(cluster, entity,
                    List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1.0)), false);
            assertThat(QuotaEntities.warnings(cluster, entity)).singleElement().asString()
                    .contains("does not apply to user erik");

            runOk("quotas|remove|--user|User:erik|producer_byte_rate");

            assertThat(QuotaEntities.of(cluster, entity)).isEmpty();
        }
    }

    @Test
    void aGrantThatMayApplyToNobodyGetsAWarning() {
        String warning = "Warning: There is no SCRAM user 'karl' (did you mean 'carl'?)";

        assertThat(runOk("acls|add|-u|karl|-o|Read|-t|a")).contains("Added 1 ACL", warning);
        assertThat(runOk("quotas|set|--user|karl|producer_byte_rate=1")).contains(warning);
        assertThat(runOk("acls|add|-u|carl|-o|Read|-g|team*")).contains("is no wildcard");
        assertThat(runOk("acls|add|-u|*|-u|CN=app|-u|ANONYMOUS|-o|Read|-t|a")).doesNotContain("Warning");
    }

    @Test
    void anUncleanElectionCanBeForAllTopics() {
        assertThat(runOk("elect|unclean|--all-topics")).contains("Every partition has a leader");
    }

    @Test
    void aConsumerEndsWhenItsTopicIsDeleted() throws Exception {
        runOk("topics|create|brief");
        runOk("produce|brief|" + Files.writeString(root.resolve("lines"), "pear\n"));
        CountDownLatch printed = new CountDownLatch(1);
        StringWriter output = new StringWriter() {
            @Override
            public void flush() {
                if (toString().contains("pear"))
                    printed.countDown();
            }
        };
        CompletableFuture<Outcome> consumed = CompletableFuture
                .supplyAsync(() -> run("consume|brief|--group|g", output));
        printed.await();

        runOk("topics|delete|brief|--yes");

        assertThat(consumed.get().exitCode()).isOne();
        assertThat(consumed.get().output()).contains("'brief' was deleted while it was read");
    }

    /** @param command its words, with a bar between them */
    private Outcome run(String command) {
        return run(command, new StringWriter());
    }

    private Outcome run(String command, StringWriter output) {
        PrintWriter out = new PrintWriter(output);
        int exitCode = Tidemark.run((command + "|--command-config|" + clientFile).split("\\|", -1), Map.of(),
                out, out);
        return new Outcome(exitCode, output.toString());
    }

    private String runOk(String command) {
        Outcome outcome = run(command);
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        return outcome.output();
    }
}
