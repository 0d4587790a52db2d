package io.tidemark.common.tls;

import io.netty.handler.ssl.ClientAuth;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.Secret;
import io.tidemark.common.config.key.SecurityKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/**
 * The TLS settings of one listener, named and typed as kafka-clients reads them. Immutable; safe on any thread.
 *
 * @param listener the name of the listener, in capitals
 * @param values the settings by their names in {@link SslConfigs}; the secrets among them do not print
 */
public record TlsSettings(String listener, Map<String, Object> values) {
    /** The version that the controllers' port speaks. */
    private static final String NEWEST_PROTOCOL = "TLSv1.3";
    private static final String NO_CLIENT_AUTH = "none";

    public TlsSettings {
        values = Map.copyOf(values);
    }

    /** Reads the settings from a node's file: {@code listener.name.NAME.KEY}, or else {@code KEY}. */
    public static TlsSettings of(NodeConfig config, String listener, SecurityProtocol protocol) {
        return of(new DynamicBrokerConfig(config, Map.of(), Map.of()), listener, protocol);
    }

    /**
     * Reads the settings that are in force now, with those that were changed at run time. With SASL_SSL, clients show a
     * certificate only if {@code ssl.client.auth} is set for the listener itself (KIP-684).
     */
    public static TlsSettings of(DynamicBrokerConfig config, String listener, SecurityProtocol protocol) {
        Reader reader = new Reader(config, listener, new HashMap<>());
        reader.setting(SecurityKeys.SSL_PROTOCOL);
        reader.setting(SecurityKeys.SSL_ENABLED_PROTOCOLS);
        reader.setting(SecurityKeys.SSL_CIPHER_SUITES);
        reader.setting(SecurityKeys.SSL_CLIENT_AUTH);
        if (protocol == SecurityProtocol.SASL_SSL)
            reader.values().put(SecurityKeys.SSL_CLIENT_AUTH.name(),
                    config.listenerOverride(listener, SecurityKeys.SSL_CLIENT_AUTH).orElse(NO_CLIENT_AUTH));
        reader.setting(SecurityKeys.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM);
        reader.setting(SecurityKeys.SSL_KEYMANAGER_ALGORITHM);
        reader.setting(SecurityKeys.SSL_TRUSTMANAGER_ALGORITHM);
        reader.setting(SecurityKeys.SSL_PROVIDER);
        reader.setting(SecurityKeys.SSL_SECURE_RANDOM_IMPLEMENTATION);
        reader.setting(SecurityKeys.SSL_ALLOW_DN_CHANGES);
        reader.setting(SecurityKeys.SSL_ALLOW_SAN_CHANGES);
        reader.setting(SecurityKeys.SSL_KEYSTORE_TYPE);
        reader.setting(SecurityKeys.SSL_KEYSTORE_LOCATION);
        reader.setting(SecurityKeys.SSL_KEYSTORE_PASSWORD);
        reader.setting(SecurityKeys.SSL_KEY_PASSWORD);
        reader.setting(SecurityKeys.SSL_KEYSTORE_KEY);
        reader.setting(SecurityKeys.SSL_KEYSTORE_CERTIFICATE_CHAIN);
        reader.setting(SecurityKeys.SSL_TRUSTSTORE_TYPE);
        reader.setting(SecurityKeys.SSL_TRUSTSTORE_LOCATION);
        reader.setting(SecurityKeys.SSL_TRUSTSTORE_PASSWORD);
        reader.setting(SecurityKeys.SSL_TRUSTSTORE_CERTIFICATES);
        return new TlsSettings(listener, reader.values());
    }

    /** Collects the values of one listener. */
    private record Reader(DynamicBrokerConfig config, String listener, Map<String, Object> values) {
        /**
         * Adds the value that is set for the listener, or else for all; nothing for an optional key that is not set.
         */
        <T> void setting(ConfigKey<T> key) {
            T value = config.listenerOverride(listener, key).orElseGet(() -> config.currentValue(key));
            switch (value) {
                case Optional<?> optional when optional.isEmpty() || "".equals(optional.get()) -> {
                }
                case Optional<?> optional when optional.get() instanceof Secret secret ->
                    values.put(key.name(), new Password(secret.reveal()));
                case Optional<?> optional -> values.put(key.name(), optional.get());
                default -> values.put(key.name(), value);
            }
        }
    }

    /**
     * Returns these settings for connections on which both sides show a certificate, with TLS 1.3, and do not compare
     * its name with the host's.
     */
    public TlsSettings mutual() {
        Map<String, Object> changed = new HashMap<>(values);
        changed.put(SslConfigs.SSL_PROTOCOL_CONFIG, NEWEST_PROTOCOL);
        changed.put(SslConfigs.SSL_ENABLED_PROTOCOLS_CONFIG, List.of(NEWEST_PROTOCOL));
        changed.put(SecurityKeys.SSL_CLIENT_AUTH.name(), "required");
        changed.put(SslConfigs.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG, "");
        return new TlsSettings(listener, changed);
    }

    /** Returns whether the settings name a key store or contain a key. */
    public boolean hasKeys() {
        return values.containsKey(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG)
                || values.containsKey(SslConfigs.SSL_KEYSTORE_KEY_CONFIG);
    }

    /** Returns whether the settings name or contain the authorities to trust; otherwise they are those of Java. */
    public boolean hasAuthorities() {
        return values.containsKey(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG)
                || values.containsKey(SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG);
    }

    /** Returns whether both accept the same peers; the node's own keys may differ. */
    boolean admitsSameAs(TlsSettings other) {
        return Stream.of(SecurityKeys.SSL_CLIENT_AUTH.name(), SslConfigs.SSL_ENABLED_PROTOCOLS_CONFIG,
                SslConfigs.SSL_CIPHER_SUITES_CONFIG, SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG,
                SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG)
                .allMatch(name -> Objects.equals(values.get(name), other.values.get(name)));
    }

    /** Returns a text; empty where it is not set. */
    String text(String name) {
        return values.get(name) instanceof String text ? text : "";
    }

    /** Returns a list; empty where it is not set. */
    List<String> list(String name) {
        return values.get(name) instanceof List<?> list ? list.stream().map(String::valueOf).toList()
                : List.of();
    }

    /** Returns whether clients must show a certificate. */
    public boolean requiresCertificate() {
        return clientAuth() == ClientAuth.REQUIRE;
    }

    ClientAuth clientAuth() {
        return switch (text(SecurityKeys.SSL_CLIENT_AUTH.name())) {
            case "required" -> ClientAuth.REQUIRE;
            case "requested" -> ClientAuth.OPTIONAL;
            default -> ClientAuth.NONE;
        };
    }

    /** Returns the password of the key: its own one, or else that of the key store; null without any. */
    char @Nullable [] keyPassword() {
        return secret(SslConfigs.SSL_KEY_PASSWORD_CONFIG)
                .or(() -> secret(SslConfigs.SSL_KEYSTORE_PASSWORD_CONFIG)).map(Password::value)
                .map(String::toCharArray).orElse(null);
    }

    Optional<Password> secret(String name) {
        return Optional.ofNullable(values.get(name)).map(Password.class::cast);
    }

    @Override
    public String toString() {
        return "the TLS settings of " + listener;
    }
}
