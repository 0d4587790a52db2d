package io.tidemark.common.admin.text;

import io.tidemark.common.admin.CommandException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats and parses sizes such as 800, 50 MB and 1.5 GiB. The units with an i are powers of 1,024. */
public final class DataSize {
    private static final String UNITS = "kMGTP";
    private static final Pattern FORM = Pattern
            .compile("(\\d{1,15}(?:\\.\\d{1,3})?) ?(?:([kKMGTP])(i?))?[bB]?(?:/s)?");

    private DataSize() {}

    public static long parse(String text) throws CommandException {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches())
            throw new CommandException("'" + text + "' is not a size such as 800000, 50MB or 1GiB");
        double size = Double.parseDouble(parts.group(1));
        if (parts.group(2) != null)
            size *= Math.pow(parts.group(3).isEmpty() ? 1_000 : 1_024,
                    UNITS.toLowerCase(Locale.ROOT).indexOf(parts.group(2).toLowerCase(Locale.ROOT)) + 1.0);
        if (size >= Long.MAX_VALUE)
            throw new CommandException("'" + text + "' is larger than a size can be");
        return Math.round(size);
    }

    /** Formats a number of bytes with the largest unit that leaves 1 or more, and three digits at least. */
    public static String format(long bytes) {
        double size = bytes;
        int unit = -1;
        while (size >= 999.5 && unit < UNITS.length() - 1) {
            size /= 1_000;
            unit++;
        }
        if (unit < 0)
            return bytes + " B";
        return String.format(Locale.ROOT, size < 9.995 ? "%.2f %cB" : size < 99.95 ? "%.1f %cB" : "%.0f %cB",
                size,
                UNITS.charAt(unit));
    }
}
