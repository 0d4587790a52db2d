package io.tidemark.common.admin.audit;

import io.tidemark.common.audit.AuditEvent;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The newest of the events that it is given, within bounds. An event that was stored twice counts once. */
final class NewestEvents {
    /** Ids of one writer end with a rising number, so the shorter one is the earlier. */
    private static final Comparator<StoredEvent> OLDEST_FIRST = Comparator.comparing(StoredEvent::event,
            Comparator.comparing(AuditEvent::time).thenComparingInt(each -> each.id().length())
                    .thenComparing(AuditEvent::id).thenComparing(AuditEvent::clusterId));

    private final AuditTrail.Bounds bounds;
    private final NavigableSet<StoredEvent> events = new TreeSet<>(OLDEST_FIRST);
    private long chars;
    /** The newest event that had no room. All that are kept are newer. */
    private @Nullable StoredEvent dropped;

    NewestEvents(AuditTrail.Bounds bounds) {
        this.bounds = bounds;
    }

    void add(StoredEvent event) {
        if ((dropped != null && OLDEST_FIRST.compare(event, dropped) <= 0) || !events.add(event))
            return;
        chars += event.json().text().length();
        while (events.size() > bounds.maxEvents() || (chars > bounds.maxChars() && events.size() > 1)) {
            dropped = events.removeFirst();
            chars -= dropped.json().text().length();
        }
    }

    /** Returns the time of the newest event that had no room. */
    Optional<Instant> cutAt() {
        return Optional.ofNullable(dropped).map(each -> each.event().time());
    }

    List<StoredEvent> newestFirst() {
        return List.copyOf(events.reversed());
    }
}
