package io.tidemark.common.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.utils.Utils;

/**
 * What a leader adds to a schedule that it stores. A note is a header {@link ScheduleHeaders#TOPIC} with a value such as
 * {@code origin=17 1800000000}, which is the name of no topic. Every release ignores that header in a schedule and leaves
 * it out of the delivery, whereas release 1.2.0 does not deliver a schedule with an unknown one.
 */
public enum ScheduleNote {
    /** Who has written the schedule. */
    WRITER("writer="),
    /** The {@link ScheduleOrigin} of a schedule that a leader has written again. */
    ORIGIN("origin=");

    private final String prefix;

    ScheduleNote(String prefix) {
        this.prefix = prefix;
    }

    /** Returns the text of this note. */
    public Optional<String> findIn(Iterable<Header> headers) {
        for (Header each : headers) {
            if (matches(each))
                return Optional.of(Utils.utf8(each.value()).substring(prefix.length()));
        }
        return Optional.empty();
    }

    /** Returns a copy of the headers with this note, in place of any that they have. */
    public List<Header> setIn(List<Header> headers, String text) {
        List<Header> changed = new ArrayList<>(headers);
        changed.removeIf(this::matches);
        changed.add(new RecordHeader(ScheduleHeaders.TOPIC, Utils.utf8(prefix + text)));
        return changed;
    }

    private boolean matches(Header header) {
        return header.key().equals(ScheduleHeaders.TOPIC) && header.value() != null
                && Utils.utf8(header.value()).startsWith(prefix);
    }
}
