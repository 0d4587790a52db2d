package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.sasl.SampleLoginPlugins;
import io.tidemark.common.sasl.SampleLoginPlugins.EmployeeBuilder;
import io.tidemark.common.sasl.SampleLoginPlugins.UserDirectory;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.common.tls.TestAuthority;
import io.tidemark.sim.FailingFaultHandler;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node with a principal builder and callback handlers on each kind of listener. */
@Timeout(180)
class LoginPluginsTest {
    private static final TestAuthority AUTHORITY = new TestAuthority("authority");
    private static final String PLAIN = PlainLoginModule.class.getName() + " required";
    private static final int LOGIN_THREADS = 16;

    @TempDir
    Path root;

    private final Map<String, String> addresses = new TreeMap<>();
    private final Map<String, String> protocols = new TreeMap<>(
            Map.of("OPEN", "PLAINTEXT", "BROKEN", "PLAINTEXT",
                    "TLS", "SSL", "USERS", "SASL_PLAINTEXT", "OTHERS", "SASL_SSL"));
    private final List<Admin> clients = new ArrayList<>();
    private String stores = "";
    private @Nullable Node node;

    private void start(String controllerProtocol, String superUser) throws Exception {
        protocols.put("CONTROLLER", controllerProtocol);
        chooseAddresses();
        stores = AUTHORITY.settings(root, AUTHORITY.issue("CN=node"));
        Path file = Files.writeString(root.resolve("server.properties"),
                stores + """
                        controller.quorum.voters=1@%1$s
                        listeners=%2$s
                        listener.security.protocol.map=%3$s
                        inter.broker.listener.name=OPEN
                        num.shards=1
                        ssl.client.auth=required
                        listener.name.others.ssl.client.auth=none
                        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                        super.users=User:%4$s
                        delegation.token.secret.key=secret
                        sasl.enabled.mechanisms=PLAIN
                        sasl.mechanism.controller.protocol=PLAIN
                        principal.builder.class=%5$s
                        sasl.server.callback.handler.class=%6$s
                        listener.name.controller.plain.sasl.client.callback.handler.class=%6$s
                        listener.name.controller.plain.sasl.jaas.config=%7$s;
                        directory.password=secret
                        """.formatted(addresses.get("CONTROLLER"), join(addresses, "://"),
                        join(protocols, ":"), superUser,
                        EmployeeBuilder.class.getName(), UserDirectory.class.getName(), PLAIN));
        node = new Node(new ConfigLoader(OsDisk.INSTANCE, root).load(file).config(),
                new NodeEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE, SystemRandomness.INSTANCE,
                        new FailingFaultHandler(), LogLevels.NONE, "1.0", new StopRequest()));
        node.start();
    }

    private void chooseAddresses() throws IOException {
        List<ServerSocket> taken = new ArrayList<>();
        for (String listener : protocols.keySet()) {
            taken.add(new ServerSocket(0));
            addresses.put(listener, "127.0.0.1:" + taken.getLast().getLocalPort());
        }
        for (ServerSocket each : taken)
            each.close();
    }

    private static String join(Map<String, String> values, String separator) {
        return values.entrySet().stream().map(each -> each.getKey() + separator + each.getValue())
                .collect(Collectors.joining(","));
    }

    @AfterEach
    void stop() throws InterruptedException {
        clients.forEach(client -> client.close(Duration.ZERO));
        if (node != null)
            node.stop();
    }

    private Admin client(String listener, String user) throws IOException {
        Properties settings = new Properties();
        settings.load(new StringReader(stores + """
                bootstrap.%s=%s
                security.protocol=%s
                ssl.endpoint.identification.algorithm=
                sasl.mechanism=PLAIN
                sasl.jaas.config=%s username="%s" password="secret";
                """.formatted(listener.equals("CONTROLLER") ? "controllers" : "servers",
                addresses.get(listener),
                protocols.get(listener), PLAIN, user)));
        clients.add(Admin.create(settings));
        return clients.getLast();
    }

    /** The refusal of a request names the principal. */
    private static void assertPrincipal(Admin client, String name) {
        assertThatThrownBy(() -> client.describeAcls(AclBindingFilter.ANY).values().get())
                .hasMessageContaining("User:" + name + " may not");
    }

    @Test
    void theBuilderNamesTheClientsOfEachProtocol() throws Exception {
        start("SASL_SSL", "node@SASL_SSL");

        assertPrincipal(client("OPEN", ""), "ANONYMOUS@PLAINTEXT");
        assertPrincipal(client("TLS", ""), "CN=node@SSL");
        assertPrincipal(client("USERS", "ann"), "ann@SASL_PLAINTEXT");
        assertThat(client("OTHERS", "ann").createDelegationToken().delegationToken().get().tokenInfo()
                .ownerAsString())
                .isEqualTo("User:ann@SASL_SSL");
        try (Socket refused = connect("BROKEN")) {
            assertThat(refused.getInputStream().readAllBytes()).isEmpty();
        }
    }

    @Test
    void aHandlerThatHangsDelaysOnlyTheLoginsOfItsListener() throws Exception {
        start("SSL", "CN=node@SSL");
        Admin connected = client("USERS", "ann");
        assertPrincipal(connected, "ann@SASL_PLAINTEXT");

        List<Socket> hanging = new ArrayList<>();
        try {
            for (int count = 0; count < 2 * LOGIN_THREADS; count++)
                hanging.add(beginHangingLogin());
            for (Socket each : hanging)
                assertThat(each.getInputStream().readAllBytes()).as("closed without an answer").isEmpty();
            assertThat(SampleLoginPlugins.HANGING.getQueueLength()).isEqualTo(LOGIN_THREADS);

            assertPrincipal(connected, "ann@SASL_PLAINTEXT");
            assertPrincipal(client("OTHERS", "bob"), "bob@SASL_SSL");
            assertThat(client("CONTROLLER", "").describeMetadataQuorum().quorumInfo().get().leaderId())
                    .isOne();
        } finally {
            SampleLoginPlugins.HANGING.release(LOGIN_THREADS);
            for (Socket each : hanging)
                each.close();
        }
        assertPrincipal(client("USERS", "bob"), "bob@SASL_PLAINTEXT");
    }

    private Socket connect(String listener) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(),
                URI.create("//" + addresses.get(listener)).getPort());
        socket.setSoTimeout(60_000);
        return socket;
    }

    /** Sends version 0 of SaslHandshake, after which a token needs no header. */
    private Socket beginHangingLogin() throws IOException {
        Socket socket = connect("USERS");
        send(socket, "\0\21" + "\0".repeat(9) + "\5PLAIN");
        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.skipNBytes(in.readInt());
        send(socket, "\0hang\0secret");
        return socket;
    }

    private static void send(Socket socket, String frame) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + frame.length()).putInt(frame.length())
                        .put(frame.getBytes(StandardCharsets.US_ASCII)).array());
    }
}
