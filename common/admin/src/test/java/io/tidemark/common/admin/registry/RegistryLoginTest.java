package io.tidemark.common.admin.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RegistryLoginTest {
    private final Map<String, String> settings = new HashMap<>(Map.of("bootstrap.servers",
            "a:9092,a:9093, SSL://[::1]:9092",
            "security.protocol", "SASL_SSL", "sasl.mechanism", "SCRAM-SHA-512", "sasl.jaas.config",
            "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"ann\" password=\"secret\";"));

    @Test
    void theAddressComesFromTheOptionTheFileTheVariableOrTheBootstrapServers() throws Exception {
        assertThat(addresses(null, "")).hasToString("[https://a:8081, https://[::1]:8081]");
        assertThat(addresses(null, "http://variable/")).hasToString("[http://variable]");
        settings.put("schema.registry.url", "http://file/path, http://u:p@second:1 ");
        assertThat(addresses(null, "http://variable")).hasToString("[http://file/path, http://second:1]");
        assertThat(addresses("http://option", "")).hasToString("[http://option]");
        assertThatThrownBy(() -> addresses("ann:secret@host", "")).hasMessageContaining("must be a URL")
                .hasMessageNotContaining("secret");
    }

    @Test
    void theClustersPasswordIsSentOnlyOnRequest() throws Exception {
        assertThat(authorization(null, false)).isEmpty();
        assertThat(authorization(null, true)).contains(basic("ann:secret"));
    }

    @Test
    void noPasswordGoesUnencryptedToAGuessedAddress() throws Exception {
        settings.put("security.protocol", "SASL_PLAINTEXT");
        assertThat(authorization(null, true)).isEmpty();
        assertThat(authorization("http://a:8081", true)).contains(basic("ann:secret"));
        settings.put("basic.auth.user.info", "bob:other");
        assertThat(authorization(null, true)).isEmpty();
    }

    @Test
    void credentialsForTheRegistryTakePrecedence() throws Exception {
        settings.put("bearer.auth.token", "token");
        assertThat(authorization(null, true)).contains("Bearer token");
        settings.put("schema.registry.basic.auth.user.info", "bob:other");
        assertThat(authorization(null, true)).contains(basic("bob:other"));
        assertThat(authorization("http://cleo:a%40b@a", false)).contains(basic("cleo:a@b"));
    }

    @Test
    void aTokenComesFromKafkasLogin() throws Exception {
        settings.put("sasl.mechanism", "OAUTHBEARER");
        settings.put("sasl.jaas.config",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required "
                        + "unsecuredLoginStringClaim_sub=\"ann\";");
        assertThat(authorization(null, true).orElseThrow()).startsWith("Bearer eyJ");
    }

    private List<RegistryAddress> addresses(@Nullable String option, String variable)
            throws CommandException {
        return RegistryProperties.of(settings).addresses(option, variable);
    }

    private Optional<String> authorization(@Nullable String option, boolean isChallenged)
            throws CommandException {
        RegistryAddress address = addresses(option, "").getFirst();
        try (RegistryLogin login = new RegistryLogin(RegistryProperties.of(settings))) {
            if (isChallenged)
                login.onChallenge(address);
            return login.authorization(address);
        }
    }

    private static String basic(String userInfo) {
        return "Basic " + Base64.getEncoder().encodeToString(userInfo.getBytes(StandardCharsets.UTF_8));
    }
}
