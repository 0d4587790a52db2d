package io.tidemark.cli.configs;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.configs.ConfigChange.Changed;
import io.tidemark.common.admin.CommandException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigType;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ConfigChangeTest {
    private static final ConfigResource TOPIC = new ConfigResource(ConfigResource.Type.TOPIC, "t");
    private static final ConfigResource BROKER = new ConfigResource(ConfigResource.Type.BROKER, "1");
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");

    private static Map<String, ConfigEntry> entry(String name, @Nullable String value, ConfigSource source,
            boolean isSensitive) {
        return Map.of(name,
                new ConfigEntry(name, value, source, isSensitive, false, List.of(), ConfigType.STRING, null));
    }

    @Test
    void aValueThatIsNotTheTopicsOwnHasItsSource() {
        ConfigChange change = new ConfigChange(TOPIC, Map.of("a", "2"), List.of());
        assertThat(change.changes(entry("a", "1", ConfigSource.DEFAULT_CONFIG, false)))
                .containsExactly(new Changed("a", "1 (default)", "2"));
        assertThat(change.changes(entry("a", "1", ConfigSource.DYNAMIC_TOPIC_CONFIG, false)))
                .containsExactly(new Changed("a", "1", "2"));
    }

    @Test
    void removingWhatIsNotSetChangesNothing() {
        assertThat(new ConfigChange(TOPIC, Map.of(), List.of("a"))
                .changes(entry("a", "1", ConfigSource.STATIC_BROKER_CONFIG, false)))
                .containsExactly(new Changed("a", "1 (file)", "1 (file)"));
        assertThat(new ConfigChange(ALL_BROKERS, Map.of(), List.of("a")).changes(Map.of()))
                .containsExactly(new Changed("a", "not set", "not set"));
    }

    @Test
    void aSecretIsNeitherShownNorRepeatedInAnError() {
        ConfigChange change = new ConfigChange(BROKER, Map.of("key", "hunter2"), List.of());
        assertThat(change.changes(entry("key", null, ConfigSource.DYNAMIC_BROKER_CONFIG, true)))
                .containsExactly(new Changed("key", "(hidden)", "(hidden)"));
        CommandException shown = change
                .withoutSecrets(new CommandException("key is hunter2", new IllegalStateException("hunter2")));
        assertThat(shown).hasMessage("key is (hidden)").hasNoCause();
    }

    @Test
    void aKeyThatTheClusterDoesNotListIsShownUnlessItIsASecret() {
        assertThat(new ConfigChange(new ConfigResource(ConfigResource.Type.TOPIC, "t"),
                Map.of("deletion.protection.enable", "true", "min.acks", "all", "ssl.key.password", "x"),
                List.of())
                .changes(Map.of())).extracting(Changed::after).containsExactly("true", "all", "(hidden)");
    }

    @Test
    void ofAllBrokersOnlyKnownSettingsAreNotSecret() {
        assertThat(new ConfigChange(ALL_BROKERS, Map.of("log.cleaner.threads", "2", "my.plugin", "x"),
                List.of()).changes(Map.of())).containsExactly(
                        new Changed("log.cleaner.threads", "not set", "2"),
                        new Changed("my.plugin", "not set", "(hidden)"));
    }
}
