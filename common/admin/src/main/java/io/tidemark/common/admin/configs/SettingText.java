package io.tidemark.common.admin.configs;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.KafkaType;
import io.tidemark.common.config.key.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.ConfigEntry;

/** Says in words what the number of a setting means. The unit is that of the key's definition. */
public final class SettingText {
    private static final Pattern RETENTION = Pattern.compile(".*retention\\.(ms|minutes|hours|bytes)");
    private static final Pattern RATE = Pattern.compile(".*\\.(per\\.second|rate)");
    /** The value by which a local retention follows the total one. */
    private static final int AS_TOTAL = -2;
    private static final int MAX_DURATION_PARTS = 2;
    private static final int KIBI = 1_024;
    private static final List<String> BINARY_UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB");
    private static final List<DurationPart> DURATION_PARTS = List.of(new DurationPart("day", 86_400_000),
            new DurationPart("hour", 3_600_000), new DurationPart("minute", 60_000),
            new DurationPart("second", 1_000), new DurationPart("millisecond", 1));

    private record DurationPart(String noun, long ms) {}

    private SettingText() {}

    /** Returns the meaning of a topic's or a broker's value; the empty text if the value says all. */
    public static String of(ConfigEntry entry) {
        if (entry.value() == null)
            return "";
        return DynamicConfigKeys.TOPIC.find(entry.name())
                .or(() -> DynamicConfigKeys.BROKER.find(entry.name())).map(key -> of(key, entry.value()))
                .orElse("");
    }

    /** Returns what a filter searches: the key and both forms of the value. */
    public static String searched(ConfigEntry entry) {
        return entry.name() + " " + Objects.requireNonNullElse(entry.value(), "") + " " + of(entry);
    }

    /** Returns the meaning of a value, or else the value itself. */
    static String inWords(ConfigKey<?> key, String value) {
        String meaning = of(key, value);
        return !meaning.isEmpty() ? meaning : value.isEmpty() ? "\"\"" : ConsoleText.sanitize(value);
    }

    private static String of(ConfigKey<?> key, String value) {
        KafkaType type = key.type().kafkaType();
        if (type == KafkaType.DOUBLE)
            return value.equals(Double.toString(Double.MAX_VALUE)) ? "no limit" : "";
        OptionalLong number = key.type().unit().parse(value);
        if ((type != KafkaType.INT && type != KafkaType.LONG) || number.isEmpty())
            return "";
        return type == KafkaType.INT && number.getAsLong() == Integer.MAX_VALUE ? "no limit"
                : of(key.name(), key.type().unit(), number.getAsLong());
    }

    private static String of(String name, Unit unit, long number) {
        boolean isRetention = RETENTION.matcher(name).matches();
        if (number == Long.MAX_VALUE || (isRetention && number == -1))
            return unit == Unit.BYTES ? "no limit" : isRetention ? "never expires" : "never";
        if (isRetention && number == AS_TOTAL && name.contains("local."))
            return "same as " + name.replace("local.", "");
        // The other numbers below 1 mean something else for each key.
        if (number < 1)
            return "";
        return switch (unit) {
            case NONE -> "";
            case BYTES -> size(number) + (RATE.matcher(name).matches() ? "/s" : "");
            case MILLISECONDS -> duration(number);
            case SECONDS -> duration(TimeUnit.SECONDS.toMillis(number));
            case MINUTES -> duration(TimeUnit.MINUTES.toMillis(number));
            case HOURS -> duration(TimeUnit.HOURS.toMillis(number));
        };
    }

    /** Uses a binary unit if the size is a round number in it. */
    private static String size(long bytes) {
        long count = bytes;
        int unit = 0;
        for (; count % KIBI == 0 && unit < BINARY_UNITS.size() - 1; unit++)
            count /= KIBI;
        return count < KIBI ? count + " " + BINARY_UNITS.get(unit) : DataSize.format(bytes);
    }

    /** Unlike an age, a setting of 36 hours must not read as one day. */
    private static String duration(long ms) {
        List<String> parts = new ArrayList<>();
        long rest = ms;
        for (DurationPart each : DURATION_PARTS) {
            if (rest >= each.ms() && parts.size() < MAX_DURATION_PARTS) {
                parts.add(ConsoleText.count(rest / each.ms(), each.noun()));
                rest %= each.ms();
            }
        }
        return (rest > 0 ? "about " : "") + String.join(" ", parts);
    }
}
