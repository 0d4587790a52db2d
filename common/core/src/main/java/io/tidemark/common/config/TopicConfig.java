package io.tidemark.common.config;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.Parsed;
import io.tidemark.common.config.key.TopicKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The configuration of one topic: its own values, and the defaults of the node and the cluster. Immutable; safe on any
 * thread. All topics without values of their own share one object of {@link TopicDefaults}.
 */
public final class TopicConfig {
    private final TopicDefaults defaults;
    private final Map<String, Object> own;

    private TopicConfig(TopicDefaults defaults, Map<String, Object> own) {
        this.defaults = defaults;
        this.own = own;
    }

    /** The config of a topic without values of its own. */
    static TopicConfig plain(TopicDefaults defaults) {
        return new TopicConfig(defaults, Map.of());
    }

    /** The config of a topic with values of its own; values that this node cannot parse are ignored. */
    static TopicConfig of(TopicDefaults defaults, Map<String, String> texts) {
        Map<String, Object> own = new HashMap<>();
        texts.forEach((name, text) -> DynamicConfigKeys.TOPIC.find(name).ifPresent(key -> {
            if (key.parse(text) instanceof Parsed.Good<?>(Object value))
                own.put(name, value);
        }));
        return new TopicConfig(defaults, Map.copyOf(own));
    }

    /**
     * A value of a key and its source.
     *
     * @param name the key that is set there: the requested one, or one that is used instead
     * @param value the resulting value of the requested key
     * @param text the value of the key {@code name}, in its own unit; empty for a secret or a missing value
     */
    public record Synonym<T>(ConfigSource source, String name, T value, Optional<String> text) {
        static <T> Synonym<T> of(ConfigSource source, ConfigKey<T> key, T value) {
            return new Synonym<>(source, key.name(), value, key.reportedValue(value));
        }
    }

    /** The effective value. */
    @SuppressWarnings("unchecked") // The key's own parser created the value under its name.
    public <T> T get(ConfigKey<T> key) {
        Object value = own.get(key.name());
        return value == null ? defaults.get(key) : (T) value;
    }

    /**
     * Whether a key is listed among all configs of the topic. One that Kafka lacks is listed only where it is set, since
     * tools copy such lists to other clusters.
     */
    public boolean lists(ConfigKey<?> key) {
        return !key.isInternal() && (!key.isOwn() || own.containsKey(key.name()));
    }

    /** The source of the effective value. */
    public ConfigSource source(ConfigKey<?> key) {
        return own.containsKey(key.name()) ? ConfigSource.TOPIC_CONFIG
                : defaults.synonyms(key).getFirst().source();
    }

    /** All values of the key with their sources, the effective one first (Kafka's synonyms); never empty. */
    public <T> List<Synonym<T>> synonyms(ConfigKey<T> key) {
        List<Synonym<T>> synonyms = new ArrayList<>();
        if (own.containsKey(key.name()))
            synonyms.add(Synonym.of(ConfigSource.TOPIC_CONFIG, key, get(key)));
        synonyms.addAll(defaults.synonyms(key));
        return List.copyOf(synonyms);
    }

    /** The number of a topic's {@code replicas} that must be in sync for a write with acks=all. */
    public int minInsyncReplicas(int replicas) {
        return get(TopicKeys.MIN_INSYNC_REPLICAS).orElse(half(replicas));
    }

    /** Returns whether every write is one with acks=all: by {@code min.acks}, or because it changes schedules. */
    public boolean requiresAllAcks() {
        return meansAllAcks(get(TopicKeys.MIN_ACKS)) || get(TopicKeys.SCHEDULER_ENABLE);
    }

    /** Returns whether a value of {@code min.acks} stands for all in-sync replicas. */
    public static boolean meansAllAcks(String minAcks) {
        return minAcks.equals("all") || minAcks.equals("-1");
    }

    /** Half of the replicas, rounded up: acknowledged records survive if all others fail. */
    public static int half(int replicas) {
        return (replicas + 1) / 2;
    }

    @Override
    public String toString() {
        return own.toString();
    }
}
