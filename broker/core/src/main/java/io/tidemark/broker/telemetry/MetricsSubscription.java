package io.tidemark.broker.telemetry;

import com.google.re2j.PatternSyntaxException;
import io.tidemark.common.config.key.ClientMetricsKeys;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DefaultValue;
import io.tidemark.common.config.key.Parsed;
import io.tidemark.common.metadata.image.ConfigImage;
import io.tidemark.common.text.ClientPattern;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * One subscription to metrics of clients, a config resource of type CLIENT_METRICS. Immutable.
 *
 * @param metrics prefixes of the names of metrics
 * @param match the conditions on a client's properties, by name
 */
record MetricsSubscription(List<String> metrics, int intervalMs, Map<String, Predicate<String>> match) {
    static MetricsSubscription of(ConfigImage config) {
        Map<String, Predicate<String>> match = new HashMap<>();
        for (String item : value(ClientMetricsKeys.MATCH, config)) {
            String[] parts = item.split("=", 2);
            match.put(parts[0].strip(), matcher(parts[1].strip()));
        }
        return new MetricsSubscription(value(ClientMetricsKeys.METRICS, config),
                value(ClientMetricsKeys.INTERVAL_MS, config), match);
    }

    private static <T> T value(ConfigKey<T> key, ConfigImage config) {
        String text = config.value(key.name());
        if (text != null && key.parse(text) instanceof Parsed.Good<T>(T value))
            return value;
        if (key.defaultValue() instanceof DefaultValue.Fixed<T>(T value, _))
            return value;
        throw new IllegalStateException(key + " has no fixed default");
    }

    /**
     * Returns a matcher that needs linear time, since clients choose the texts. Only a regular expression with features
     * that rule this out, such as a look-ahead, is left to the JDK.
     */
    private static Predicate<String> matcher(String regularExpression) {
        try {
            return ClientPattern.compile(regularExpression)::matches;
        } catch (PatternSyntaxException unsupported) {
            return new BacktrackingPattern(regularExpression)::matches;
        }
    }

    /** Returns whether it selects a client with these properties. */
    boolean selects(Map<String, String> properties) {
        try {
            return match.entrySet().stream()
                    .allMatch(each -> each.getValue().test(properties.getOrDefault(each.getKey(), "")));
        } catch (PatternSyntaxException tooComplex) {
            return false;
        }
    }
}
