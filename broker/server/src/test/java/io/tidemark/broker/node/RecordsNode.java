package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.sim.FailingFaultHandler;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** A node that serves records over HTTP, with passwords and ACLs. Each user's password is its name. */
final class RecordsNode {
    static final String V2_JSON = "application/vnd.kafka.json.v2+json";
    static final String V2_TEXT = "application/vnd.kafka.text.v2+json";
    static final String JSON = "application/json";
    static final String ROOT = "root";
    private static final ObjectMapper MAPPER = new ObjectMapper();

    record Answer(int status, String text, java.net.http.HttpHeaders headers) {
        JsonNode json() throws IOException {
            return MAPPER.readTree(text);
        }

        JsonNode ok() throws IOException {
            assertThat(status).as(text).isEqualTo(200);
            return json();
        }

        void assertFails(int expectedStatus, String message) {
            assertThat(status).as(text).isEqualTo(expectedStatus);
            assertThat(text).contains(message);
        }
    }

    final Admin admin;
    final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final List<Integer> ports = new ArrayList<>();
    private final Node node;

    RecordsNode(Path root) throws Exception {
        this(root, "");
    }

    /** @param more further lines of its file */
    RecordsNode(Path root, String more) throws Exception {
        try (ServerSocket one = new ServerSocket(0);
                ServerSocket two = new ServerSocket(0);
                ServerSocket three = new ServerSocket(0);
                ServerSocket four = new ServerSocket(0)) {
            Stream.of(one, two, three, four).map(ServerSocket::getLocalPort).forEach(ports::add);
        }
        String settings = """
                process.roles=broker,controller
                node.id=1
                controller.quorum.voters=1@127.0.0.1:%3$d
                controller.listener.names=CONTROLLER
                listeners=CLIENTS://127.0.0.1:%1$d,BROKERS://127.0.0.1:%2$d,CONTROLLER://127.0.0.1:%3$d
                listener.security.protocol.map=CONTROLLER:PLAINTEXT,CLIENTS:SASL_PLAINTEXT,BROKERS:PLAINTEXT
                inter.broker.listener.name=BROKERS
                sasl.enabled.mechanisms=PLAIN
                listener.name.clients.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule \
                required user_root="root" user_ann="ann" user_bob="bob" user_slow="slow";
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:root;User:slow;User:ANONYMOUS
                transaction.state.log.num.partitions=1
                offsets.topic.num.partitions=1
                share.coordinator.state.topic.num.partitions=1
                group.share.min.record.lock.duration.ms=1000
                http.listener=http://127.0.0.1:%4$d
                http.records.enable=true
                log.dirs=%5$s
                """
                .formatted(ports.get(0), ports.get(1), ports.get(2), ports.get(3), root.resolve("data"));
        node = new Node(
                new ConfigLoader(OsDisk.INSTANCE, root)
                        .load(Files.writeString(root.resolve("server.properties"), settings + more)).config(),
                new NodeEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE, SystemRandomness.INSTANCE, faults,
                        LogLevels.NONE, "1.0", new StopRequest()));
        node.start();
        admin = Admin.create(clientSettings());
    }

    /** Returns the settings of a native client with all rights, which the caller may change. */
    Map<String, Object> clientSettings() {
        return new HashMap<>(Map.of("bootstrap.servers", "127.0.0.1:" + ports.get(1)));
    }

    void createTopic(String name, int partitions, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1).configs(configs))).all().get();
    }

    static AclBinding acl(String user, AclOperation operation, ResourceType type, String name) {
        return new AclBinding(new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }

    URI url(String path) {
        return URI.create("http://127.0.0.1:" + ports.get(3) + path);
    }

    HttpRequest.Builder request(String user, String path) {
        return HttpRequest.newBuilder(url(path)).header(
                "Authorization",
                "Basic " + Base64.getEncoder()
                        .encodeToString((user + ":" + user).getBytes(StandardCharsets.UTF_8)));
    }

    CompletableFuture<Answer> send(HttpRequest.Builder request) {
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(
                        response -> new Answer(response.statusCode(), response.body(), response.headers()));
    }

    Answer get(String user, String path) {
        return send(request(user, path)).join();
    }

    CompletableFuture<Answer> startPost(String user, String path, String type, String body) {
        return send(request(user, path).header("Content-Type", type)
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    Answer post(String user, String path, String type, String body) {
        return startPost(user, path, type, body).join();
    }

    /** Writes texts to a partition. */
    void write(String topic, int partition, String... values) throws IOException {
        post(ROOT, "/topics/" + topic + "/partitions/" + partition, V2_TEXT, Stream.of(values)
                .map(each -> "{\"value\":\"" + each + "\"}")
                .collect(Collectors.joining(",", "{\"records\":[", "]}")))
                .ok();
    }

    static List<String> texts(JsonNode page) {
        return page.path("records").valueStream().map(each -> each.at("/value/data").asText()).toList();
    }

    void stop() throws InterruptedException {
        http.shutdownNow();
        admin.close();
        node.stop();
        faults.assertNothingBroken();
    }
}
