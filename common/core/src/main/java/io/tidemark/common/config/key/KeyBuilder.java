package io.tidemark.common.config.key;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Builds one key of a {@link KeyTable}; {@link #doc} adds it to the table. */
public final class KeyBuilder<T> {
    private final KeyTable table;
    private final String name;
    private final ValueType<T> type;
    private @Nullable DefaultValue<T> defaultValue;
    private Validator<T> validator = new Validator.Any<>();
    private Status status;
    private Scope scope;
    private Optional<ConfigKey.ChangedDefault> changed = Optional.empty();
    private Optional<String> replacedBy = Optional.empty();
    private Optional<ConfigKey<T>> synonym = Optional.empty();
    private Optional<ConfigKey.Limits> limits = Optional.empty();
    private Optional<ConfigKey<Integer>> below = Optional.empty();
    private boolean perListener;
    private boolean own;
    private boolean hidden;
    private boolean fromFile;

    KeyBuilder(KeyTable table, String name, ValueType<T> type, Scope scope, Status status) {
        this.table = table;
        this.name = name;
        this.type = type;
        this.scope = scope;
        this.status = status;
    }

    public KeyBuilder<T> defaultsTo(T value) {
        return defaultsTo(value, "");
    }

    /** Sets a default that the reference page describes with {@code description}. */
    public KeyBuilder<T> defaultsTo(T value, String description) {
        defaultValue = new DefaultValue.Fixed<>(value, description);
        return this;
    }

    /** Sets a default that depends on other keys. */
    public KeyBuilder<T> derived(String description, Function<ConfigValues, T> rule) {
        defaultValue = new DefaultValue.Derived<>(description, List.of(), true, rule);
        return this;
    }

    /** Sets the keys that are used instead while this one is not set. */
    public KeyBuilder<T> fallsBackTo(String description, List<ConfigKey<?>> standIns,
            Function<ConfigValues, T> rule) {
        defaultValue = new DefaultValue.Derived<>(description, standIns, false, rule);
        return this;
    }

    public KeyBuilder<T> atLeast(long min) {
        long max = switch (type.kafkaType()) {
            case INT -> Integer.MAX_VALUE;
            case SHORT -> Short.MAX_VALUE;
            case LONG, DOUBLE, BOOLEAN, STRING, LIST, CLASS, PASSWORD -> Long.MAX_VALUE;
        };
        return between(min, max);
    }

    public KeyBuilder<T> between(long min, long max) {
        validator = new Validator.Range<>(min, max);
        return this;
    }

    public KeyBuilder<T> oneOf(String... texts) {
        validator = new Validator.OneOf<>(List.of(texts), true);
        return this;
    }

    /** As {@link #oneOf}, ignoring case. */
    public KeyBuilder<T> oneOfAnyCase(String... texts) {
        validator = new Validator.OneOf<>(List.of(texts), false);
        return this;
    }

    public KeyBuilder<T> eachOneOf(String... texts) {
        validator = new Validator.EachOneOf<>(List.of(texts), true);
        return this;
    }

    public KeyBuilder<T> matching(String description, Predicate<T> rule) {
        validator = new Validator.Matching<>(description, rule);
        return this;
    }

    /** Documents Kafka's default, and why the default here differs. */
    public KeyBuilder<T> changedFrom(String kafkaDefault, String reason) {
        changed = Optional.of(new ConfigKey.ChangedDefault(kafkaDefault, reason));
        return this;
    }

    public KeyBuilder<T> served() {
        status = Status.SERVED;
        return this;
    }

    /**
     * As {@link #served}, for a dynamic key that a node needs before it has any metadata. A dynamic value is accepted
     * and has no effect, so the key must not restrict access.
     */
    public KeyBuilder<T> servedFromFile() {
        fromFile = true;
        return served();
    }

    public KeyBuilder<T> deprecatedFor(String newName) {
        replacedBy = Optional.of(newName);
        return this;
    }

    /** Allows changes at run time, for one broker or for all. */
    public KeyBuilder<T> dynamic() {
        scope = Scope.CLUSTER;
        return this;
    }

    /** The key can be changed while the node runs, for a single listener of a broker. */
    public KeyBuilder<T> dynamicPerListener() {
        scope = Scope.LISTENER;
        return perListener();
    }

    /** Allows changes at run time, for one broker. */
    public KeyBuilder<T> dynamicPerBroker() {
        scope = Scope.BROKER;
        return this;
    }

    public KeyBuilder<T> perListener() {
        perListener = true;
        return this;
    }

    /** Sets the node's key whose value is the default of this key of a topic or group. */
    KeyBuilder<T> from(ConfigKey<T> nodeKey) {
        validator = nodeKey.validator();
        synonym = Optional.of(nodeKey);
        return derived(nodeKey.describeDefault(), values -> values.get(nodeKey));
    }

    /** Sets the node's keys that limit this key of a group, and the node's key that is its default. */
    public KeyBuilder<T> within(ConfigKey<Integer> min, ConfigKey<Integer> max) {
        limits = Optional.of(new ConfigKey.Limits(Optional.of(min), max));
        return this;
    }

    /** Sets the node's key that limits this key of a group, but not its default. */
    public KeyBuilder<T> upTo(ConfigKey<Integer> max) {
        limits = Optional.of(new ConfigKey.Limits(Optional.empty(), max));
        return this;
    }

    /** Requires this key of a group to be less than another one, and the same of their defaults. */
    public KeyBuilder<T> below(ConfigKey<Integer> other) {
        below = Optional.of(other);
        return this;
    }

    /** Marks a key that Kafka does not have. */
    public KeyBuilder<T> own() {
        own = true;
        return this;
    }

    /** Marks a key of Kafka that responses to clients omit. */
    public KeyBuilder<T> hidden() {
        hidden = true;
        return this;
    }

    /** Sets the documentation, and adds the key to its table. */
    public ConfigKey<T> doc(String doc) {
        if (defaultValue == null)
            throw new IllegalStateException(name + " has no default");
        ConfigKey<T> key = new ConfigKey<>(name, type, defaultValue, validator,
                new ConfigKey.Traits<>(status, scope, changed, replacedBy, synonym, limits, below,
                        perListener, own, hidden, fromFile),
                fromFile ? doc + " Only the value in the node's file has an effect." : doc);
        table.include(key);
        return key;
    }
}
