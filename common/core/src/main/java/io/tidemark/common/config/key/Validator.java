package io.tidemark.common.config.key;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Validates the values of a key and describes the valid ones. A missing value is always valid. */
public sealed interface Validator<T> {
    /** Whether the value is valid. */
    boolean isValid(T value);

    /** Describes the valid values, as a noun phrase. */
    String describe(ValueType<T> type);

    /** Accepts every value of the type. */
    record Any<T>() implements Validator<T> {
        @Override
        public boolean isValid(T value) {
            return true;
        }

        @Override
        public String describe(ValueType<T> type) {
            return switch (type.kafkaType()) {
                case INT -> type.description() + " from " + Integer.MIN_VALUE + " to " + Integer.MAX_VALUE;
                case LONG, BOOLEAN, STRING, SHORT, DOUBLE, LIST, CLASS, PASSWORD -> type.description();
            };
        }
    }

    /** Accepts numbers in the key's unit, both bounds included; {@code Long.MAX_VALUE} means no upper bound. */
    record Range<T>(long min, long max) implements Validator<T> {
        @Override
        public boolean isValid(T value) {
            return switch (bare(value)) {
                case Double decimal -> decimal >= min && decimal <= max;
                case Number number -> number.longValue() >= min && number.longValue() <= max;
                case Object missing -> true;
            };
        }

        @Override
        public String describe(ValueType<T> type) {
            return type.description()
                    + (max == Long.MAX_VALUE ? " of at least " + min : " from " + min + " to " + max);
        }
    }

    /** Accepts one of some texts, which are in the case that is shown. */
    record OneOf<T>(List<String> texts, boolean caseCounts) implements Validator<T> {
        @Override
        public boolean isValid(T value) {
            return !(bare(value) instanceof String text)
                    || texts.stream().anyMatch(t -> caseCounts ? t.equals(text) : t.equalsIgnoreCase(text));
        }

        @Override
        public String describe(ValueType<T> type) {
            return "one of " + String.join(", ", texts);
        }
    }

    /** Accepts lists that contain only these texts. */
    record EachOneOf<T>(List<String> texts, boolean mayBeEmpty) implements Validator<T> {
        @Override
        public boolean isValid(T value) {
            return !(bare(value) instanceof List<?> items) || ((mayBeEmpty || !items.isEmpty())
                    && texts.containsAll(items));
        }

        @Override
        public String describe(ValueType<T> type) {
            return "a list of " + String.join(", ", texts) + " (with commas"
                    + (mayBeEmpty ? ", or none)" : ", at least one)");
        }
    }

    /** Accepts the values that match a predicate. */
    record Matching<T>(String description, Predicate<T> rule) implements Validator<T> {
        @Override
        public boolean isValid(T value) {
            return rule.test(value);
        }

        @Override
        public String describe(ValueType<T> type) {
            return description;
        }
    }

    private static <T> Object bare(T value) {
        return value instanceof Optional<?> optional && optional.isPresent() ? optional.get() : value;
    }
}
