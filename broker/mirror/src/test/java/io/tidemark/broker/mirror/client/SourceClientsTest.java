package io.tidemark.broker.mirror.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.record.MirrorChanged;
import java.util.Optional;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SourceClientsTest {
    private static final String JAAS = "sasl.jaas.config=org.apache.kafka.common.security.";
    private static final String URL = "sasl.oauthbearer.token.endpoint.url=";

    private static Optional<String> validate(String... lines) {
        MirrorChanged.Builder mirror = MirrorChanged.newBuilder();
        for (String each : lines)
            mirror.addClientConfigsBuilder().setKey(each.split("=", 2)[0]).setValue(each.split("=", 2)[1]);
        return SourceClients.validate(mirror.build());
    }

    @Test
    void usualSettingsAreValid() {
        assertThat(validate()).isEmpty();
        assertThat(validate("security.protocol=sasl_ssl", "sasl.mechanism=SCRAM-SHA-512",
                "ssl.truststore.type=PEM",
                "ssl.endpoint.identification.algorithm=",
                JAAS + "scram.ScramLoginModule required username=\"a\" password=\"${b}\";")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssl.keystore.location=secret", "ssl.engine.factory.class=secret",
        "config.providers=secret",
        "sasl.login.class=secret", "sasl.login.callback.handler.class=secret",
        "sasl.kerberos.kinit.cmd=secret",
        "ssl.key.password=${file:secret:key}", "ssl.keystore.type=PKCS11", "sasl.mechanism=OTHER",
        URL + "http://localhost/secret", JAAS + "plain.PlainLoginModule required secret",
        JAAS + "oauthbearer.OAuthBearerLoginModule required ssl.keystore.location=\"secret\";",
        "sasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule required keyTab=\"secret\";"})
    void aSettingOutsideTheListIsRefusedByNameWithoutItsValue(String line) {
        assertThat(validate(line).orElseThrow()).contains(line.split("=", 2)[0]).doesNotContain("secret");
    }

    @Test
    void aPasswordNeverComesFromTheNodesJaasFile() {
        assertThat(validate("security.protocol=SASL_PLAINTEXT", "sasl.mechanism=PLAIN").orElseThrow())
                .contains("sasl.jaas.config is missing");
    }

    @Test
    void aPermittedUrlIsValidUnlessItIsAFile() {
        String property = BrokerSecurityConfigs.ALLOWED_SASL_OAUTHBEARER_URLS_CONFIG;
        String before = System.getProperty(property, "");
        System.setProperty(property, "file:/token,https://localhost/token");
        try {
            assertThat(validate(URL + "https://localhost/token")).isEmpty();
            assertThat(validate(URL + "file:/token")).isPresent();
        } finally {
            System.setProperty(property, before);
        }
    }
}
