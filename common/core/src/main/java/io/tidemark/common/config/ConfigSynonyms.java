package io.tidemark.common.config;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ConfigValues;
import io.tidemark.common.config.key.DefaultValue;
import io.tidemark.common.config.key.Parsed;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lists the values of a key with their sources, the effective one first: dynamic configs, the node's file, the default
 * (KIP-226). Safe on any thread.
 */
public final class ConfigSynonyms {
    private ConfigSynonyms() {}

    /**
     * The values of a broker's key; empty only where other keys are used instead and none of them has a value.
     *
     * @param broker the dynamic configs of this broker
     * @param cluster the dynamic configs of all brokers
     */
    public static <T> List<TopicConfig.Synonym<T>> ofBroker(ConfigKey<T> key, NodeConfig node,
            Map<String, String> broker, Map<String, String> cluster) {
        List<TopicConfig.Synonym<T>> synonyms = new ArrayList<>();
        if (!ReplicationKeys.isClusterWide(key.name()))
            atRunTime(key, key.name(), ConfigSource.DYNAMIC_BROKER_CONFIG, broker).ifPresent(synonyms::add);
        atRunTime(key, key.name(), ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG, cluster)
                .ifPresent(synonyms::add);
        if (!ReplicationKeys.isMetadataOnly(key))
            addOfFile(key, node, synonyms);
        addDefaults(key, node, synonyms);
        return synonyms;
    }

    /**
     * The values of a broker's key for one listener; empty where the key is not set for that listener.
     *
     * @param name the key with the prefix {@code listener.name.NAME.}
     */
    public static <T> List<TopicConfig.Synonym<T>> ofListener(String name, ConfigKey<T> key, NodeConfig node,
            Map<String, String> broker, Map<String, String> cluster) {
        List<TopicConfig.Synonym<T>> synonyms = new ArrayList<>();
        broker.keySet().stream().filter(name::equalsIgnoreCase)
                .flatMap(set -> atRunTime(key, set, ConfigSource.DYNAMIC_BROKER_CONFIG, broker).stream())
                .forEach(synonyms::add);
        node.overrides().named(name, key).ifPresent(value -> synonyms.add(
                new TopicConfig.Synonym<>(ConfigSource.STATIC_BROKER_CONFIG, name, value,
                        key.reportedValue(value))));
        if (!synonyms.isEmpty())
            synonyms.addAll(ofBroker(key, node, broker, cluster));
        return synonyms;
    }

    /**
     * The values of a key of a group or a client metrics subscription, followed by those of the corresponding broker's
     * key; never empty.
     *
     * @param source the source of {@code set}
     * @param set the configs of the group or subscription
     * @param broker the dynamic configs of this broker
     * @param cluster the dynamic configs of all brokers
     */
    public static <T> List<TopicConfig.Synonym<T>> ofResource(ConfigKey<T> key, NodeConfig node,
            ConfigSource source, Map<String, String> set, Map<String, String> broker,
            Map<String, String> cluster) {
        List<TopicConfig.Synonym<T>> synonyms = new ArrayList<>();
        atRunTime(key, key.name(), source, set).ifPresent(synonyms::add);
        key.synonym().ifPresentOrElse(
                ofNode -> synonyms.addAll(ofBroker(ofNode, node, broker, cluster)),
                () -> synonyms.add(defaultSynonym(key, node)));
        return synonyms;
    }

    private static <T> void addOfFile(ConfigKey<T> key, NodeConfig node,
            List<TopicConfig.Synonym<T>> synonyms) {
        if (node.values().isSet(key))
            synonyms.add(TopicConfig.Synonym.of(ConfigSource.STATIC_BROKER_CONFIG, key, node.get(key)));
        if (key.defaultValue() instanceof DefaultValue.Derived<T> derived)
            derived.fallbacks().stream().filter(node.values()::isSet).forEach(standIn -> synonyms
                    .add(standsFor(derived, ConfigSource.STATIC_BROKER_CONFIG, standIn,
                            node.values().only(standIn))));
    }

    private static <T> void addDefaults(ConfigKey<T> key, NodeConfig node,
            List<TopicConfig.Synonym<T>> synonyms) {
        if (!(key.defaultValue() instanceof DefaultValue.Derived<T> derived) || derived.isReported()) {
            synonyms.add(defaultSynonym(key, node));
            return;
        }
        derived.fallbacks().stream()
                .map(standIn -> standsFor(derived, ConfigSource.DEFAULT_CONFIG, standIn, nothing(node)))
                .filter(synonym -> synonym.text().isPresent()).forEach(synonyms::add);
    }

    /** The value of a key according to one that is used instead. */
    private static <T> TopicConfig.Synonym<T> standsFor(DefaultValue.Derived<T> derived, ConfigSource source,
            ConfigKey<?> standIn, ConfigValues values) {
        return new TopicConfig.Synonym<>(source, standIn.name(), derived.in(values),
                reported(standIn, values));
    }

    private static <T> Optional<String> reported(ConfigKey<T> key, ConfigValues values) {
        return key.reportedValue(values.get(key));
    }

    /** The default of a key. It depends on the other lines of the file unless the file sets the key. */
    static <T> TopicConfig.Synonym<T> defaultSynonym(ConfigKey<T> key, NodeConfig node) {
        T value = node.values().isSet(key) ? key.defaultValue().in(nothing(node)) : node.get(key);
        return TopicConfig.Synonym.of(ConfigSource.DEFAULT_CONFIG, key, value);
    }

    private static ConfigValues nothing(NodeConfig node) {
        return new ConfigValues(Map.of(), node.values().installation());
    }

    /** The dynamic value. Ignored for a key that is not dynamic, which an earlier version may have accepted. */
    private static <T> Optional<TopicConfig.Synonym<T>> atRunTime(ConfigKey<T> key, String name,
            ConfigSource source, Map<String, String> texts) {
        String text = key.scope() == Scope.FILE ? null : texts.get(name);
        return text != null && key.parse(text) instanceof Parsed.Good<T>(T value)
                ? Optional.of(new TopicConfig.Synonym<>(source, name, value, key.reportedValue(value)))
                : Optional.empty();
    }
}
