package io.tidemark.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.X509Bundle;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.tls.TestAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortableSettingsTest {
    private final X509Bundle client = new TestAuthority("authority").issue("CN=mirror");

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"JKS", "PKCS12", "PEM"})
    void storesWorkWithoutTheirFilesAndPasswords(String type) throws Exception {
        Path file = directory.resolve("store");
        Map<String, String> properties = new HashMap<>(
                Map.of("ssl.keystore.type", type, "ssl.keystore.location", file.toString(),
                        "ssl.truststore.type", type, "ssl.truststore.location", file.toString()));
        if (type.equals("PEM")) {
            Files.writeString(file, TestAuthority.pem(client));
        } else {
            TestAuthority.store(file, type, client);
            properties.putAll(Map.of("ssl.keystore.password", TestAuthority.PASSWORD,
                    "ssl.truststore.password", TestAuthority.PASSWORD));
        }
        Map<String, String> portable = PortableSettings.of(properties);
        Files.writeString(file, "overwritten");

        assertThat(portable).doesNotContainValue(TestAuthority.PASSWORD);
        try (DefaultSslEngineFactory loaded = new DefaultSslEngineFactory()) {
            loaded.configure(new AdminClientConfig(portable).values());
            assertThat(loaded.keystore()
                    .getKey(loaded.keystore().getCertificateAlias(client.getCertificate()), null))
                    .isEqualTo(client.getKeyPair().getPrivate());
            assertThat(loaded.truststore().getCertificateAlias(client.getCertificate())).isNotNull();
        }
        assertThatThrownBy(() -> PortableSettings.of(properties)).isInstanceOf(CommandException.class)
                .hasMessageContaining(file.toString());
    }

    @Test
    void onlySecuritySettingsRemainWithPlaceholdersResolved() throws Exception {
        Path secrets = Files.writeString(directory.resolve("secrets"), "login=resolved");
        assertThat(PortableSettings.of(Map.of("security.protocol", "SASL_SSL", "basic.auth.user.info",
                "ann:secret", "config.providers", "file",
                "config.providers.file.class", "org.apache.kafka.common.config.provider.FileConfigProvider",
                "sasl.jaas.config", "${file:" + secrets + ":login}")))
                .isEqualTo(Map.of("security.protocol", "SASL_SSL", "sasl.jaas.config", "resolved"));
    }
}
