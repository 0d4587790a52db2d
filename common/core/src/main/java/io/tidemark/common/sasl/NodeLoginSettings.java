package io.tidemark.common.sasl;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.NodeLoginKeys;
import io.tidemark.common.config.key.Secret;
import io.tidemark.common.config.key.SecurityKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SaslConfigs;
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
            NodeLoginKeys.SASL_LOGIN_REFRESH_BUFFER_SECONDS);

    private NodeLoginSettings() {}

    static Map<String, Object> of(NodeConfig config, String listener, SaslMechanism mechanism) {
        Map<String, String> texts = new HashMap<>();
        for (ConfigKey<?> each : KEYS)
            text(config.forMechanism(listener, mechanism.label(), each))
                    .ifPresent(text -> texts.put(each.name(), text));
        ConfigDef known = new ConfigDef();
        SaslConfigs.addClientSaslSupport(known);
        Map<String, Object> settings = known.parse(texts);
        String url = texts.get(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL);
        if (url != null && mechanism == SaslMechanism.OAUTHBEARER) {
            AllowedUrls.add(url);
            settings.put(mechanism.label().toLowerCase(Locale.ROOT) + "."
                    + SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS, OAuthBearerLoginCallbackHandler.class);
        }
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
