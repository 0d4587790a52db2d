package io.tidemark.deploy.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.broker.node.Node;
import io.tidemark.broker.node.NodeEnvironment;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.sasl.SampleLoginPlugins.UserDirectory;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.deploy.Tidemark;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Removes users and disconnects clients with the commands, while these are connected to a node. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RevocationTest {
    private static final String PLAIN_USERS = "listener.name.clients.plain.sasl.jaas.config="
            + "org.apache.kafka.common.security.plain.PlainLoginModule required user_staying=\"secret\"";
    private static final int PATIENCE_MS = 10_000;

    private int clientPort;
    private int adminPort;
    private int httpPort;
    private int pluginPort;
    private Path password;
    private Node node;

    private record Outcome(int exitCode, String output) {}

    /** Builds principals of another type than User. */
    public static final class ServiceBuilder extends DefaultKafkaPrincipalBuilder {
        public ServiceBuilder() {
            super(null, null);
        }

        @Override
        public KafkaPrincipal build(AuthenticationContext context) {
            return new KafkaPrincipal("Service", super.build(context).getName());
        }
    }

    @BeforeAll
    void startNode(@TempDir Path root) throws Exception {
        int controllerPort;
        try (ServerSocket one = new ServerSocket(0);
                ServerSocket two = new ServerSocket(0);
                ServerSocket three = new ServerSocket(0);
                ServerSocket four = new ServerSocket(0);
                ServerSocket five = new ServerSocket(0)) {
            pluginPort = five.getLocalPort();
            clientPort = one.getLocalPort();
            adminPort = two.getLocalPort();
            httpPort = three.getLocalPort();
            controllerPort = four.getLocalPort();
        }
        password = Files.writeString(root.resolve("password"), "secret\n");
        Path file = Files.writeString(root.resolve("server.properties"),
                """
                        controller.quorum.voters=1@127.0.0.1:%3$d
                        listeners=CLIENTS://127.0.0.1:%1$d,PLAINTEXT://127.0.0.1:%2$d,CONTROLLER://127.0.0.1:%3$d,LDAP://127.0.0.1:%6$d
                        listener.security.protocol.map=CLIENTS:SASL_PLAINTEXT,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,LDAP:SASL_PLAINTEXT
                        listener.name.ldap.sasl.enabled.mechanisms=PLAIN
                        listener.name.ldap.plain.sasl.server.callback.handler.class=%7$s
                        listener.name.ldap.principal.builder.class=%8$s
                        directory.password=secret
                        http.security.listener.name=CLIENTS
                        sasl.enabled.mechanisms=SCRAM-SHA-512,PLAIN
                        %5$s user_leaving="secret";
                        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                        super.users=User:ANONYMOUS
                        allow.everyone.if.no.acl.found=true
                        http.listener=http://:%4$d
                        http.records.enable=true
                        """
                        .formatted(clientPort, adminPort, controllerPort, httpPort, PLAIN_USERS, pluginPort,
                                UserDirectory.class.getName(), ServiceBuilder.class.getName()));
        node = new Node(new ConfigLoader(OsDisk.INSTANCE, root).load(file).config(),
                new NodeEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE, SystemRandomness.INSTANCE,
                        IllegalStateException::new, LogLevels.NONE, "1.0", new StopRequest()));
        node.start();
        runOk("topics", "create", "orders");
    }

    @AfterAll
    void stopNode() throws InterruptedException {
        node.stop();
    }

    @Test
    void aRemovedUserLosesItsConnectionsAndStreamsAndOthersKeepTheirs() throws Exception {
        addUser("ann");
        try (Admin ann = connect("ann"); Socket stream = stream("ann"); Socket _ = stream("staying")) {
            runOk("users", "remove", "ann");

            assertEnds(stream);
            assertThatThrownBy(() -> ann.listTopics().names().get())
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
            assertThat(runOk("clients", "disconnect", "--user", "staying"))
                    .isEqualTo("Closed 1 connection\n");
        }
    }

    @Test
    void aUserThatIsRemovedFromTheJaasLineLosesItsStream() throws Exception {
        try (Socket stream = stream("leaving")) {
            runOk("configs", "set", "--broker", "1", PLAIN_USERS + ";");

            assertEnds(stream);
        }
    }

    @Test
    void aNewPasswordEndsNothingUntilTheClientsAreDisconnected() throws Exception {
        addUser("bob");
        try (Admin bob = connect("bob"); Socket stream = stream("bob")) {
            runOk("users", "set-password", "bob", "--generate");
            assertThat(runOk("clients", "disconnect", "--user", "bob", "--address", "192.0.2.1"))
                    .isEqualTo("Closed 0 connections\n");
            assertThat(runOk("clients", "disconnect", "--client-id", "bob", "--dry-run"))
                    .matches("This would close [1-9] connections?\n");
            assertThat(bob.listTopics().names().get()).contains("orders");

            runOk("clients", "disconnect", "--user", "bob");

            assertEnds(stream);
            assertThatThrownBy(() -> bob.listTopics().names().get())
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
        }
    }

    @Test
    void aUserOfAPluginIsDisconnectedByItsName() throws Exception {
        try (Admin billing = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + pluginPort,
                "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"billing\""
                        + " password=\"secret\";"))) {
            billing.listTopics().names().get();

            assertThat(runOk("clients", "disconnect", "--user", "billing"))
                    .matches("Closed [1-9] connections?\n");
        }
    }

    @Test
    void aDisconnectNeedsAValidSelection() {
        assertThat(run("clients", "disconnect").output()).contains("--user, --address or --client-id");
        assertThat(run("clients", "disconnect", "--address", "kafka-1").output())
                .contains("must be an IP address");
    }

    @Test
    void aPurgeShowsItsEffectFirstAndLeavesOtherUsersAlone() {
        addUser("carl");
        for (String user : new String[] {"carl", "carla"}) {
            runOk("acls", "add", "--user", user, "--operation", "Read", "--topic", "of-" + user);
            runOk("quotas", "set", "--user", user, "producer_byte_rate=1000");
        }

        Outcome shown = run("users", "remove", "carl", "--purge");
        assertThat(shown.exitCode()).isOne();
        assertThat(shown.output()).contains("its password, 1 ACL and 1 quota",
                "user carl: producer_byte_rate",
                "No other ACL names topic of-carl,", "--yes");
        assertThat(runOk("users", "list")).contains("carl");

        runOk("users", "remove", "carl", "--purge", "--yes");
        for (String kind : new String[] {"users", "acls", "quotas"})
            assertThat(runOk(kind, "list")).doesNotContainPattern("carl\\b");
        assertThat(runOk("users", "remove", "carla", "--purge", "--yes"))
                .contains("removes 1 ACL and 1 quota");
        assertThat(run("users", "remove", "carla", "--purge", "--yes").output()).contains("no user");
    }

    private void addUser(String user) {
        runOk("users", "add", user, "--password-file", password.toString());
    }

    private Admin connect(String user) throws Exception {
        Admin client = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + clientPort, "client.id", user,
                "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "SCRAM-SHA-512", "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user
                        + "\" password=\"secret\";"));
        client.listTopics().names().get();
        return client;
    }

    private Socket stream(String user) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), httpPort);
        socket.setSoTimeout(PATIENCE_MS);
        socket.getOutputStream().write("""
                GET /topics/orders/partitions/0/records?offset=latest HTTP/1.1\r
                Accept: text/event-stream\r
                Authorization: Basic %s\r
                \r
                """.formatted(Base64.getEncoder().encodeToString((user + ":secret").getBytes(UTF_8)))
                .getBytes(UTF_8));
        String status = "HTTP/1.1 200";
        assertThat(socket.getInputStream().readNBytes(status.length())).asString(UTF_8).isEqualTo(status);
        return socket;
    }

    /** The socket's timeout fails the read of a stream that goes on. */
    private static void assertEnds(Socket stream) throws IOException {
        assertThat(stream.getInputStream().readAllBytes()).asString(UTF_8).contains("event: position");
    }

    private Outcome run(String... words) {
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output);
        int exitCode = Tidemark.run(
                Stream.concat(Stream.of(words), Stream.of("-b", "127.0.0.1:" + adminPort))
                        .toArray(String[]::new),
                Map.of(), out, out);
        return new Outcome(exitCode, output.toString());
    }

    private String runOk(String... words) {
        Outcome outcome = run(words);
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        return outcome.output();
    }
}
