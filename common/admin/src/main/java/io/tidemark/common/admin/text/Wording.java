package io.tidemark.common.admin.text;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Parts of sentences. */
public final class Wording {
    private static final long TWO_MINUTES_S = 120;
    private static final long TWO_HOURS_S = 7_200;
    private static final long TWO_DAYS_S = 172_800;

    private Wording() {}

    /** Formats a duration in its largest sensible unit, such as "40 s", "5 min", "3 h" or "12 days". */
    public static String duration(long ms) {
        long seconds = TimeUnit.MILLISECONDS.toSeconds(ms);
        if (seconds < 1)
            return "less than 1 s";
        if (seconds < TWO_MINUTES_S)
            return seconds + " s";
        if (seconds < TWO_HOURS_S)
            return TimeUnit.SECONDS.toMinutes(seconds) + " min";
        if (seconds < TWO_DAYS_S)
            return TimeUnit.SECONDS.toHours(seconds) + " h";
        return TimeUnit.SECONDS.toDays(seconds) + " days";
    }

    /** Returns " for 40 s", or nothing if the duration is unknown. */
    public static String lasting(@Nullable Long ms) {
        return ms == null ? "" : " for " + duration(ms);
    }

    /** Returns " 40 s ago", or nothing if the time is unknown. */
    public static String ago(@Nullable Long ms) {
        return ms == null ? "" : " " + duration(ms) + " ago";
    }

    /** Joins words, such as "1, 2 and 3". */
    public static String list(Collection<?> words) {
        List<String> texts = words.stream().map(String::valueOf).toList();
        if (texts.size() < 2)
            return String.join("", texts);
        return String.join(", ", texts.subList(0, texts.size() - 1)) + " and " + texts.getLast();
    }

    /** Names one or several, such as "broker 2" or "brokers 2 and 3". */
    public static String named(String one, Collection<?> ids) {
        return one + (ids.size() == 1 ? " " : "s ") + list(ids);
    }

    /** Says that records wait, such as "1 record waits" or "6 records wait". */
    public static String waiting(long records) {
        return ConsoleText.count(records, "record") + (records == 1 ? " waits" : " wait");
    }

    /** Formats bytes, such as "81.9 GB"; decimal units, as disks are sold. */
    public static String bytes(long bytes) {
        String[] units = {"B", "kB", "MB", "GB", "TB", "PB", "EB"};
        double value = bytes;
        int unit = 0;
        while (value >= 1_000 && unit < units.length - 1) {
            value /= 1_000;
            unit++;
        }
        return unit == 0 ? bytes + " B" : String.format(Locale.ROOT, "%.1f %s", value, units[unit]);
    }

    /** Makes the first letter a capital. */
    public static String sentence(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
