package io.tidemark.common.admin.registry;

import io.tidemark.common.admin.CommandException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jspecify.annotations.Nullable;

/**
 * A file of client properties, as it applies to the registry. Keys with the prefix {@value #PREFIX} take precedence, as
 * in Confluent's clients.
 */
public final class RegistryProperties {

    private static final String PREFIX = "schema.registry.";

    private final Map<String, Object> settings;

    private RegistryProperties(Map<String, Object> settings) {
        this.settings = settings;
    }

    /** Resolves the placeholders of config providers. */
    public static RegistryProperties of(Map<String, ?> settings) {
        return new RegistryProperties(new AbstractConfig(new ConfigDef(), settings, false).originals());
    }

    /** Returns the addresses of the option, the file, the variable or the bootstrap servers, in that order. */
    public List<RegistryAddress> addresses(@Nullable String option, @Nullable String variable)
            throws CommandException {
        Optional<String> named = namedAddresses(option, variable);
        return named.isPresent() ? RegistryAddress.parseAll(named.get(), false)
                : RegistryAddress.guess(get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG).orElse(""),
                        securityProtocol().endsWith("SSL"));
    }

    /** Returns the addresses that the user has given; nothing if they would be guessed. */
    public Optional<String> namedAddresses(@Nullable String option, @Nullable String variable) {
        return Optional.ofNullable(option).or(() -> text(settings.get(PREFIX + "url")))
                .or(() -> text(variable));
    }

    Optional<String> get(String key) {
        return text(settings.get(PREFIX + key)).or(() -> text(settings.get(key)));
    }

    private static Optional<String> text(@Nullable Object value) {
        return Optional.ofNullable(value).map(each -> each.toString().strip())
                .filter(each -> !each.isEmpty());
    }

    String securityProtocol() {
        return get(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG).orElse("").toUpperCase(Locale.ROOT);
    }

    /** Returns the parsed settings for SASL and TLS of Kafka's clients. */
    Map<String, ?> ofKafka() {
        return parse(settings);
    }

    /** Loads the stores. One for the registry replaces all settings of the cluster's, whose type may differ. */
    SSLContext sslContext() {
        Map<String, Object> own = new AbstractConfig(new ConfigDef(), settings, false)
                .originalsWithPrefix(PREFIX);
        Map<String, Object> merged = new HashMap<>(settings);
        for (String store : List.of("ssl.trust", "ssl.key")) {
            if (own.keySet().stream().anyMatch(key -> key.startsWith(store)))
                merged.keySet().removeIf(key -> key.startsWith(store));
        }
        merged.putAll(own);
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(parse(merged));
            return factory.sslContext();
        }
    }

    private static Map<String, ?> parse(Map<String, Object> settings) {
        Map<String, Object> parsed = new HashMap<>(settings);
        parsed.putAll(new ConfigDef().withClientSslSupport().withClientSaslSupport().parse(settings));
        return parsed;
    }
}
