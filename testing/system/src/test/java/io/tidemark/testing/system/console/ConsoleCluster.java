package io.tidemark.testing.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.console.web.Href;
import io.tidemark.common.admin.registry.RestJson;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.Polling;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;

/** Nodes with passwords and ACLs, and a browser at the console of the first. Each user's password is its name. */
final class ConsoleCluster implements AutoCloseable {
    static final int NODES = Integer.getInteger("console.nodes", 3);
    static final String ADMIN = "admin";
    /** Has no right. */
    static final String NOBODY = "nobody";
    private static final String LOGIN = "org.apache.kafka.common.security.%2$sLoginModule required username=\"%1$s\" password=\"%1$s\"%3$s;";

    final TidemarkCluster nodes;
    final Admin admin;
    final Browser browser;
    private final Path directory = Files.createTempDirectory("console");
    final Path backups = Files.createDirectory(directory.resolve("backups"));
    private final List<Integer> httpPorts = FreePorts.take(NODES);
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    ConsoleCluster() throws Exception {
        nodes = TidemarkCluster
                .create(directory, node -> directory.resolve("data-" + node),
                        Path.of(System.getProperty("tidemark.home"), "bin", "tidemark"), NODES,
                        node -> TidemarkCluster.FEW_PARTITIONS
                                + """
                                        listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:SASL_PLAINTEXT
                                        inter.broker.listener.name=PLAINTEXT
                                        sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256
                                        sasl.mechanism.inter.broker.protocol=PLAIN
                                        listener.name.plaintext.plain.sasl.jaas.config=%s
                                        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                                        super.users=User:broker;User:admin;User:ANONYMOUS
                                        group.initial.rebalance.delay.ms=0
                                        controller.quorum.election.timeout.ms=3000
                                        controller.quorum.fetch.timeout.ms=3000
                                        broker.session.timeout.ms=15000
                                        http.listener=http://127.0.0.1:%d
                                        backup.url=%s
                                        backup.interval.ms=0
                                        audit.enable=true
                                        """
                                        .formatted(
                                                LOGIN.formatted("broker", "plain.Plain",
                                                        " user_broker=\"broker\" user_admin=\"admin\""),
                                                httpPorts.get(node - 1), backups.toUri()));
        try {
            nodes.startAll();
            admin = Admin.create(settings(ADMIN));
            addUser(NOBODY);
            browser = new Browser(console(1));
        } catch (Exception | AssertionError e) {
            nodes.close();
            throw e;
        }
    }

    URI console(int node) {
        return URI.create("http://127.0.0.1:" + httpPorts.get(node - 1) + "/console/");
    }

    /** Returns the settings of a user's clients, which the caller may change. */
    Map<String, Object> settings(String user) {
        boolean isPlain = user.equals(ADMIN);
        return new HashMap<>(
                Map.of("bootstrap.servers", nodes.bootstrapServers(), "security.protocol", "SASL_PLAINTEXT",
                        "sasl.mechanism", isPlain ? "PLAIN" : "SCRAM-SHA-256", "sasl.jaas.config",
                        LOGIN.formatted(user, isPlain ? "plain.Plain" : "scram.Scram", "")));
    }

    void addUser(String user) throws Exception {
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user,
                new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4_096), user))).all().get();
    }

    void grant(String user, AclOperation operation, ResourceType type, String name) throws Exception {
        admin.createAcls(List.of(new AclBinding(new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW)))).all()
                .get();
    }

    /** Returns once the leaders serve the topic. */
    void createTopic(String name, int partitions) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, partitions, (short) NODES))).all().get();
        admin.listOffsets(IntStream.range(0, partitions).boxed()
                .collect(Collectors.toMap(each -> new TopicPartition(name, each), _ -> OffsetSpec.latest())))
                .all().get();
    }

    /** Writes values to a topic's first partition. */
    void produce(String topic, String... values) throws Exception {
        try (Producer<String, String> producer = new KafkaProducer<>(settings(ADMIN), new StringSerializer(),
                new StringSerializer())) {
            for (String each : values)
                producer.send(new ProducerRecord<>(topic, 0, null, each)).get();
        }
    }

    /** Runs a command as a user. */
    Command.Ended run(String user, String... words) throws IOException {
        Path file = Files.write(directory.resolve(user + ".properties"),
                settings(user).entrySet().stream().map(Object::toString).toList());
        return InProcessCommand.execute(nodes,
                Stream.concat(Stream.of(words), Stream
                        .of((words[0].equals("mirror") ? "--target-config=" : "--command-config=") + file))
                        .toArray(String[]::new));
    }

    /** Calls a page, or with an absolute path the registry, without the browser. */
    HttpResponse<String> call(String user, String method, String page, String body) throws Exception {
        String login = Base64.getEncoder()
                .encodeToString((user + ":" + user).getBytes(StandardCharsets.UTF_8));
        return http.send(
                HttpRequest.newBuilder(console(1).resolve(page))
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .headers("Authorization", "Basic " + login, "Content-Type",
                                page.startsWith("/") ? "application/json"
                                        : "application/x-www-form-urlencoded")
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** Registers an Avro schema. The first one may have to wait for the registry's topic. */
    void register(String subject, String schema) throws Exception {
        register(subject, "AVRO", schema);
    }

    void register(String subject, String type, String schema) throws Exception {
        String path = "/subjects/" + Href.encode(subject) + "/versions";
        String body = RestJson.object().put("schemaType", type).put("schema", schema).toString();
        HttpResponse<String> response = call(ADMIN, "POST", path, body);
        for (Polling polling = new Polling(); response.statusCode() >= 500; response = call(ADMIN, "POST",
                path, body))
            polling.pause();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    @Override
    public void close() throws IOException {
        try (nodes; browser; http) {
            admin.close(Duration.ZERO);
        }
        Utils.delete(directory.toFile());
    }
}
