package io.tidemark.common.config.key;

import java.util.List;
import java.util.function.Function;

/** The value of a key that is not set. */
public sealed interface DefaultValue<T> {
    /** The default, given the values of the other keys. */
    T in(ConfigValues values);

    /** A constant; {@code description}, if not empty, is shown instead of the value. */
    record Fixed<T>(T value, String description) implements DefaultValue<T> {
        @Override
        public T in(ConfigValues values) {
            return value;
        }
    }

    /**
     * A value that depends on other keys.
     *
     * @param description describes the value, as a noun phrase
     * @param fallbacks the keys that are used instead of this one, of which the first set one counts; empty where the
     *             value only depends on others
     * @param isReported whether responses to clients contain the value as this key's default; Kafka reports none for an
     *             unset key that has {@code fallbacks}
     */
    record Derived<T>(String description, List<ConfigKey<?>> fallbacks, boolean isReported,
            Function<ConfigValues, T> rule)
            implements
                DefaultValue<T> {
        @Override
        public T in(ConfigValues values) {
            return rule.apply(values);
        }
    }
}
