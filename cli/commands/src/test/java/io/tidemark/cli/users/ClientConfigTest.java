package io.tidemark.cli.users;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.util.Map;
import java.util.Properties;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.Test;

class ClientConfigTest {
    private static final String PEM = "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n";

    @Test
    void kafkasClientsReadTheFileAsItWasMeant() throws Exception {
        String password = "a \"quoted\" \\ password;";
        Properties read = new Properties();
        read.load(new StringReader(ClientConfig.trusting("a:1,b:2", SecurityProtocol.SASL_SSL, PEM)
                .withLogin("ann", "SCRAM-SHA-512", password).toText()));

        assertThat(read).containsEntry("bootstrap.servers", "a:1,b:2")
                .containsEntry("ssl.truststore.certificates", PEM.strip());
        AppConfigurationEntry login = JaasContext.loadClientContext(
                Map.of("sasl.jaas.config", new Password(read.getProperty("sasl.jaas.config"))))
                .configurationEntries().getFirst();
        assertThat(login.getOptions()).isEqualTo(Map.of("username", "ann", "password", password));
    }

    @Test
    void anotherClientsLoginIsLeftOut() {
        ClientConfig config = ClientConfig
                .withoutLogin(Map.of("security.protocol", "SASL_SSL", "bootstrap.servers",
                        "a:1", "ssl.truststore.type", "PEM", "sasl.jaas.config", "secret", "ssl.keystore.key",
                        "secret",
                        "client.id", "admin"));
        assertThat(config.settings()).containsOnlyKeys("bootstrap.servers", "security.protocol",
                "ssl.truststore.type");
        assertThat(config.hasSasl()).isTrue();
    }
}
