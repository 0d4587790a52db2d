package io.tidemark.common.config.key;

import io.tidemark.common.text.Blanks;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Parses and formats the values of a key. The types and the accepted texts are Kafka's, extended by the suffixes of
 * {@link Unit}.
 *
 * @param description describes the type as a noun phrase, for messages and for the reference page
 * @param reader parses a trimmed text; returns null if it is not of this type
 * @param writer formats a value as Kafka does; hides secrets
 */
public record ValueType<T>(KafkaType kafkaType, Unit unit, String description, Reader<T> reader,
        Function<T, String> writer) {

    /** The bound on the items of a list; a longer one is invalid. */
    public static final int MAX_LIST_ITEMS = 10_000;

    public static final ValueType<Boolean> FLAG = new ValueType<>(KafkaType.BOOLEAN, Unit.NONE,
            "true or false",
            ValueType::readFlag, String::valueOf);
    public static final ValueType<Double> DECIMAL = new ValueType<>(KafkaType.DOUBLE, Unit.NONE, "a number",
            ValueType::readDecimal, String::valueOf);
    public static final ValueType<String> TEXT = new ValueType<>(KafkaType.STRING, Unit.NONE, "a text",
            text -> text,
            text -> text);
    public static final ValueType<String> CLASS_NAME = new ValueType<>(KafkaType.CLASS, Unit.NONE,
            "the name of a Java class", text -> text, text -> text);
    public static final ValueType<Secret> SECRET = new ValueType<>(KafkaType.PASSWORD, Unit.NONE,
            "a secret text",
            Secret::new, Secret::toString);
    public static final ValueType<List<String>> LIST = new ValueType<>(KafkaType.LIST, Unit.NONE,
            "a list, with commas between its items", ValueType::readList, items -> String.join(",", items));

    /** Parses a text; returns null if it is invalid. */
    public interface Reader<T> {
        @Nullable
        T read(String text);
    }

    /** A number of 32 bits. */
    public static ValueType<Integer> integers(Unit unit) {
        return integers(KafkaType.INT, unit, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    /** A number that is a short in Kafka. */
    public static ValueType<Integer> shorts() {
        return shorts(Unit.NONE);
    }

    public static ValueType<Integer> shorts(Unit unit) {
        return integers(KafkaType.SHORT, unit, Short.MIN_VALUE, Short.MAX_VALUE);
    }

    /** A number of 64 bits. */
    public static ValueType<Long> longs(Unit unit) {
        return new ValueType<>(KafkaType.LONG, unit, numberWords(unit), text -> {
            OptionalLong number = unit.parse(text);
            return number.isPresent() ? number.getAsLong() : null;
        }, String::valueOf);
    }

    private static ValueType<Integer> integers(KafkaType kafkaType, Unit unit, int min, int max) {
        return new ValueType<>(kafkaType, unit, numberWords(unit), text -> {
            OptionalLong number = unit.parse(text);
            boolean fits = number.isPresent() && number.getAsLong() >= min && number.getAsLong() <= max;
            return fits ? (Integer) (int) number.getAsLong() : null;
        }, String::valueOf);
    }

    /** This type with a value that may be missing; an empty text means a missing value, except for numbers. */
    ValueType<Optional<T>> optional() {
        return new ValueType<>(kafkaType, unit, description, text -> {
            if (text.isEmpty() && !isNumber())
                return Optional.empty();
            T value = reader.read(text);
            return value == null ? null : Optional.of(value);
        }, value -> value.map(writer).orElse(""));
    }

    /** Whether values must not be shown. */
    public boolean isSecret() {
        return kafkaType == KafkaType.PASSWORD;
    }

    boolean isNumber() {
        return switch (kafkaType) {
            case INT, SHORT, LONG, DOUBLE -> true;
            case BOOLEAN, STRING, LIST, CLASS, PASSWORD -> false;
        };
    }

    private static String numberWords(Unit unit) {
        return switch (unit) {
            case NONE -> "a whole number";
            case BYTES -> "a number of bytes (plain, or such as 64MiB)";
            case MILLISECONDS, SECONDS, MINUTES, HOURS ->
                "a number of " + unit.plural() + " (plain, or such as 12h)";
        };
    }

    private static @Nullable Boolean readFlag(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> null;
        };
    }

    private static @Nullable Double readDecimal(String text) {
        try {
            double number = Double.parseDouble(text);
            return Double.isNaN(number) ? null : number;
        } catch (NumberFormatException notANumber) {
            return null;
        }
    }

    /** Removes duplicates, as Kafka does (KIP-1161). */
    private static @Nullable List<String> readList(String text) {
        if (text.isEmpty())
            return List.of();
        String[] items = text.split(",", MAX_LIST_ITEMS + 1);
        return items.length > MAX_LIST_ITEMS ? null
                : Arrays.stream(items).map(Blanks::strip).distinct().toList();
    }
}
