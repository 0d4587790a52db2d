package io.tidemark.common.wire;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.header.Header;

/**
 * Where and when a producer has written a schedule. Its delivery states both.
 *
 * @param second the record's timestamp, in seconds since 1970
 */
public record ScheduleOrigin(long offset, long second) {
    private static final Pattern NOTE = Pattern.compile("([0-9]{1,18}) (-?[0-9]{1,18})");

    /** Returns the origin of a stored schedule, which is that record unless it has a note. */
    public static ScheduleOrigin of(long offset, long timestampMs, Iterable<Header> headers) {
        return ScheduleNote.ORIGIN.findIn(headers).map(NOTE::matcher).filter(Matcher::matches)
                .map(note -> new ScheduleOrigin(Long.parseLong(note.group(1)), Long.parseLong(note.group(2))))
                .orElseGet(() -> new ScheduleOrigin(offset, timestampMs / 1_000));
    }

    /** Returns a copy of the headers with the note of this origin. */
    public List<Header> noteIn(List<Header> headers) {
        return ScheduleNote.ORIGIN.setIn(headers, offset + " " + second);
    }
}
