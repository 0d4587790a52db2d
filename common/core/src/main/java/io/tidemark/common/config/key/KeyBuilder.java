package io.tidemark.common.config.key;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Builds one key of a {@link KeyTable}; {@link #doc} adds it to the table. */
final class KeyBuilder<T> {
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
    private boolean perListener;
    private boolean own;
    private boolean hidden;

    KeyBuilder(KeyTable table, String name, ValueType<T> type, Scope scope, Status status) {
        this.table = table;
        this.name = name;
        this.type = type;
        this.scope = scope;
        this.status = status;
    }

    KeyBuilder<T> defaultsTo(T value) {
        return defaultsTo(value, "");
    }

    /** Sets a default that the reference page describes with {@code description}. */
    KeyBuilder<T> defaultsTo(T value, String description) {
        defaultValue = new DefaultValue.Fixed<>(value, description);
        return this;
    }

    /** Sets a default that depends on other keys. */
    KeyBuilder<T> derived(String description, Function<ConfigValues, T> rule) {
        defaultValue = new DefaultValue.Derived<>(description, List.of(), true, rule);
        return this;
    }

    /** Sets the keys that are used instead while this one is not set. */
    KeyBuilder<T> fallsBackTo(String description, List<ConfigKey<?>> standIns,
            Function<ConfigValues, T> rule) {
        defaultValue = new DefaultValue.Derived<>(description, standIns, false, rule);
        return this;
    }

    KeyBuilder<T> atLeast(long min) {
        long max = switch (type.kafkaType()) {
            case INT -> Integer.MAX_VALUE;
            case SHORT -> Short.MAX_VALUE;
            case LONG, DOUBLE, BOOLEAN, STRING, LIST, CLASS, PASSWORD -> Long.MAX_VALUE;
        };
        return between(min, max);
    }

    KeyBuilder<T> between(long min, long max) {
        validator = new Validator.Range<>(min, max);
        return this;
    }

    KeyBuilder<T> oneOf(String... texts) {
        validator = new Validator.OneOf<>(List.of(texts), true);
        return this;
    }

    /** As {@link #oneOf}, ignoring case. */
    KeyBuilder<T> oneOfAnyCase(String... texts) {
        validator = new Validator.OneOf<>(List.of(texts), false);
        return this;
    }

    /** Allows only the classes whose behavior is built in, or none, for a class that would otherwise be skipped. */
    KeyBuilder<T> builtInClasses(String... names) {
        List<String> known = List.of(names);
        String description = known.isEmpty() ? "empty, since classes cannot be loaded"
                : String.join(" or ", known) + ", since other classes cannot be loaded";
        return matching(description, value -> {
            String name = type.writer().apply(value);
            return name.isEmpty() || known.contains(name);
        });
    }

    KeyBuilder<T> eachOneOf(String... texts) {
        validator = new Validator.EachOneOf<>(List.of(texts), true);
        return this;
    }

    KeyBuilder<T> matching(String description, Predicate<T> rule) {
        validator = new Validator.Matching<>(description, rule);
        return this;
    }

    /** Documents Kafka's default, and why the default here differs. */
    KeyBuilder<T> changedFrom(String kafkaDefault, String reason) {
        changed = Optional.of(new ConfigKey.ChangedDefault(kafkaDefault, reason));
        return this;
    }

    KeyBuilder<T> served() {
        status = Status.SERVED;
        return this;
    }

    KeyBuilder<T> noEffect() {
        status = Status.NO_EFFECT;
        return this;
    }

    KeyBuilder<T> deprecatedFor(String newName) {
        replacedBy = Optional.of(newName);
        return this;
    }

    /** Allows changes at run time, for one broker or for all. */
    KeyBuilder<T> dynamic() {
        scope = Scope.CLUSTER;
        return this;
    }

    /** The key can be changed while the node runs, for a single listener of a broker. */
    KeyBuilder<T> dynamicPerListener() {
        scope = Scope.LISTENER;
        return perListener();
    }

    /** Allows changes at run time, for one broker. */
    KeyBuilder<T> dynamicPerBroker() {
        scope = Scope.BROKER;
        return this;
    }

    KeyBuilder<T> perListener() {
        perListener = true;
        return this;
    }

    /** Sets the node's key whose value is the default of this key of a topic or group. */
    KeyBuilder<T> from(ConfigKey<T> nodeKey) {
        synonym = Optional.of(nodeKey);
        return derived(nodeKey.describeDefault(), values -> values.get(nodeKey));
    }

    /** Marks a key that Kafka does not have. */
    KeyBuilder<T> own() {
        own = true;
        return this;
    }

    /** Marks a key of Kafka that responses to clients omit. */
    KeyBuilder<T> hidden() {
        hidden = true;
        return this;
    }

    /** Sets the documentation, and adds the key to its table. */
    ConfigKey<T> doc(String doc) {
        if (defaultValue == null)
            throw new IllegalStateException(name + " has no default");
        ConfigKey<T> key = new ConfigKey<>(name, type, defaultValue, validator,
                new ConfigKey.Traits<>(status, scope, changed, replacedBy, synonym, perListener, own, hidden),
                doc);
        table.add(key);
        return key;
    }
}
