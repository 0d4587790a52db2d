package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.Durations;
import io.tidemark.common.port.Clock;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A position in a partition's log, as an operator specifies it. */
public sealed interface Position {
    /** Describes the accepted forms, for the help of options. */
    String FORMS = "earliest, latest, an offset (42), a number of offsets before the end (-5), "
            + "a time (2026-01-31, 2026-01-31T12:00; in UTC unless it ends with a zone such as +01:00), "
            + "a time since 1970 in milliseconds or seconds (@1698253000000), "
            + "or how long ago (90s, 15m, 2h, 7d)";

    /** One of the log's two ends. */
    enum End implements Position {
        EARLIEST, LATEST
    }

    /** The record with this offset, or the nearest end where there is none. */
    record AtOffset(long offset) implements Position {}

    /** As many offsets before the end; the beginning of a log that has fewer. */
    record BeforeEnd(long offsets) implements Position {}

    /** The first record that is not older than this time. */
    record AtTime(long timestampMs) implements Position {
        public AtTime {
            // In the protocol, negative times stand for the ends of the log.
            timestampMs = Math.max(0, timestampMs);
        }
    }

    /** Parses one of {@link #FORMS}, or a form of similar tools that means the same. */
    static Position parse(String text, Clock clock) throws CommandException {
        return parse(text, clock, ZoneId.of("UTC"));
    }

    /** The same with another zone for the times that name none. */
    static Position parse(String text, Clock clock, ZoneId zone) throws CommandException {
        if (text.matches("\\d+M"))
            throw new CommandException(
                    "'%s' may be minutes or months; write %s for minutes, or days such as 30d"
                            .formatted(text, text.toLowerCase(Locale.ROOT)));
        try {
            return parseForm(text, clock, zone);
        } catch (DateTimeException | NumberFormatException | ArithmeticException e) {
            throw new CommandException("'" + text + "' is none of " + FORMS.replace("in UTC", "in " + zone));
        }
    }

    private static Position parseForm(String text, Clock clock, ZoneId zone) throws CommandException {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "earliest", "beginning", "start" -> End.EARLIEST;
            case "latest", "end" -> End.LATEST;
            case String it when it.matches("\\d+") -> new AtOffset(Long.parseLong(it));
            case String it when it.matches("-\\d+") -> new BeforeEnd(Long.parseLong(it.substring(1)));
            case String it when it.matches("s?@\\d{9,13}") ->
                epoch(Long.parseLong(it.substring(it.indexOf('@') + 1)));
            case String it when Durations.isDuration(it) ->
                new AtTime(clock.wallMs() - Durations.parse(it).toMillis());
            case String it -> new AtTime(instant(it, zone).toEpochMilli());
        };
    }

    /** Throws if a range from here is certainly reversed, as one from 1m until 1h is. */
    default void requireNotAfter(@Nullable Position end) throws CommandException {
        if ((this instanceof AtOffset(long first) && end instanceof AtOffset(long last) && first > last)
                || (this instanceof AtTime(long firstMs) && end instanceof AtTime(long lastMs)
                        && firstMs > lastMs))
            throw new CommandException("The range ends before it begins; swap its positions");
    }

    /** Since 1970, in seconds with up to ten digits, else in milliseconds. */
    private static AtTime epoch(long time) {
        return new AtTime(time < 10_000_000_000L ? time * 1_000 : time);
    }

    /** Also takes a time as the console shows it, with a space before "UTC" or the offset. */
    private static Instant instant(String typed, ZoneId zone) throws CommandException {
        boolean isUtc = typed.endsWith(" utc");
        ZoneId meant = isUtc ? ZoneOffset.UTC : zone;
        String text = typed.replaceFirst(" utc$| (?=[+-]\\d\\d:\\d\\d$)", "").replace(' ', 't');
        if (!text.contains("t"))
            return LocalDate.parse(text).atStartOfDay(meant).toInstant();
        TemporalAccessor time = DateTimeFormatter.ISO_DATE_TIME.parseBest(text, OffsetDateTime::from,
                LocalDateTime::from);
        return time instanceof LocalDateTime local ? local.toInstant(onlyOffset(local, meant))
                : Instant.from(time);
    }

    /** Refuses a time that a change of the clocks skips or repeats, since a guess may be an hour off. */
    private static ZoneOffset onlyOffset(LocalDateTime time, ZoneId zone) throws CommandException {
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(time);
        if (offsets.size() == 1)
            return offsets.getFirst();
        ZoneOffsetTransition change = zone.getRules().getTransition(time);
        throw new CommandException(
                "%s %s in %s, where the clocks change then; add the offset %s or %s".formatted(time,
                        change.isGap() ? "does not exist" : "occurs twice", zone, change.getOffsetBefore(),
                        change.getOffsetAfter()));
    }
}
