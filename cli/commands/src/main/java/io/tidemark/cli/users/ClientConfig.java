package io.tidemark.cli.users;

import io.tidemark.common.admin.cluster.PropertiesFile;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/**
 * The settings with which Kafka's clients find a cluster, trust it, and log in to it.
 *
 * @param settings in the order of the file
 */
public record ClientConfig(SequencedMap<String, String> settings) {
    private static final String TRUST_STORE = "ssl.truststore.";

    /** Returns the settings of a cluster that trust the authority with this certificate, without a login. */
    public static ClientConfig trusting(String bootstrapServers, SecurityProtocol protocol,
            String authorityPem) {
        SequencedMap<String, String> settings = new LinkedHashMap<>();
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
        settings.put(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, protocol.name);
        settings.put(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG, "PEM");
        settings.put(SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG, authorityPem.strip());
        return new ClientConfig(settings);
    }

    /** Returns the settings of another client that say where the cluster is and whom to trust, without its login. */
    static ClientConfig withoutLogin(Map<String, String> ofOther) {
        SequencedMap<String, String> settings = new LinkedHashMap<>();
        new TreeMap<>(ofOther).forEach((key, value) -> {
            if (key.startsWith(TRUST_STORE) || key.startsWith(AbstractConfig.CONFIG_PROVIDERS_CONFIG)
                    || key.equals(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG)
                    || key.equals(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG)
                    || key.equals(SslConfigs.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG))
                settings.put(key, value);
        });
        return new ClientConfig(settings);
    }

    /** Returns the settings of a file. */
    public static ClientConfig of(Map<String, String> settings) {
        return new ClientConfig(new TreeMap<>(settings));
    }

    /** Returns the settings of a client in a cluster without security. */
    public static ClientConfig plaintext(String bootstrapServers) {
        return of(Map.of(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers));
    }

    /** Whether the client can log in with a password. */
    public boolean hasSasl() {
        return settings.getOrDefault(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, "")
                .toUpperCase(Locale.ROOT)
                .startsWith("SASL_");
    }

    /** Returns a copy that logs in with a password. */
    public ClientConfig withLogin(String user, String mechanism, String password) {
        return with(SaslConfigs.SASL_MECHANISM, mechanism).with(SaslConfigs.SASL_JAAS_CONFIG,
                "%s required username=\"%s\" password=\"%s\";".formatted(ScramLoginModule.class.getName(),
                        quoted(user), quoted(password)));
    }

    /** Returns a copy with another setting. */
    public ClientConfig with(String key, String value) {
        SequencedMap<String, String> changed = new LinkedHashMap<>(settings);
        changed.put(key, value);
        return new ClientConfig(changed);
    }

    /** Returns them together with others, for a constructor of Kafka's clients. */
    public Map<String, Object> and(Map<String, Object> others) {
        Map<String, Object> all = new HashMap<>(settings);
        all.putAll(others);
        return all;
    }

    private static String quoted(String value) {
        return value.replace("\\", "\\\\").replace("\"", "\\\"");
    }

    /** Formats them as a properties file. */
    public String toText() {
        return PropertiesFile.text(settings);
    }

    /** Omits the settings. */
    @Override
    public String toString() {
        return "settings of a client";
    }
}
