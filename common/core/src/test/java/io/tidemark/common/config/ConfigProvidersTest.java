package io.tidemark.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.Secret;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.system.OsDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigProvidersTest {
    private static final String PROVIDERS = """
            config.providers=env,file,dir
            config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
            config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider
            config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
            """;
    private static final String JAAS = "listener.name.plaintext.plain.sasl.jaas.config";
    private static final Map<String, String> ENVIRONMENT = Map.of("ANN", "a$1\\b", "NESTED", "${env:ANN}",
            "COUNT",
            "7");

    @TempDir
    Path directory;

    private ConfigLoader.Loaded load(String text) throws ConfigException, IOException {
        return new ConfigLoader(OsDisk.INSTANCE, directory, ENVIRONMENT)
                .load(Files.writeString(directory.resolve("server.properties"), text));
    }

    private static String jaas(DynamicBrokerConfig config) {
        return config.listenerOverride("PLAINTEXT", "PLAIN", SecurityKeys.SASL_JAAS_CONFIG).orElseThrow()
                .orElseThrow().reveal();
    }

    private DynamicBrokerConfig dynamic(String file, String key, String value) throws Exception {
        return new DynamicBrokerConfig(load(file).config(), Map.of(key, value), Map.of());
    }

    @Test
    void eachProviderFillsPlaceholdersOnce() throws Exception {
        Path secrets = Files.writeString(directory.resolve("secrets"), "bob=of a file");
        Files.writeString(directory.resolve("cid"), "of a directory");
        ConfigLoader.Loaded loaded = load(PROVIDERS + "num.partitions=${env:COUNT}\n" + JAAS
                + "=${env:ANN}|${file:%s:bob}|${dir:%s:cid}|${env:NESTED}".formatted(secrets, directory));
        assertThat(loaded.warnings()).isEmpty();
        assertThat(loaded.config().get(ReplicationKeys.NUM_PARTITIONS)).isEqualTo(7);
        assertThat(jaas(new DynamicBrokerConfig(loaded.config(), Map.of(), Map.of()).withResolvedSecrets("")))
                .isEqualTo("a$1\\b|of a file|of a directory|${env:ANN}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"${env:MISSING}", "${vault:secret:admin}", "${file:/no/such/file:admin}",
        "${dir:/no/such/directory:admin}", "${env:path:ANN}", "${ADMIN:-default}", "${ADMIN}", "$(ADMIN)",
        "$ADMIN_PASSWORD"})
    void aPlaceholderWithoutAValueIsNeverAPassword(String placeholder) {
        assertThatThrownBy(
                () -> load(PROVIDERS + JAAS + "=Module required user_admin=\"" + placeholder + "\";"))
                .isInstanceOf(ConfigException.class).hasMessageContaining(JAAS);
        assertThatThrownBy(() -> load("delegation.token.secret.key=" + placeholder))
                .hasMessageContaining("delegation.token.secret.key");
    }

    @Test
    void aPasswordMayHaveDollarsAndIsNotShown() throws Exception {
        for (String password : new String[] {"$ecret", "a${b}c", "$2a$10$abc"})
            assertThat(load("ssl.key.password=" + password).config().get(SecurityKeys.SSL_KEY_PASSWORD))
                    .contains(new Secret(password));
        assertThatThrownBy(() -> load("ssl.key.password=a${hush:hush}")).hasMessageNotContaining("hush");
    }

    @Test
    void aMissingProviderStopsTheStartIfItIsUsed() throws Exception {
        String vault = "config.providers=vault\nconfig.providers.vault.class=com.example.Vault\n";
        assertThat(load(vault).warnings()).singleElement().asString()
                .contains("config.providers.vault.class");
        assertThatThrownBy(() -> load(vault + "ssl.key.password=${vault:key}"))
                .hasMessageContainingAll("config.providers.vault.class", "no such class");
    }

    /** Creates another secret at each call. */
    public static final class CountingProvider extends FileConfigProvider {
        private static final AtomicInteger CALLS = new AtomicInteger();

        @Override
        public ConfigData get(String path, Set<String> keys) {
            return new ConfigData(Map.of("key", path + CALLS.incrementAndGet()));
        }
    }

    @Test
    void aPluginIsAskedOnceAndOnlyForTheFile() throws Exception {
        NodeConfig config = load("config.providers=vault\nconfig.providers.vault.class="
                + CountingProvider.class.getName()
                + "\nbroker.rack=${vault:rack:key}\nmy.rack=${vault:rack:key}\nmy.template=${user:name}")
                .config();

        assertThat(config.get(ListenerKeys.BROKER_RACK)).contains("rack1");
        assertThat(config.originals()).containsEntry("my.rack", "rack1").containsEntry("my.template",
                "${user:name}");
        assertThatThrownBy(() -> config.providers().resolveDynamic("ssl.key.password", "${vault:rack:key}"))
                .hasMessageContaining("allowlist");
    }

    @Test
    void aDynamicSecretReadsOnlyWhatAnAllowlistPermits() throws Exception {
        String allowing = PROVIDERS + "config.providers.env.param.allowlist.pattern=ANN\n"
                + "config.providers.file.param.allowed.paths="
                + Files.createDirectory(directory.resolve("open"));
        Files.writeString(directory.resolve("closed"), "key=value");
        assertThat(jaas(dynamic(allowing, JAAS, "${env:ANN}").withResolvedSecrets("sasl.")))
                .isEqualTo("a$1\\b");
        for (String other : new String[] {"${env:COUNT}", "${file:" + directory + "/open/../closed:key}"})
            assertThatThrownBy(() -> dynamic(allowing, JAAS, other).withResolvedSecrets("sasl."))
                    .hasMessageContaining("has no value");
        assertThatThrownBy(() -> dynamic(PROVIDERS, JAAS, "${env:ANN}").withResolvedSecrets("sasl."))
                .hasMessageContaining("Set config.providers.env.param.allowlist.pattern");
    }

    @Test
    void onlySecretsMayHavePlaceholdersAtRunTime() {
        assertThat(Placeholders.dynamicProblem("k", SecurityKeys.SSL_KEYSTORE_LOCATION, "${env:ANN}"))
                .isPresent();
        assertThat(Placeholders.dynamicProblem("k", SecurityKeys.SSL_KEY_PASSWORD, "${ANN}")).isPresent();
        assertThat(Placeholders.dynamicProblem("k", SecurityKeys.SSL_KEY_PASSWORD, "${env:ANN}")).isEmpty();
    }

    @Test
    void aBrokerDoesNotStartWithoutAStoredClass() throws Exception {
        String builder = "listener.name.plaintext.principal.builder.class";
        assertThatThrownBy(dynamic("", builder, "com.example.Builder")::requireLoadableClasses)
                .hasMessageContainingAll(builder, "To start without it");
        dynamic("principal.builder.class=" + SecurityKeys.PRINCIPAL_BUILDER_CLASS.describeDefault(), builder,
                "com.example.Builder").requireLoadableClasses();
    }
}
