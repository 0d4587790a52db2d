package io.tidemark.controller.rpc;

import io.netty.pkitesting.X509Bundle;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.tls.ListenerTls;
import io.tidemark.common.tls.TestAuthority;
import java.io.IOException;
import java.util.Objects;

/** Issues certificates of an authority that is created for one test. */
final class Certificates {
    final TestAuthority authority = new TestAuthority("authority");

    /** Returns the TLS of a controller with a certificate of this authority. */
    ListenerTls node(String name, String... settings) throws IOException {
        X509Bundle node = authority.issue("CN=" + name);
        return Objects.requireNonNull(ConfiguredTls.of(NodeConfigs.of("process.roles=controller", "node.id=1",
                "controller.quorum.voters=1@127.0.0.1:9093", "listeners=CONTROLLER://127.0.0.1:9093",
                "log.dirs=/data", "listener.security.protocol.map=CONTROLLER:SSL",
                "ssl.keystore.type=PEM", "ssl.keystore.key=" + inPlace(node.getPrivateKeyPEM()),
                "ssl.keystore.certificate.chain=" + inPlace(node.getCertificatePathPEM()),
                "ssl.truststore.type=PEM", "ssl.truststore.certificates=" + inPlace(authority.pem()),
                String.join("\n", settings))));
    }

    private static String inPlace(String pem) {
        return pem.strip().replace("\r", "").replace("\n", "\\n");
    }
}
