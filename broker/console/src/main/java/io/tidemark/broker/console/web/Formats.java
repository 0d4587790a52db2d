package io.tidemark.broker.console.web;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.Wording;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats values for templates, as the commands do. */
public final class Formats {
    private static final int MAX_NAME_CHARS = 250;
    private static final DateTimeFormatter TIME = DateTimeFormatter
            .ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    private Formats() {}

    public static String number(long number) {
        return ConsoleText.number(number);
    }

    public static String count(long number, String noun) {
        return ConsoleText.count(number, noun);
    }

    public static String bytes(long bytes) {
        return DataSize.format(bytes);
    }

    public static String duration(long ms) {
        return Wording.duration(ms);
    }

    /** Formats a time in the user's zone. With its offset it is unambiguous, also if it is pasted into a form. */
    public static String time(long epochMs) {
        ZonedDateTime time = Instant.ofEpochMilli(epochMs).atZone(UserZone.current());
        return TIME.format(time) + " "
                + (time.getOffset().equals(ZoneOffset.UTC) ? "UTC" : time.getOffset().getId());
    }

    /** Returns a name that a client has chosen, shortened, and with its invisible characters escaped. */
    public static String name(String name) {
        return ConsoleText
                .sanitize(name.length() > MAX_NAME_CHARS ? name.substring(0, MAX_NAME_CHARS) + "..." : name);
    }

    /** Returns what a user must type to confirm an action on something with this name. */
    public static String typeable(String name) {
        return name.isBlank() ? "(blank)" : name(name).strip();
    }
}
