package io.tidemark.common.config;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.KafkaType;
import io.tidemark.common.config.key.NodeKeys;
import io.tidemark.common.config.key.Secret;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Hides the values of secret configs, and of unknown keys whose names suggest a secret. */
public final class ConfigRedactor {
    private static final Pattern LISTENER = Pattern
            .compile("^listener\\.name\\.[^.]*\\.(?:scram-sha-[0-9]+\\.|"
                    + "plain\\.|oauthbearer\\.)?");
    private static final Pattern SECRET_NAME = Pattern
            .compile("passw|secret|jaas|credential|token|\\bkey$");

    private ConfigRedactor() {}

    /** Returns the value, or a placeholder if it is secret. */
    public static String redact(String key, String value) {
        return isSecret(key.toLowerCase(Locale.ROOT)) ? Secret.HIDDEN : value;
    }

    private static boolean isSecret(String key) {
        String name = LISTENER.matcher(key).replaceFirst("");
        Optional<ConfigKey<?>> known = NodeKeys.find(name).or(() -> DynamicConfigKeys.TOPIC.find(name));
        return known.map(each -> each.type().kafkaType() == KafkaType.PASSWORD)
                .orElseGet(() -> SECRET_NAME.matcher(name).find());
    }
}
