package io.tidemark.common.config.key;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The keys of each type of resource that has dynamic configs (KIP-226). */
@SuppressWarnings("ImmutableEnumChecker") // The collections are unmodifiable, and keys are immutable.
public enum DynamicConfigKeys {
    TOPIC("a topic's key", TopicKeys.TABLE.keys().stream()),
    BROKER("a broker's key", brokerKeys()),
    /** The default for all brokers. */
    CLUSTER_DEFAULT("a broker's key", brokerKeys()),
    GROUP("a group's key", NodeKeys.ofFeatures(Scope.GROUP).flatMap(table -> table.keys().stream())),
    CLIENT_METRICS("a key of client metrics subscriptions", ClientMetricsKeys.TABLE.keys().stream());

    private final String noun;
    private final List<ConfigKey<?>> all;
    private final Map<String, ConfigKey<?>> byName;

    DynamicConfigKeys(String noun, Stream<ConfigKey<?>> keys) {
        this.noun = noun;
        all = keys.toList();
        byName = all.stream().collect(Collectors.toUnmodifiableMap(ConfigKey::name, Function.identity()));
    }

    private static Stream<ConfigKey<?>> brokerKeys() {
        return Stream.concat(NodeKeys.BY_NAME.values().stream(), ThrottleKeys.TABLE.keys().stream());
    }

    /** All keys, those that cannot be changed at run time included; a group's in the order of their definitions. */
    public List<ConfigKey<?>> all() {
        return all;
    }

    /** The key with this name, which for a broker may have the prefix {@code listener.name.NAME.}. */
    public Optional<ConfigKey<?>> find(String name) {
        ConfigKey<?> key = byName.get(name);
        return key != null || this != BROKER || !name.startsWith(ListenerOverrides.PREFIX)
                ? Optional.ofNullable(key)
                : ListenerOverrides.keyOf(name);
    }

    /** The message for an unknown name, with the most similar key. */
    public String unknownKeyMessage(String name) {
        if (this == CLUSTER_DEFAULT && BROKER.find(name).isPresent())
            return ConfigKey.quote(name) + " cannot be set for all brokers: set it for each one.";
        return ConfigKey.quote(name) + " is not " + noun + NearestName.suggestion(name, byName.keySet());
    }

    /**
     * Why a known key cannot be set at run time; empty where it can.
     *
     * @param name the name in the request, which may have the prefix of a listener
     */
    public Optional<String> notDynamicReason(String name, ConfigKey<?> key) {
        if (this != BROKER && this != CLUSTER_DEFAULT)
            return Optional.empty();
        return switch (key.scope()) {
            case FILE -> Optional.of(key + " cannot be changed while brokers run: set it in their files, and"
                    + " restart them.");
            case LISTENER -> name.startsWith(ListenerOverrides.PREFIX) ? Optional.empty()
                    : Optional
                            .of(key + " cannot be changed while brokers run, except for single listeners: set"
                                    + " listener.name.NAME." + key + " for one broker.");
            case BROKER -> this == BROKER ? Optional.empty()
                    : Optional.of(key + " cannot be set for all brokers: set it for each one.");
            case CLUSTER, TOPIC, GROUP, CLIENT_METRICS -> Optional.empty();
        };
    }

    /** Returns a valid list as it takes effect, without duplicates, so that it is stored and described in that form. */
    public static String withoutDuplicates(ConfigKey<?> key, String text) {
        if (key.type().kafkaType() != KafkaType.LIST)
            return text;
        List<String> items = Arrays.stream(text.split(",", -1)).map(String::strip).toList();
        List<String> once = items.stream().filter(item -> !item.isEmpty()).distinct().toList();
        return once.size() == items.size() ? text : String.join(",", once);
    }

    /**
     * Appends items to a list, or subtracts them.
     *
     * @param list and {@code items} have commas between their items
     */
    public static String changedList(String list, String items, boolean isSubtracted) {
        Set<String> changed = new LinkedHashSet<>(items(list));
        if (isSubtracted)
            items(items).forEach(changed::remove);
        else
            changed.addAll(items(items));
        return String.join(",", changed);
    }

    private static List<String> items(String text) {
        return Arrays.stream(text.split(",")).map(String::strip).filter(item -> !item.isEmpty()).toList();
    }

    /** The default of a key as text; empty where it depends on other keys. */
    public static <T> String fixedDefault(ConfigKey<T> key) {
        return switch (key.defaultValue()) {
            case DefaultValue.Fixed<T> fixed -> key.print(fixed.value());
            case DefaultValue.Derived<T> _ -> "";
        };
    }

    /**
     * The problem with a value; empty where there is none.
     *
     * @param name the name in the request, which may have the prefix of a listener
     */
    public static Optional<String> problem(String name, ConfigKey<?> key, String text) {
        return key.parseAs(name, text) instanceof Parsed.Bad<?> bad
                ? Optional.of(bad.inRequest())
                : Optional.empty();
    }
}
