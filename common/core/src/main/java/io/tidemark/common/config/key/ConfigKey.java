package io.tidemark.common.config.key;

import io.tidemark.common.text.Blanks;
import io.tidemark.common.text.Printable;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a configuration key: name, type, default, valid values and documentation. Immutable; there is
 * exactly one object per key, so keys are compared by identity.
 */
public final class ConfigKey<T> {
    /** The number of characters of an invalid value that a message repeats. */
    private static final int MAX_SHOWN_CHARS = 100;

    private final String name;
    private final ValueType<T> type;
    private final DefaultValue<T> defaultValue;
    private final Validator<T> validator;
    private final Traits<T> traits;
    private final String doc;

    ConfigKey(String name, ValueType<T> type, DefaultValue<T> defaultValue, Validator<T> validator,
            Traits<T> traits, String doc) {
        this.name = name;
        this.type = type;
        this.defaultValue = defaultValue;
        this.validator = validator;
        this.traits = traits;
        this.doc = doc;
    }

    /**
     * The properties of a key that do not concern its values.
     *
     * @param changed Kafka's default and the reason for a different one here
     * @param replacedBy the name to use instead, where the key is deprecated
     * @param synonym for a topic's key, the node's key that determines its default
     * @param perListener whether the key may have the prefix {@code listener.name.NAME.}
     * @param own whether the key does not exist in Kafka
     * @param hidden whether Kafka does not tell clients of it
     */
    record Traits<T>(Status status, Scope scope, Optional<ChangedDefault> changed,
            Optional<String> replacedBy,
            Optional<ConfigKey<T>> synonym, Optional<Limits> limits, Optional<ConfigKey<Integer>> below,
            boolean perListener, boolean own, boolean hidden, boolean fromFile) {}

    /** Kafka's default, and one sentence on why the default here differs. */
    public record ChangedDefault(String kafkaDefault, String reason) {}

    /** The node's keys that limit a key of a group; without {@code min}, the minimum is 0. */
    public record Limits(Optional<ConfigKey<Integer>> min, ConfigKey<Integer> max) {}

    public String name() {
        return name;
    }

    public ValueType<T> type() {
        return type;
    }

    public DefaultValue<T> defaultValue() {
        return defaultValue;
    }

    public Validator<T> validator() {
        return validator;
    }

    public Status status() {
        return traits.status();
    }

    public Scope scope() {
        return traits.scope();
    }

    public Optional<ChangedDefault> changedDefault() {
        return traits.changed();
    }

    public Optional<String> replacedBy() {
        return traits.replacedBy();
    }

    public Optional<ConfigKey<T>> synonym() {
        return traits.synonym();
    }

    public Optional<Limits> limits() {
        return traits.limits();
    }

    /** The key of a group whose value must be greater than this one's. */
    public Optional<ConfigKey<Integer>> below() {
        return traits.below();
    }

    public boolean isPerListener() {
        return traits.perListener();
    }

    /** Whether responses to clients omit the key, since Kafka's do, or since it is only for tests of the product. */
    public boolean isInternal() {
        return traits.hidden() || name.startsWith("internal.");
    }

    /** Whether only the node's file counts, although the key may be set at run time. */
    public boolean isServedFromFile() {
        return traits.fromFile();
    }

    public boolean isOwn() {
        return traits.own();
    }

    /** One or two sentences on what the key does. */
    public String doc() {
        return doc;
    }

    /** Whether values must not be shown. */
    public boolean isSecret() {
        return type.isSecret();
    }

    /** What the key does, and whether setting it has an effect. */
    public String documentation() {
        return switch (status()) {
            case SERVED -> doc;
            case NO_EFFECT -> doc + " Read and checked, without effect.";
        };
    }

    /** Returns this key's value among texts by name; empty if there is none, or one that this node cannot parse. */
    public Optional<T> valueIn(Function<String, @Nullable String> texts) {
        String text = texts.apply(name);
        return text != null && parse(text) instanceof Parsed.Good<T>(T value) ? Optional.of(value)
                : Optional.empty();
    }

    /** Parses a value; leading and trailing blanks are ignored. */
    public Parsed<T> parse(String text) {
        return parseAs(name, text);
    }

    /** As {@link #parse}, for a line that has the key with a prefix. */
    Parsed<T> parseAs(String givenName, String text) {
        String trimmed = Blanks.strip(text);
        T value = type.reader().read(trimmed);
        return value != null && validator.isValid(value)
                ? new Parsed.Good<>(value)
                : new Parsed.Bad<>(problem(givenName, trimmed), without());
    }

    /** Formats a value as Kafka's tools do; hides secrets. */
    public String print(T value) {
        return type.writer().apply(value);
    }

    /** The value in a response to a client; empty for a secret and for a missing value. */
    public Optional<String> reportedValue(T value) {
        boolean isAbsent = value instanceof Optional<?> optional && optional.isEmpty();
        return type.isSecret() || isAbsent ? Optional.empty() : Optional.of(print(value));
    }

    /** Describes the default: the value, with a readable unit where that helps. */
    public String describeDefault() {
        return switch (defaultValue) {
            case DefaultValue.Derived<T> derived -> derived.description();
            case DefaultValue.Fixed<T> fixed when !fixed.description().isEmpty() -> fixed.description();
            case DefaultValue.Fixed<T> fixed -> withHumanForm(fixed.value());
        };
    }

    private String withHumanForm(T value) {
        String plain = print(value);
        if (!(value instanceof Number number) || value instanceof Double)
            return plain;
        long count = number.longValue();
        if (count == (value instanceof Integer ? Integer.MAX_VALUE : Long.MAX_VALUE))
            return plain + " (no limit)";
        String human = type.unit().print(count);
        boolean fine = type.unit() == Unit.BYTES || type.unit() == Unit.MILLISECONDS;
        return (fine && count < 1000) || human.startsWith(plain) ? plain : plain + " (" + human + ")";
    }

    /** The message for an invalid value. */
    private String problem(String givenName, String value) {
        String given = type.isSecret() ? "set to a value that is not shown" : quote(value);
        return Printable.of(givenName, MAX_SHOWN_CHARS) + " is " + given + ", but must be "
                + validator.describe(type);
    }

    private String without() {
        if (synonym().isPresent())
            return "have what the brokers' " + synonym().get() + " says";
        return describeDefault().isEmpty() ? "leave it unset"
                : "have the default, " + describeDefault().replace("`", "");
    }

    public static String quote(String value) {
        return '"' + Printable.of(value, MAX_SHOWN_CHARS) + '"';
    }

    @Override
    public String toString() {
        return name;
    }
}
