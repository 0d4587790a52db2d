package io.tidemark.deploy.declared;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.broker.node.Node;
import io.tidemark.broker.node.NodeEnvironment;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.deploy.Tidemark;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/** A node in this process with an authorizer and a registry. Clients without a login are super users. */
final class EmbeddedNode {
    /** The result of a command, with stdout and stderr together in {@code text}. */
    record Ended(int code, String out, String text) {
        String expect(int expected) {
            assertThat(code).as(text).isEqualTo(expected);
            return text;
        }
    }

    private final Path root;
    private final int loginPort;
    private final int adminPort;
    private final int httpPort;
    private final Node node;

    EmbeddedNode(Path root, String settings) throws Exception {
        this.root = Files.createDirectories(root);
        int controllerPort;
        try (ServerSocket one = new ServerSocket(0);
                ServerSocket two = new ServerSocket(0);
                ServerSocket three = new ServerSocket(0);
                ServerSocket four = new ServerSocket(0)) {
            loginPort = one.getLocalPort();
            adminPort = two.getLocalPort();
            httpPort = three.getLocalPort();
            controllerPort = four.getLocalPort();
        }
        Path file = Files.writeString(root.resolve("server.properties"), """
                controller.quorum.voters=1@127.0.0.1:%3$d
                listeners=CLIENTS://127.0.0.1:%1$d,PLAINTEXT://127.0.0.1:%2$d,CONTROLLER://127.0.0.1:%3$d
                listener.security.protocol.map=CLIENTS:SASL_PLAINTEXT,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
                sasl.enabled.mechanisms=SCRAM-SHA-256,SCRAM-SHA-512
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:ANONYMOUS;User:registrar
                http.listener=http://:%4$d
                http.security.listener.name=CLIENTS
                """.formatted(loginPort, adminPort, controllerPort, httpPort) + settings);
        node = new Node(new ConfigLoader(OsDisk.INSTANCE, root).load(file).config(),
                new NodeEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE, SystemRandomness.INSTANCE,
                        IllegalStateException::new, LogLevels.NONE, "1.0", new StopRequest()));
        node.start();
        // The registry takes only clients with a login.
        run("users add registrar --password-file " + Files.writeString(root.resolve("password"), "secret"))
                .expect(0);
    }

    String servers() {
        return "127.0.0.1:" + adminPort;
    }

    Map<String, Object> adminSettings() {
        return Map.of("bootstrap.servers", servers(), "schema.registry.url",
                "http://registrar:secret@127.0.0.1:" + httpPort);
    }

    /** Runs a command as a super user. */
    Ended run(String line) throws IOException {
        return run(line, adminSettings());
    }

    Ended runAs(String user, String password, String line) throws IOException {
        return run(line, Map.of("bootstrap.servers", "127.0.0.1:" + loginPort, "schema.registry.url",
                "http://127.0.0.1:" + httpPort, "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism",
                "SCRAM-SHA-512", "sasl.jaas.config", "%s required username=\"%s\" password=\"%s\";"
                        .formatted(ScramLoginModule.class.getName(), user, password)));
    }

    private Ended run(String line, Map<String, Object> settings) throws IOException {
        Path config = Files.write(root.resolve("client.properties"),
                settings.entrySet().stream().map(Object::toString).toList());
        return execute(line + " --command-config " + config);
    }

    /** For {@code mirror}, whose {@code --command-config} is that of the source. */
    Ended runMirror(String line) {
        return execute(line + " -b " + servers());
    }

    private static Ended execute(String line) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = Tidemark.run(line.split(" ", -1), Map.of(),
                new PrintWriter(out), new PrintWriter(err));
        return new Ended(code, out.toString(), out.toString() + err);
    }

    String clusterId() throws CommandException {
        try (ClusterClient cluster = ClusterClient.connect(adminSettings())) {
            return cluster.clusterId();
        }
    }

    Set<String> clusterTopics() throws CommandException {
        try (ClusterClient cluster = ClusterClient.connect(adminSettings())) {
            return cluster.topicNames(false);
        }
    }

    void stop() throws InterruptedException {
        node.stop();
    }
}
