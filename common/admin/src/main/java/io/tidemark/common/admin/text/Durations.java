package io.tidemark.common.admin.text;

import io.tidemark.common.admin.CommandException;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations such as 500ms, 90s, 15m, 2h and 7d. */
public final class Durations {
    private static final Pattern FORM = Pattern.compile("(\\d{1,9})(ms|s|m|h|d)");

    private Durations() {}

    public static boolean isDuration(String text) {
        return FORM.matcher(text).matches();
    }

    public static Duration parse(String text) throws CommandException {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches())
            throw new CommandException("'" + text + "' is not a duration such as 500ms, 30s or 5m");
        long count = Long.parseLong(parts.group(1));
        return switch (parts.group(2)) {
            case "ms" -> Duration.ofMillis(count);
            case "s" -> Duration.ofSeconds(count);
            case "m" -> Duration.ofMinutes(count);
            case "h" -> Duration.ofHours(count);
            default -> Duration.ofDays(count);
        };
    }

    /** Formats an estimate, such as "2 h 5 min". */
    public static String estimate(Duration time) {
        if (time.toHours() > 0)
            return time.toHours() + " h " + time.toMinutesPart() + " min";
        return time.toMinutes() > 0 ? time.toMinutes() + " min" : time.toSeconds() + " s";
    }
}
