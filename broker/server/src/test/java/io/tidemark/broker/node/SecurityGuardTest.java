package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.replication.directory.MetaProperties;
import io.tidemark.sim.FailingFaultHandler;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class SecurityGuardTest {
    private static final String REMOVAL = "allow.security.removal=true\n";
    private static final String AUTHORIZER = """
            authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
            super.users=User:ANONYMOUS
            """;
    private static final String SECURED = AUTHORIZER + """
            listeners=CLIENTS://:9092,BROKERS://:9094,CONTROLLER://:9093
            listener.security.protocol.map=CLIENTS:SASL_SSL,BROKERS:SSL,CONTROLLER:SSL
            inter.broker.listener.name=BROKERS
            listener.name.brokers.ssl.client.auth=required
            ssl.truststore.location=/ca.pem
            """;

    @TempDir
    Path root;

    private int clientPort;
    private int controllerPort;

    @BeforeEach
    void choosePorts() throws IOException {
        Files.createDirectory(root.resolve("data"));
        try (ServerSocket one = new ServerSocket(0); ServerSocket other = new ServerSocket(0)) {
            clientPort = one.getLocalPort();
            controllerPort = other.getLocalPort();
        }
    }

    private NodeConfig config(String lines) throws IOException, ConfigException {
        Path file = Files.writeString(root.resolve("server.properties"),
                "log.dirs=" + root.resolve("data") + "\n" + lines);
        return new ConfigLoader(OsDisk.INSTANCE, root).load(file).config();
    }

    private SecurityGuard guard(String lines) throws IOException, ConfigException {
        return new SecurityGuard(config(lines), OsDisk.INSTANCE);
    }

    private void store(String lines) throws IOException, ConfigException {
        Files.writeString(root.resolve("data").resolve(MetaProperties.FILE_NAME), "");
        guard(lines).storeProtections();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            authorizer.*\\nsuper.*      | ''                     | authorizer.class.name
            CLIENTS:SASL_SSL           | CLIENTS:SSL            | logins on CLIENTS
            CLIENTS:SASL_SSL           | CLIENTS:SASL_PLAINTEXT | TLS on CLIENTS
            CONTROLLER:SSL             | CONTROLLER:PLAINTEXT   | TLS on CONTROLLER
            .*ssl.client.auth.*        | ''                     | required client certificates on BROKERS
            ssl.truststore.*           | ''                     | a truststore for BROKERS
            (?s).+                     | ''                     | logins on CLIENTS
            """)
    void aFileThatLostAProtectionIsRefusedUnlessItAllowsTheRemoval(String lost, String instead, String named)
            throws Exception {
        store(SECURED);
        String weaker = SECURED.replaceAll(lost, instead);

        assertThatThrownBy(guard(weaker)::check).hasMessageContainingAll(named, "allow.security.removal");
        assertThatCode(guard(weaker + REMOVAL)::check).doesNotThrowAnyException();
    }

    @Test
    void aRemovalMustBeAllowedForOneStartOnly() throws Exception {
        store(SECURED);
        store(REMOVAL);

        assertThatCode(guard("")::check).doesNotThrowAnyException();
    }

    @Test
    void securityMayBeAddedAndSecuredListenersRenamed() throws Exception {
        store("");
        assertThatCode(guard(SECURED)::check).doesNotThrowAnyException();

        store(SECURED);
        assertThatCode(guard(SECURED.replace("CLIENTS", "APPS"))::check).doesNotThrowAnyException();
    }

    @Test
    void aNodeDoesNotStartWithoutItsAuthorizerOrWithIgnoredAcls() throws Exception {
        run(AUTHORIZER, this::addAcl);
        assertThatThrownBy(() -> run("", () -> {})).hasMessageContaining("last ran with");

        Files.delete(root.resolve("data").resolve(SecurityGuard.FILE_NAME));
        assertThatThrownBy(guard(listeners(""))::check).hasMessageContaining("has ACLs");
        assertThatThrownBy(() -> run("", () -> {})).isInstanceOf(NodeStartException.class)
                .hasMessageContaining("has ACLs");
        assertThatCode(() -> run(REMOVAL, () -> {})).doesNotThrowAnyException();
    }

    @Test
    void onlyABrokerThatHasServedBeforeMayLackTheAuthorizerOfOthers() throws Exception {
        ClusterImage image = ClusterImage.EMPTY
                .replay(Events.registeredWith(2, 20,
                        "authorizer.class.name=" + SecurityKeys.STANDARD_AUTHORIZER));
        assertThatThrownBy(() -> guard("").requireAuthorizerFor(image))
                .hasMessageContaining("Other brokers have");
        assertThatCode(() -> guard(REMOVAL).requireAuthorizerFor(image)).doesNotThrowAnyException();

        store("");
        assertThatCode(() -> guard("").requireAuthorizerFor(image)).doesNotThrowAnyException();
    }

    @Test
    void withoutTheStoredListTheLastRegistrationShowsTheLogins() throws Exception {
        run("""
                listeners=PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d,SASL_PLAINTEXT://127.0.0.1:0
                listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT
                sasl.enabled.mechanisms=SCRAM-SHA-512
                """
                .formatted(clientPort, controllerPort), () -> {});
        Files.delete(root.resolve("data").resolve(SecurityGuard.FILE_NAME));

        assertThatThrownBy(guard(listeners(""))::check).hasMessageContaining("logins on SASL_PLAINTEXT");
    }

    @Test
    void aStartClosesAnExistingLogDirectoryToOtherAccounts() throws Exception {
        Path data = Files.setPosixFilePermissions(root.resolve("data"),
                PosixFilePermissions.fromString("rwxr-xr-x"));

        run("", () -> {});

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data))).isEqualTo("rwxr-x---");
    }

    private String listeners(String more) {
        return """
                controller.quorum.voters=1@127.0.0.1:%2$d
                listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
                num.shards=1
                """.formatted(clientPort, controllerPort) + more;
    }

    private void run(String lines, Runnable whileServing) throws Exception {
        Node node = new Node(config(listeners(lines)),
                new NodeEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE, SystemRandomness.INSTANCE,
                        new FailingFaultHandler(), LogLevels.NONE, "1.0", new StopRequest()));
        try {
            node.start();
            whileServing.run();
        } finally {
            node.stop();
        }
    }

    private void addAcl() {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + clientPort))) {
            assertThat(admin.createAcls(List.of(new AclBinding(
                    new ResourcePattern(ResourceType.TOPIC, "payroll", PatternType.LITERAL),
                    new AccessControlEntry("User:hr", "*", AclOperation.READ, AclPermissionType.ALLOW))))
                    .all()).succeedsWithin(Duration.ofSeconds(30));
        }
    }
}
