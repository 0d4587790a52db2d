package io.tidemark.testing.system.containers;

import io.tidemark.common.tls.TestAuthority;
import io.tidemark.testing.cluster.SystemCommand;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** The folder that the compose files mount, and the matching settings of clients. */
final class ComposeSecrets {
    private static final String MODULES = "org.apache.kafka.common.security.";
    private static final String LOGIN = " required username=\"shop\" password=\"secret\"";

    private final TestAuthority authority = new TestAuthority("authority");
    private final Path directory;

    ComposeSecrets(Path directory) throws Exception {
        this.directory = Files.createDirectory(directory);
        TestAuthority.store(directory.resolve("broker.jks"), "JKS", authority.issue("CN=broker"));
        KeyStore trusted = KeyStore.getInstance("JKS");
        trusted.load(null, null);
        trusted.setCertificateEntry("authority", authority.certificate());
        try (OutputStream out = Files.newOutputStream(directory.resolve("authority.jks"))) {
            trusted.store(out, TestAuthority.PASSWORD.toCharArray());
        }
        Files.writeString(directory.resolve("password"), TestAuthority.PASSWORD + "\n");
        Files.writeString(directory.resolve("plain.conf"),
                "KafkaServer { %splain.PlainLoginModule%s user_shop=\"secret\"; };".formatted(MODULES,
                        LOGIN));
        Files.writeString(directory.resolve("scram.conf"),
                "KafkaServer { %sscram.ScramLoginModule%s; };".formatted(MODULES, LOGIN));
        Files.writeString(directory.resolve("server.properties"), """
                process.roles=broker
                inter.broker.listener.name=INSIDE
                listener.security.protocol.map=CONTROLLER:PLAINTEXT,INSIDE:PLAINTEXT,OUTSIDE:SSL
                ssl.client.auth=required
                ssl.keystore.location=/etc/kafka/secrets/broker.jks
                ssl.keystore.password=%1$s
                ssl.truststore.location=/etc/kafka/secrets/authority.jks
                ssl.truststore.password=%1$s
                """.formatted(TestAuthority.PASSWORD));
        SystemCommand.run(List.of("chmod", "-R", "a+rX", directory.toString()));
    }

    Map<String, Object> client(String servers, SecurityProtocol protocol) {
        boolean isScram = protocol == SecurityProtocol.SASL_SSL;
        return Map.of("bootstrap.servers", servers, "security.protocol", protocol.name, "ssl.truststore.type",
                "PEM",
                "ssl.truststore.certificates", authority.pem(), "ssl.keystore.location",
                directory.resolve("broker.jks").toString(), "ssl.keystore.password", TestAuthority.PASSWORD,
                "sasl.mechanism", isScram ? "SCRAM-SHA-256" : "PLAIN", "sasl.jaas.config",
                MODULES + (isScram ? "scram.ScramLoginModule" : "plain.PlainLoginModule") + LOGIN + ";");
    }
}
