package io.tidemark.common.sasl;

import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ListenerOverrides;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.plugin.PluginException;
import io.tidemark.common.plugin.Plugins;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;

/**
 * Finds and configures the plug-ins for the logins of a listener.
 *
 * @param mechanism the name of a SASL mechanism; empty for what applies to the whole listener
 */
public record LoginPlugins(DynamicBrokerConfig config, String listener, String mechanism) {
    private static final String KAFKA = "org.apache.kafka.common.security.";

    /** The classes of Kafka whose behavior a node has anyway. */
    private static final Set<String> BUILT_IN = Stream.of("authenticator.DefaultLogin",
            "authenticator.AbstractLogin$DefaultLoginCallbackHandler",
            "authenticator.SaslClientCallbackHandler",
            "kerberos.KerberosLogin", "plain.internals.PlainServerCallbackHandler",
            "scram.internals.ScramServerCallbackHandler", "oauthbearer.OAuthBearerLoginCallbackHandler",
            "oauthbearer.OAuthBearerValidatorCallbackHandler",
            "oauthbearer.secured.OAuthBearerLoginCallbackHandler",
            "oauthbearer.secured.OAuthBearerValidatorCallbackHandler",
            "oauthbearer.internals.OAuthBearerRefreshingLogin",
            "oauthbearer.internals.OAuthBearerSaslClientCallbackHandler",
            "oauthbearer.internals.unsecured.OAuthBearerUnsecuredLoginCallbackHandler",
            "oauthbearer.internals.unsecured.OAuthBearerUnsecuredValidatorCallbackHandler")
            .map(KAFKA::concat).collect(Collectors.toUnmodifiableSet());

    /** Whether a plug-in takes part in the logins of others at this node. */
    boolean isOnServer() {
        return className(SecurityKeys.SASL_SERVER_CALLBACK_HANDLER_CLASS).isPresent()
                || PrincipalPlugin.className(config.file(), listener).isPresent();
    }

    /** Whether a plug-in takes part in this node's own logins. */
    boolean isOnClient() {
        return Stream.of(SecurityKeys.SASL_LOGIN_CLASS, SecurityKeys.SASL_LOGIN_CALLBACK_HANDLER_CLASS,
                SecurityKeys.SASL_CLIENT_CALLBACK_HANDLER_CLASS).anyMatch(key -> className(key).isPresent());
    }

    Optional<String> className(ConfigKey<Optional<String>> key) {
        return config.file().forMechanism(listener, mechanism, key).filter(name -> !BUILT_IN.contains(name));
    }

    /** Finds the class that a key names, unless it is built in. */
    <T> Optional<Class<? extends T>> find(ConfigKey<Optional<String>> key, Class<T> type)
            throws ConfigException {
        Optional<String> name = className(key);
        try {
            return name.isEmpty() ? Optional.empty()
                    : Optional.of(Plugins.find(key.name(), name.get(), type));
        } catch (PluginException e) {
            throw refusal(e);
        }
    }

    /** Creates the handler of a key that has a {@link #className}. May block. */
    AuthenticateCallbackHandler handler(ConfigKey<Optional<String>> key, List<AppConfigurationEntry> entries)
            throws ConfigException {
        Class<? extends AuthenticateCallbackHandler> type = find(key, AuthenticateCallbackHandler.class)
                .orElseThrow();
        Map<String, Object> settings = settings();
        try {
            return Plugins.setUp(key.name(), type.getName(), () -> {
                AuthenticateCallbackHandler handler = type.getConstructor().newInstance();
                handler.configure(settings, mechanism, entries);
                return handler;
            });
        } catch (PluginException e) {
            throw refusal(e);
        }
    }

    /**
     * Returns what Kafka gives such plug-ins: the node's file, with the lines of the listener and the mechanism also
     * without their prefix, and with parsed values for the keys of SASL and TLS.
     */
    Map<String, Object> settings() throws ConfigException {
        Map<String, Object> settings = new HashMap<>(config.file().originals());
        addWithout(ListenerOverrides.PREFIX + listener + ".", settings);
        addWithout(mechanism + ".", settings);
        ConfigDef typed = new ConfigDef().withClientSaslSupport().withClientSslSupport();
        Map<String, Object> texts = new HashMap<>(settings);
        // Parsing would load the classes of other mechanisms, and of Kafka 3.
        texts.keySet().removeIf(name -> name.endsWith(".class"));
        try {
            settings.putAll(typed.parse(texts));
        } catch (KafkaException e) {
            throw new ConfigException(List.of("Failed to configure the plug-ins of the listener %s: %s."
                    .formatted(listener, e.getMessage())));
        }
        settings.put(BrokerSecurityConfigs.SASL_KERBEROS_PRINCIPAL_TO_LOCAL_RULES_CONFIG,
                KerberosService.rules(config, listener));
        settings.putIfAbsent(BrokerSecurityConfigs.SSL_PRINCIPAL_MAPPING_RULES_CONFIG, "DEFAULT");
        if (settings.get(SaslConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL) instanceof String url)
            AllowedUrls.add(url);
        return Collections.unmodifiableMap(settings);
    }

    private static void addWithout(String prefix, Map<String, Object> settings) {
        Map.copyOf(settings).forEach((name, value) -> {
            if (name.regionMatches(true, 0, prefix, 0, prefix.length()))
                settings.put(name.substring(prefix.length()), value);
        });
    }

    static ConfigException refusal(PluginException failure) {
        return new ConfigException(List.of(String.valueOf(failure.getMessage())));
    }
}
