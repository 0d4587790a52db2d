package io.tidemark.testing.system.clients;

import io.tidemark.common.sasl.TokenIssuer;
import io.tidemark.common.tls.TestAuthority;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;

/**
 * Three nodes with a listener for certificates (SSL) and one for logins (SASL_SSL), beside the plaintext one that the
 * brokers use among themselves.
 */
final class SecuredCluster implements AutoCloseable {
    private static final int NODES = 3;
    private static final int PATIENCE_S = 60;
    private static final String USER = "ann";
    private static final String PASSWORD = "of-a-test";

    private static final String SETTINGS = """
            num.partitions=3
            default.replication.factor=3
            listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SSL:SSL,SASL_SSL:SASL_SSL
            inter.broker.listener.name=PLAINTEXT
            listener.name.ssl.ssl.client.auth=required
            sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER
            listener.name.sasl_ssl.plain.sasl.jaas.config=%1$splain.PlainLoginModule required user_%2$s="%3$s";
            listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config=%1$sscram.ScramLoginModule required;
            listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=%1$sscram.ScramLoginModule required;
            listener.name.sasl_ssl.oauthbearer.sasl.jaas.config=%1$soauthbearer.OAuthBearerLoginModule required;
            """
            .formatted("org.apache.kafka.common.security.", USER, PASSWORD) + TidemarkCluster.PATIENT;

    private final ServerCluster nodes;
    private final List<Integer> ports;
    private final Path authorityFile;
    private final Path keyFile;
    private final Path tokenFile;

    private SecuredCluster(Path directory, Path launcher) throws Exception {
        TestAuthority authority = new TestAuthority("authority");
        authorityFile = Files.writeString(directory.resolve("authority.pem"), authority.pem());
        keyFile = Files.writeString(directory.resolve("ann.pem"),
                TestAuthority.pem(authority.issue("CN=" + USER)));
        TokenIssuer issuer = new TokenIssuer();
        tokenFile = Files.writeString(directory.resolve("token"), issuer.sign(TokenIssuer.claims(USER)));
        String settings = SETTINGS + authority.settings(directory, authority.issue("CN=node")) + """
                sasl.oauthbearer.jwks.endpoint.url=%s
                sasl.oauthbearer.expected.audience=%s
                sasl.oauthbearer.expected.issuer=%s
                """.formatted(issuer.publish(directory.resolve("keys")), TokenIssuer.AUDIENCE,
                TokenIssuer.NAME);
        TidemarkCluster cluster = TidemarkCluster.create(directory, launcher, NODES, settings);
        nodes = cluster;
        ports = FreePorts.take(2 * NODES);
        for (int node : nodes.nodes())
            addListeners(cluster.directory(node).resolve("server.properties"), node);
    }

    static SecuredCluster start(Path directory, Path launcher) throws Exception {
        SecuredCluster cluster = new SecuredCluster(directory, launcher);
        try {
            cluster.nodes.startAll();
            cluster.addUser();
            return cluster;
        } catch (Throwable e) {
            cluster.close();
            throw e;
        }
    }

    private void addListeners(Path file, int node) throws IOException {
        String listeners = ",SSL://127.0.0.1:%d,SASL_SSL://127.0.0.1:%d".formatted(port(node, false),
                port(node, true));
        Files.writeString(file,
                Files.readString(file).replaceAll("(?m)^((advertised\\.)?listeners=.*)$", "$1" + listeners));
    }

    private int port(int node, boolean isLogin) {
        return ports.get(2 * (node - 1) + (isLogin ? 1 : 0));
    }

    private void addUser() throws Exception {
        List<UserScramCredentialAlteration> credentials = new ArrayList<>();
        for (ScramMechanism mechanism : List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512))
            credentials.add(new UserScramCredentialUpsertion(USER, new ScramCredentialInfo(mechanism, 4096),
                    PASSWORD));
        try (Admin admin = Admin
                .create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, nodes.bootstrapServers()))) {
            admin.alterUserScramCredentials(credentials).all().get(PATIENCE_S, TimeUnit.SECONDS);
        }
    }

    /** Returns the address of each node's listener for a method. */
    String bootstrapServers(LoginMethod method) {
        return String.join(",", nodes.nodes().stream()
                .map(node -> "127.0.0.1:" + port(node, method != LoginMethod.CERTIFICATE)).toList());
    }

    /** Returns what a client of the one user needs. */
    SecureConnection connection(LoginMethod method) {
        return switch (method) {
            case CERTIFICATE -> SecureConnection.withCertificate(authorityFile, keyFile);
            case PLAIN, SCRAM_SHA_256, SCRAM_SHA_512 -> SecureConnection.withPassword(authorityFile,
                    method.toString(), USER, PASSWORD);
            case OAUTHBEARER -> SecureConnection.withToken(authorityFile, tokenFile);
        };
    }

    @Override
    public void close() {
        nodes.close();
    }
}
