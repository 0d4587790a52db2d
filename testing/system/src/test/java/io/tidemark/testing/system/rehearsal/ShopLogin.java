package io.tidemark.testing.system.rehearsal;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** How the applications reach a cluster. Their user has rights to the topics and groups that begin with its name. */
record ShopLogin(String bootstrapServers, Path authority, String scramPassword) {
    static final String USER = "shop";
    static final String SCRAM = "SCRAM-SHA-512";

    /** For Debian's librdkafka and sarama, which lack a working SCRAM. */
    static final String PLAIN = "PLAIN";
    static final String PLAIN_PASSWORD = "of-the-rehearsal";

    /** Returns the same user's login at another cluster. */
    ShopLogin at(CloudSite site) {
        return new ShopLogin(site.bootstrapServers(), site.securityFile("ca.pem"), scramPassword);
    }

    /** The variables of a client program. */
    Map<String, String> environment(String mechanism) {
        return Map.of("SECURITY_PROTOCOL", "SASL_SSL", "SSL_CA_FILE", authority.toString(), "SASL_MECHANISM",
                mechanism, "SASL_USERNAME", USER, "SASL_PASSWORD",
                mechanism.equals(PLAIN) ? PLAIN_PASSWORD : scramPassword);
    }

    static ShopLogin fromEnvironment(String bootstrapServers) {
        return new ShopLogin(bootstrapServers, Path.of(Objects.requireNonNull(System.getenv("SSL_CA_FILE"))),
                Objects.requireNonNull(System.getenv("SASL_PASSWORD")));
    }

    Map<String, Object> javaSettings() {
        return Map.of("bootstrap.servers", bootstrapServers, "security.protocol", "SASL_SSL",
                "ssl.truststore.type", "PEM", "ssl.truststore.location", authority.toString(),
                "sasl.mechanism",
                SCRAM, "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                        .formatted(USER, scramPassword));
    }

    List<String> kcatOptions() {
        return List.of("-b", bootstrapServers, "-Xsecurity.protocol=SASL_SSL",
                "-Xssl.ca.location=" + authority,
                "-Xsasl.mechanism=" + PLAIN, "-Xsasl.username=" + USER, "-Xsasl.password=" + PLAIN_PASSWORD);
    }
}
