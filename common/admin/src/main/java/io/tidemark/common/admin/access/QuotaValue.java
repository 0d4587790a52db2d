package io.tidemark.common.admin.access;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.quota.QuotaKind;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Formats and parses the values of quotas, each in its own unit. */
public final class QuotaValue {
    private QuotaValue() {}

    private static Optional<QuotaKind> kind(String key) {
        return Arrays.stream(QuotaKind.values()).filter(each -> each.key().equals(key)).findFirst();
    }

    /**
     * Parses a value, such as 5MB for a byte rate.
     *
     * @throws CommandException if there is no such quota, or it cannot have that value
     */
    public static double parse(String key, String value) throws CommandException {
        QuotaKind kind = kind(key).orElseThrow(() -> new CommandException(
                "There is no quota '" + key + "'; there are " + Arrays.stream(QuotaKind.values())
                        .map(QuotaKind::key).sorted().collect(Collectors.joining(", "))));
        return isBytes(kind) ? DataSize.parse(value) : parseNumber(key, value);
    }

    /** Parses a value without a unit, for any key. */
    public static double parseNumber(String key, String value) throws CommandException {
        try {
            return Double.parseDouble(value);
        } catch (NumberFormatException e) {
            throw new CommandException("The quota " + key + " needs a number, not '" + value + "'");
        }
    }

    private static boolean isBytes(QuotaKind kind) {
        return kind == QuotaKind.PRODUCED_BYTES || kind == QuotaKind.CONSUMED_BYTES;
    }

    /** Formats a value with its unit; a quota that this release does not know has none. */
    public static String format(String key, double value) {
        return kind(key).map(kind -> switch (kind) {
            case PRODUCED_BYTES, CONSUMED_BYTES -> DataSize.format(Math.round(value)) + "/s";
            case REQUEST_TIME -> number(value) + " %";
            case MUTATIONS, CONNECTIONS -> number(value) + "/s";
        }).orElseGet(() -> number(value));
    }

    private static String number(double value) {
        String text = String.format(Locale.ROOT, "%.2f", value);
        return text.endsWith(".00") ? text.substring(0, text.length() - 3) : text;
    }
}
