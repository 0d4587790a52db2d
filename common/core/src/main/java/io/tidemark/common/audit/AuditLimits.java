package io.tidemark.common.audit;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Bounds the size of events, whose names and values users choose.
 *
 * @param maxChars of one text; a longer one is cut, and ends with three dots
 * @param maxKeys of the values of one event
 */
public record AuditLimits(int maxChars, int maxKeys) {
    /** For changes. Even if JSON escapes every character, such an event has less than 4 MiB. */
    public static final AuditLimits WIDE = new AuditLimits(1_000, 100);
    /** For the events that a client without rights can cause. A topic's name still fits. */
    public static final AuditLimits NARROW = new AuditLimits(300, 10);

    /** Returns the entry within the limits: as several, if it has too many old and new values. */
    public Stream<AuditEntry> split(AuditEntry entry) {
        TreeSet<String> keys = new TreeSet<>(entry.oldValues().keySet());
        keys.addAll(entry.newValues().keySet());
        if (keys.size() <= maxKeys)
            return Stream.of(shorten(entry));
        return keys.stream().gather(Gatherers.windowFixed(maxKeys)).map(part -> shorten(
                entry.withValues(select(entry.oldValues(), part), select(entry.newValues(), part))));
    }

    /** Returns the entry without what exceeds the limits. */
    public AuditEntry shorten(AuditEntry entry) {
        return new AuditEntry(entry.kind(),
                new AuditActor(shorten(entry.actor().user()), entry.actor().address()),
                shorten(entry.action()),
                new AuditResource(entry.resource().type(), shorten(entry.resource().name())),
                entry.outcome(), shorten(entry.reason()), shorten(entry.oldValues()),
                shorten(entry.newValues()), shorten(entry.details()), entry.count());
    }

    private static Map<String, String> select(Map<String, String> values, List<String> keys) {
        return keys.stream().filter(values::containsKey).collect(Collectors.toMap(key -> key, values::get));
    }

    private Map<String, String> shorten(Map<String, String> values) {
        return values.entrySet().stream().limit(maxKeys).collect(Collectors
                .toMap(each -> shorten(each.getKey()), each -> shorten(each.getValue()),
                        (first, _) -> first));
    }

    private String shorten(String text) {
        if (text.length() <= maxChars)
            return text;
        return text.substring(0, Character.isLowSurrogate(text.charAt(maxChars)) ? maxChars - 1 : maxChars)
                + "...";
    }
}
