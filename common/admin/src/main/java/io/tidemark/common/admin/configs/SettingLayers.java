package io.tidemark.common.admin.configs;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DefaultValue;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.LogKeys;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.config.key.Unit;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * The values of settings at each level, from a topic's own down to the default. A broker's key is stored under its own
 * name, so the same object answers for a broker and for the topics that inherit from it. Immutable.
 */
record SettingLayers(Map<String, Map<ConfigSource, String>> byKey) {
    /** Reads entries that were described with their synonyms. */
    static SettingLayers of(Config config) {
        Map<String, Map<ConfigSource, String>> byKey = new HashMap<>();
        for (ConfigEntry entry : config.entries()) {
            Map<ConfigSource, String> levels = new EnumMap<>(ConfigSource.class);
            if (entry.value() != null)
                levels.put(entry.source(), entry.value());
            entry.synonyms().stream().filter(each -> each.value() != null)
                    .forEach(each -> levels.putIfAbsent(each.source(), inMs(each.name(), each.value())));
            byKey.put(entry.name(), levels);
        }
        // A broker reports no value for its retention in milliseconds if only minutes or hours are set.
        Stream.of(LogKeys.LOG_RETENTION_MINUTES.name(), LogKeys.LOG_RETENTION_HOURS.name()).map(config::get)
                .filter(each -> each != null && each.value() != null).findFirst()
                .ifPresent(each -> byKey
                        .computeIfAbsent(LogKeys.LOG_RETENTION_MS.name(),
                                _ -> new EnumMap<>(ConfigSource.class))
                        .put(ConfigSource.DEFAULT_CONFIG, inMs(each.name(), each.value())));
        return new SettingLayers(byKey);
    }

    /** A broker's file may give the retention in hours or minutes. */
    private static String inMs(String name, String value) {
        Unit unit = DynamicConfigKeys.BROKER.find(name).map(key -> key.type().unit()).orElse(Unit.NONE);
        OptionalLong number = unit.parse(value);
        if ((unit != Unit.HOURS && unit != Unit.MINUTES) || number.orElse(-1) < 0)
            return value;
        return Long.toString(
                (unit == Unit.HOURS ? TimeUnit.HOURS : TimeUnit.MINUTES).toMillis(number.getAsLong()));
    }

    /** Returns the layers after a change at one level. */
    SettingLayers with(ConfigSource level, Map<String, String> set, Collection<String> unset) {
        Map<String, Map<ConfigSource, String>> changed = new HashMap<>(byKey);
        for (String key : Stream.concat(set.keySet().stream(), unset.stream()).toList()) {
            Map<ConfigSource, String> levels = new EnumMap<>(ConfigSource.class);
            levels.putAll(byKey.getOrDefault(key, Map.of()));
            levels.compute(level, (_, _) -> set.get(key));
            changed.put(key, levels);
        }
        return new SettingLayers(changed);
    }

    /** Returns the layers of a topic with its own values, above those of a broker. */
    SettingLayers above(SettingLayers broker) {
        Map<String, Map<ConfigSource, String>> all = new HashMap<>(broker.byKey);
        for (ConfigKey<?> key : TopicKeys.all()) {
            String own = byKey.getOrDefault(key.name(), Map.of()).get(ConfigSource.DYNAMIC_TOPIC_CONFIG);
            if (own != null)
                all.put(key.name(), Map.of(ConfigSource.DYNAMIC_TOPIC_CONFIG, own));
        }
        return new SettingLayers(all);
    }

    /** Returns the effective value; nothing if the cluster has reported none, and the key has no fixed default. */
    <T> Optional<T> find(ConfigKey<T> key) {
        return key.valueIn(this::text).or(() -> key.synonym().flatMap(this::find))
                .or(() -> key.defaultValue() instanceof DefaultValue.Fixed<T> fixed
                        ? Optional.of(fixed.value())
                        : Optional.empty());
    }

    /** For a key that has a fixed default, or is known to be reported. */
    <T> T get(ConfigKey<T> key) {
        return find(key).orElseThrow();
    }

    /** {@link ConfigSource} is declared in the order of precedence. */
    private @Nullable String text(String name) {
        return byKey.getOrDefault(name, Map.of()).entrySet().stream().min(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue).orElse(null);
    }
}
