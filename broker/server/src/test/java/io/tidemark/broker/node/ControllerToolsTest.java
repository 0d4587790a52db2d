package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.net.ToolNetwork;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.common.tls.TestAuthority;
import io.tidemark.sim.FailingFaultHandler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's admin client with {@code bootstrap.controllers}, against controllers without any broker (KIP-919). */
@Timeout(120)
class ControllerToolsTest {
    private static final ConfigResource DEFAULTS = new ConfigResource(ConfigResource.Type.BROKER, "");
    private static final String AUTHORIZER = """
            authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
            super.users=User:root;User:ANONYMOUS
            """;
    private static final String LOGIN = "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule"
            + " required username=%s password=%s user_root=secret user_ann=secret;\n";
    private static final AclBinding ANN_ALTERS = new AclBinding(
            new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
            new AccessControlEntry("User:ann", "*", AclOperation.ALTER, AclPermissionType.ALLOW));

    @TempDir
    Path root;

    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final TestAuthority authority = new TestAuthority("cluster");
    private final Map<Integer, Node> nodes = new HashMap<>();
    private final List<AutoCloseable> clients = new ArrayList<>();
    private List<Integer> ports = List.of();

    @BeforeEach
    void findPorts() throws IOException {
        try (var first = new ServerSocket(0);
                var second = new ServerSocket(0);
                var third = new ServerSocket(0)) {
            ports = List.of(first.getLocalPort(), second.getLocalPort(), third.getLocalPort());
        }
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : clients)
            each.close();
        clients.clear();
        for (Node each : nodes.values())
            each.stop();
        nodes.clear();
        faults.assertNothingBroken();
    }

    @Test
    void aToolDescribesAndChangesTheCluster() throws Exception {
        start(1, "");
        Admin admin = admin("");

        assertThat(admin.describeCluster().controller().get().port()).isEqualTo(ports.getFirst());
        assertThat(admin.listPartitionReassignments().reassignments().get()).isEmpty();
        set(admin, DEFAULTS, "log.retention.ms", "7000");
        assertThat(describe(admin, DEFAULTS).get("log.retention.ms").value()).isEqualTo("7000");
        assertThat(describe(admin, broker(0)).get("process.roles").value()).isEqualTo("controller");
        admin.updateFeatures(Map.of("share.version",
                new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE))).all().get();
        assertThat(admin.describeFeatures().featureMetadata().get().finalizedFeatures())
                .containsEntry("share.version", new FinalizedVersionRange((short) 1, (short) 1));
        assertThatThrownBy(() -> admin.unregisterController(0).all().get())
                .hasMessageContaining("is a voter");
        assertThatThrownBy(() -> set(admin, broker(0), "listener.name.controller.ssl.keystore.type", "PEM"))
                .hasMessageContaining("A controller cannot check the TLS and SASL settings");
    }

    @Test
    void aToolFollowsTheActiveController() throws Exception {
        start(3, "");
        Admin early = admin("");
        while (early.describeCluster().nodes().get().size() < 3)
            Thread.onSpinWait();
        Admin admin = admin("");
        int active = admin.describeMetadataQuorum().quorumInfo().get().leaderId();

        Objects.requireNonNull(nodes.remove(active)).stop();

        assertThat(admin.describeMetadataQuorum().quorumInfo().get().leaderId()).isIn(nodes.keySet());
    }

    @Test
    void aControllerThatHasNotCaughtUpRefusesTools() throws Exception {
        start(2, "");
        set(admin(""), DEFAULTS, "log.retention.ms", "7000");
        stop();

        start(1, "controller.quorum.voters=" + voters(2));

        assertThat(connect().isClosed()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SSL", "SASL_PLAINTEXT", "SASL_SSL"})
    void aToolHasTheRightsOfItsPrincipal(String protocol) throws Exception {
        start(1, secured(protocol));
        Admin superUser = admin(client(protocol, "root", "secret"));
        String asAnn = client(protocol, "ann", "secret");
        assertThatThrownBy(() -> admin(asAnn).describeCluster().nodes().get())
                .hasCauseInstanceOf(ClusterAuthorizationException.class);

        superUser.createAcls(List.of(ANN_ALTERS)).all().get();
        Admin ann = admin(asAnn);
        assertThat(ann.describeAcls(AclBindingFilter.ANY).values().get()).containsExactly(ANN_ALTERS);
        assertThatThrownBy(() -> set(ann, DEFAULTS, "log.retention.ms", "1"))
                .hasCauseInstanceOf(ClusterAuthorizationException.class);
        assertThatThrownBy(() -> describe(ann, new ConfigResource(ConfigResource.Type.TOPIC, "orders")))
                .hasCauseInstanceOf(TopicAuthorizationException.class);

        superUser.deleteAcls(List.of(AclBindingFilter.ANY)).all().get();
        assertThatThrownBy(() -> ann.createAcls(List.of(ANN_ALTERS)).all().get())
                .hasCauseInstanceOf(ClusterAuthorizationException.class);
    }

    /** Gives every client the same name. */
    public static final class Guests extends DefaultKafkaPrincipalBuilder {
        public Guests() {
            super(null, null);
        }

        @Override
        public KafkaPrincipal build(AuthenticationContext context) {
            return new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "guest");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAINTEXT", "SSL", "SASL_SSL"})
    void thePrincipalBuilderNamesATool(String protocol) throws Exception {
        start(1, secured(protocol) + "principal.builder.class=" + Guests.class.getName());

        assertThatThrownBy(() -> admin(client(protocol, "root", "secret")).describeCluster().nodes().get())
                .hasMessageContaining("User:guest may not");
    }

    @Test
    void aCertificateWithoutPrincipalDoesNotActAsAnonymous() throws Exception {
        start(1, secured("SSL"));
        Admin admin = admin(client("SSL", "root", "secret"));
        admin.describeCluster().nodes().get();
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(authority.issue("O=unmapped").toKeyManagerFactory().getKeyManagers(),
                new TrustManager[] {authority.trustManager()}, null);
        ByteArrayOutputStream requests = new ByteArrayOutputStream();
        requests.write(RawClient.frame(ApiKeys.API_VERSIONS, (short) 0, 1, new ApiVersionsRequestData()));
        requests.write(RawClient.frame(ApiKeys.CREATE_ACLS, (short) 3, 2,
                new CreateAclsRequestData()
                        .setCreations(List.of(CreateAclsRequest.aclCreation(ANN_ALTERS)))));

        try (Socket socket = tls.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(),
                ports.getFirst())) {
            requests.writeTo(socket.getOutputStream());
            assertThat(socket.getInputStream().readAllBytes()).isEmpty();
        }

        assertThat(admin.deleteAcls(List.of(AclBindingFilter.ANY)).all().get()).isEmpty();
    }

    @Test
    void aToolMustLogIn() throws Exception {
        start(1, secured("SASL_PLAINTEXT"));

        assertThatThrownBy(
                () -> admin(client("SASL_PLAINTEXT", "root", "wrong")).describeCluster().nodes().get())
                .hasCauseInstanceOf(SaslAuthenticationException.class);
        assertClosedBy(
                RawClient.frame(ApiKeys.DESCRIBE_CLUSTER, (short) 1, 2, new DescribeClusterRequestData()));
    }

    @Test
    void aToolNeedsTlsWhileNodesDoNotYet() throws Exception {
        start(1, secured("SSL") + "controller.listener.tls=accepted");
        assertThat(admin(client("SSL", "root", "secret")).describeCluster().nodes().get()).hasSize(1);

        assertThat(connect().isClosed()).isTrue();
    }

    @Test
    void aControllerWithoutAuthorizerIsNoWayAroundTheAcls() throws Exception {
        start(1, AUTHORIZER);
        admin("").createAcls(List.of(ANN_ALTERS)).all().get();
        stop();
        start(1, "");

        assertThatThrownBy(() -> set(admin(""), DEFAULTS, "log.retention.ms", "1"))
                .hasMessageContaining("has no authorizer");
    }

    @Test
    void whatToolsMayDoIsLimited() throws Exception {
        start(1, "");
        Admin admin = admin("");
        List<ConfigResource> groups = IntStream.rangeClosed(0, ControllerTools.MAX_DESCRIBED)
                .mapToObj(each -> new ConfigResource(ConfigResource.Type.GROUP, "g" + each)).toList();

        assertThat(admin.describeConfigs(groups.subList(1, groups.size())).all().get())
                .hasSize(groups.size() - 1);
        assertThatThrownBy(() -> admin.describeConfigs(groups).all().get())
                .hasMessageContaining("up to 1000");
        assertClosedBy(
                RawClient.frame(ApiKeys.BROKER_HEARTBEAT, (short) 1, 2, new BrokerHeartbeatRequestData()));
        assertClosedBy(ByteBuffer.allocate(Integer.BYTES).putInt(ToolNetwork.MAX_FRAME_BYTES + 1).array());
        int open = 0;
        while (open <= ToolNetwork.MAX_CONNECTIONS && !connect().isClosed())
            open++;
        assertThat(open).isBetween(ToolNetwork.MAX_CONNECTIONS / 2, ToolNetwork.MAX_CONNECTIONS);
        assertThat(admin.describeMetadataQuorum().quorumInfo().get().leaderId()).isZero();
    }

    private void assertClosedBy(byte[] bytes) throws IOException {
        RawClient client = connect();
        client.receive();
        client.send(bytes);
        assertThat(client.isClosed()).isTrue();
    }

    /** Connects to the first controller, and sends ApiVersions. */
    private RawClient connect() throws IOException {
        RawClient client = new RawClient(ports.getFirst());
        clients.add(client);
        client.send(RawClient.frame(ApiKeys.API_VERSIONS, (short) 0, 1, new ApiVersionsRequestData()));
        return client;
    }

    private static ConfigResource broker(int id) {
        return new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(id));
    }

    private static void set(Admin admin, ConfigResource resource, String key, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(resource,
                List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)))).all()
                .get();
    }

    private static Config describe(Admin admin, ConfigResource resource) throws Exception {
        return admin.describeConfigs(List.of(resource)).all().get().values().iterator().next();
    }

    private String secured(String protocol) throws IOException {
        return AUTHORIZER + "listener.security.protocol.map=CONTROLLER:" + protocol + "\n"
                + (protocol.endsWith("SSL")
                        ? stores("root") + "ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/\n" : "")
                + "sasl.mechanism.controller.protocol=PLAIN\nlistener.name.controller.plain."
                + LOGIN.formatted("root", "secret");
    }

    /** With a login, the certificate is the super user's, which must not count. */
    private String client(String protocol, String user, String password) throws IOException {
        return "security.protocol=" + protocol + "\nsasl.mechanism=PLAIN\n" + LOGIN.formatted(user, password)
                + stores(protocol.equals("SSL") ? user : "root");
    }

    private String stores(String name) throws IOException {
        return authority.settings(Files.createTempDirectory(root, name), authority.issue("CN=" + name));
    }

    private Admin admin(String settings) throws IOException {
        Properties properties = new Properties();
        properties.load(
                new StringReader("bootstrap.controllers=127.0.0.1:" + ports.getFirst() + "\n" + settings));
        Admin admin = Admin.create(properties);
        clients.add(admin);
        return admin;
    }

    private String voters(int count) {
        return IntStream.range(0, count).mapToObj(id -> id + "@127.0.0.1:" + ports.get(id))
                .collect(Collectors.joining(","));
    }

    private void start(int count, String settings) throws Exception {
        List<Callable<String>> starts = new ArrayList<>();
        for (int id = 0; id < count; id++) {
            Path file = Files.write(root.resolve(id + ".properties"),
                    List.of("process.roles=controller", "node.id=" + id,
                            "controller.quorum.voters=" + voters(count),
                            "listeners=CONTROLLER://127.0.0.1:" + ports.get(id),
                            "log.dirs=" + root.resolve("data-" + id), settings));
            Node node = new Node(new ConfigLoader(OsDisk.INSTANCE, root).load(file).config(),
                    new NodeEnvironment(OsDisk.INSTANCE,
                            SystemClock.INSTANCE, SystemRandomness.INSTANCE, faults, LogLevels.NONE, "1.0",
                            new StopRequest()));
            nodes.put(id, node);
            starts.add(node::start);
        }
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<String> each : threads.invokeAll(starts))
                each.get();
        }
    }
}
