package io.tidemark.testing.faults.machine;

import io.netty.pkitesting.X509Bundle;
import io.tidemark.common.tls.TestAuthority;
import io.tidemark.testing.cluster.RawKafkaClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/**
 * The settings of a secured run: TLS on all ports but that of HTTP, logins and an authorizer. The machines have no
 * names, so all nodes share a certificate and host names are not verified.
 */
public final class ClusterSecurity {
    private final TestAuthority authority = new TestAuthority("faults");
    private final String password = UUID.randomUUID().toString();

    /** The password of all users. */
    public String password() {
        return password;
    }

    /** The lines of a node's properties file. */
    String nodeSettings() {
        X509Bundle node = authority.issue("CN=node");
        return """
                listener.security.protocol.map=PLAINTEXT:SASL_SSL,OUTSIDE:SASL_SSL,CONTROLLER:SSL
                inter.broker.listener.name=PLAINTEXT
                sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512
                sasl.mechanism.inter.broker.protocol=PLAIN
                listener.name.plaintext.plain.sasl.jaas.config=%1$s
                listener.name.outside.plain.sasl.jaas.config=%1$s
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:admin;User:CN=node
                ssl.endpoint.identification.algorithm=
                ssl.truststore.type=PEM
                ssl.truststore.certificates=%2$s
                ssl.keystore.type=PEM
                ssl.keystore.key=%3$s
                ssl.keystore.certificate.chain=%4$s
                """.formatted(jaasLine(ClusterUser.ADMIN) + " user_admin=\"" + password + "\";",
                oneLine(authority.pem()), oneLine(node.getPrivateKeyPEM()),
                oneLine(node.getCertificatePathPEM()));
    }

    private static String oneLine(String pem) {
        return pem.lines().collect(Collectors.joining("\\n"));
    }

    Map<String, Object> clientSettings(ClusterUser user) {
        return Map.of("security.protocol", "SASL_SSL",
                "sasl.mechanism", user == ClusterUser.ADMIN ? "PLAIN" : "SCRAM-SHA-512",
                "sasl.jaas.config", jaasLine(user) + ";",
                "ssl.endpoint.identification.algorithm", "",
                "ssl.truststore.type", "PEM",
                "ssl.truststore.certificates", authority.pem());
    }

    private String jaasLine(ClusterUser user) {
        Class<?> module = user == ClusterUser.ADMIN ? PlainLoginModule.class : ScramLoginModule.class;
        return "%s required username=\"%s\" password=\"%s\"".formatted(module.getName(), user.login(),
                password);
    }

    /** The administrator's value of the header Authorization. */
    String basicAuthorization() {
        return "Basic "
                + Base64.getEncoder().encodeToString(("admin:" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** Connects to a node as the administrator. If the login fails, so does the first request. */
    RawKafkaClient connect(InetSocketAddress node, int timeoutMs) throws IOException {
        RawKafkaClient client = new RawKafkaClient(tlsSocket(), node, timeoutMs);
        try {
            client.call(ApiKeys.SASL_HANDSHAKE, (short) 1,
                    new SaslHandshakeRequestData().setMechanism("PLAIN"));
            client.call(ApiKeys.SASL_AUTHENTICATE, (short) 1, new SaslAuthenticateRequestData()
                    .setAuthBytes(("\0admin\0" + password).getBytes(StandardCharsets.UTF_8)));
            return client;
        } catch (IOException e) {
            client.close();
            throw e;
        }
    }

    private Socket tlsSocket() throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {authority.trustManager()}, null);
            return context.getSocketFactory().createSocket();
        } catch (GeneralSecurityException e) {
            throw new IOException("Failed to set up TLS", e);
        }
    }
}
