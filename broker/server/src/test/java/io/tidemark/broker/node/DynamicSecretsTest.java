package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.controller.storage.ImageFile;
import io.tidemark.sim.FailingFaultHandler;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sets a password from a config provider on a running node, and restarts it. */
@Timeout(120)
class DynamicSecretsTest {
    private static final String JAAS = "listener.name.clients.plain.sasl.jaas.config";
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"
            + " username=\"admin\" password=\"%1$s\" user_admin=\"%1$s\";";
    private static final String PLACEHOLDER = "${env:ADMIN}";

    @TempDir
    Path root;

    private int clientPort;
    private @Nullable Node node;

    @BeforeEach
    void writeFile() throws Exception {
        try (ServerSocket one = new ServerSocket(0); ServerSocket other = new ServerSocket(0)) {
            clientPort = one.getLocalPort();
            Files.writeString(root.resolve("server.properties"), """
                    controller.quorum.voters=1@127.0.0.1:%2$d
                    listeners=CLIENTS://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
                    listener.security.protocol.map=CONTROLLER:PLAINTEXT,CLIENTS:SASL_PLAINTEXT
                    inter.broker.listener.name=CLIENTS
                    sasl.enabled.mechanisms=PLAIN
                    sasl.mechanism.inter.broker.protocol=PLAIN
                    %3$s=%4$s
                    config.providers=env
                    config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
                    config.providers.env.param.allowlist.pattern=ADMIN
                    """.formatted(clientPort, other.getLocalPort(), JAAS, LOGIN.formatted("first")));
        }
    }

    private void restart(Map<String, String> environment) throws Exception {
        stop();
        Node started = new Node(
                new ConfigLoader(OsDisk.INSTANCE, root, environment).load(root.resolve("server.properties"))
                        .config(),
                new NodeEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE, SystemRandomness.INSTANCE,
                        new FailingFaultHandler(), LogLevels.NONE, "1.0", new StopRequest()));
        node = started;
        started.start();
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (node != null)
            node.stop();
        node = null;
    }

    private Admin admin(String password) {
        return Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + clientPort, "security.protocol",
                "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "sasl.jaas.config", LOGIN.formatted(password)));
    }

    private static void set(Admin admin, String key, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "1"),
                List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)))).all()
                .get();
    }

    private boolean logsIn(String password) throws InterruptedException {
        try (Admin admin = admin(password)) {
            return !admin.describeCluster().nodes().get().isEmpty();
        } catch (ExecutionException e) {
            assertThat(e).hasCauseInstanceOf(SaslAuthenticationException.class);
            return false;
        }
    }

    @Test
    void aPlaceholderIsResolvedOrRefusedAndNeverThePassword() throws Exception {
        Map<String, String> environment = Map.of("ADMIN", "second", "OTHER", "hush");
        restart(environment);
        try (Admin admin = admin("first")) {
            assertThatThrownBy(() -> set(admin, JAAS, LOGIN.formatted("${env:OTHER}")))
                    .hasMessageContaining("has no value");
            assertThatThrownBy(() -> set(admin, JAAS, PLACEHOLDER))
                    .hasMessageContaining("the log of broker 1");
            assertThatThrownBy(() -> set(admin, "listener.name.clients.ssl.keystore.location", PLACEHOLDER))
                    .hasMessageContaining("only secrets");
            assertThatThrownBy(() -> set(admin, "principal.builder.class", "com.example.Builder"))
                    .hasMessageContaining("set it in their files");
            set(admin, JAAS, LOGIN.formatted(PLACEHOLDER));
        }
        restart(environment);
        assertThat(logsIn("first")).isFalse();
        assertThat(logsIn(PLACEHOLDER)).isFalse();
        assertThat(logsIn("second")).isTrue();
        assertThatThrownBy(() -> restart(Map.of())).isInstanceOf(NodeStartException.class)
                .hasMessageContaining(JAAS);
    }

    @Test
    void onlyTheOwnerMayReadTheMetadataAlsoThatOfAnEarlierVersion() throws Exception {
        restart(Map.of());
        stop();
        assertThat(metadataFiles()).hasSizeGreaterThan(2).filteredOn(file -> file.toString().endsWith(".log"))
                .isNotEmpty().allSatisfy(DynamicSecretsTest::assertPrivate);
        for (Path each : metadataFiles())
            Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxr-xr-x"));
        restart(Map.of());
        stop();
        assertThat(metadataFiles())
                .filteredOn(file -> Files.isDirectory(file) ? file.endsWith("__cluster_metadata-0")
                        : file.toString().endsWith(".log") || file.endsWith(ImageFile.NAME))
                .hasSizeGreaterThan(1).allSatisfy(DynamicSecretsTest::assertPrivate);
    }

    private List<Path> metadataFiles() throws Exception {
        try (Stream<Path> all = Files.walk(root.resolve("data/__cluster_metadata-0"))) {
            return all.toList();
        }
    }

    private static void assertPrivate(Path path) throws Exception {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path))).as("%s", path)
                .endsWith("------");
    }
}
