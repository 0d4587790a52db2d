package io.tidemark.common.sasl;

import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.KerberosKeys;
import io.tidemark.common.config.key.NodeLoginKeys;
import io.tidemark.common.config.key.Secret;
import io.tidemark.common.config.key.SecurityKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.Login;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;

/** The settings of a node's own logins, as kafka-clients expects them. */
final class NodeLoginSettings {
    private static final List<ConfigKey<?>> KEYS = List.of(
            SecurityKeys.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL,
            SecurityKeys.SASL_OAUTHBEARER_SCOPE_CLAIM_NAME, SecurityKeys.SASL_OAUTHBEARER_SUB_CLAIM_NAME,
            NodeLoginKeys.SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_ID,
            NodeLoginKeys.SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_SECRET,
            NodeLoginKeys.SASL_OAUTHBEARER_SCOPE, NodeLoginKeys.SASL_LOGIN_CONNECT_TIMEOUT_MS,
            NodeLoginKeys.SASL_LOGIN_READ_TIMEOUT_MS, NodeLoginKeys.SASL_LOGIN_RETRY_BACKOFF_MS,
            NodeLoginKeys.SASL_LOGIN_RETRY_BACKOFF_MAX_MS, NodeLoginKeys.SASL_LOGIN_REFRESH_WINDOW_FACTOR,
            NodeLoginKeys.SASL_LOGIN_REFRESH_WINDOW_JITTER,
            NodeLoginKeys.SASL_LOGIN_REFRESH_MIN_PERIOD_SECONDS,
            NodeLoginKeys.SASL_LOGIN_REFRESH_BUFFER_SECONDS, KerberosKeys.SASL_KERBEROS_SERVICE_NAME,
            KerberosKeys.SASL_KERBEROS_TICKET_RENEW_WINDOW_FACTOR,
            KerberosKeys.SASL_KERBEROS_MIN_TIME_BEFORE_RELOGIN);

    private NodeLoginSettings() {}

    static Map<String, Object> of(LoginPlugins plugins, SaslMechanism mechanism) throws ConfigException {
        Map<String, String> texts = new HashMap<>();
        for (ConfigKey<?> each : KEYS)
            text(plugins.config().file().forMechanism(plugins.listener(), mechanism.label(), each))
                    .ifPresent(text -> texts.put(each.name(), text));
        ConfigDef known = new ConfigDef();
        SaslConfigs.addClientSaslSupport(known);
        Map<String, Object> settings = plugins.isOnClient() ? new HashMap<>(plugins.settings())
                : known.parse(texts);
        String url = texts.get(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL);
        boolean hasIssuer = url != null && mechanism == SaslMechanism.OAUTHBEARER;
        if (hasIssuer)
            AllowedUrls.add(Objects.requireNonNull(url));
        String prefix = mechanism.label().toLowerCase(Locale.ROOT) + ".";
        settings.put(prefix + SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS,
                plugins.find(SecurityKeys.SASL_LOGIN_CALLBACK_HANDLER_CLASS,
                        AuthenticateCallbackHandler.class)
                        .orElse(hasIssuer ? OAuthBearerLoginCallbackHandler.class : null));
        settings.put(prefix + SaslConfigs.SASL_LOGIN_CLASS,
                plugins.find(SecurityKeys.SASL_LOGIN_CLASS, Login.class).orElse(null));
        return settings;
    }

    private static Optional<String> text(Object value) {
        return switch (value) {
            case Optional<?> optional -> optional.flatMap(NodeLoginSettings::text);
            case Secret secret -> Optional.of(secret.reveal());
            default -> Optional.of(value.toString());
        };
    }
}
