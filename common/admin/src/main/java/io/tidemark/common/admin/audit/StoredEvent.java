package io.tidemark.common.admin.audit;

import io.tidemark.common.admin.text.RawJson;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEvent;
import io.tidemark.common.audit.AuditJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An event as the trail has it.
 *
 * @param json also has the fields of later releases
 */
public record StoredEvent(AuditEvent event, RawJson json) {
    static Optional<StoredEvent> read(byte[] bytes) {
        return AuditJson.read(bytes)
                .map(each -> new StoredEvent(each, new RawJson(new String(bytes, StandardCharsets.UTF_8))));
    }

    public AuditEntry entry() {
        return event.entry();
    }

    public String kind() {
        return AuditJson.text(entry().kind());
    }

    public String outcome() {
        return AuditJson.text(entry().outcome());
    }

    public boolean isSuccess() {
        return entry().outcome() == AuditEntry.Result.SUCCESS && entry().kind() != AuditEntry.Kind.LOSS;
    }

    /** Returns the values and the reason as phrases, such as {@code retention.ms: 1000 -> 2000}. */
    public List<String> phrases() {
        Map<String, String> before = entry().oldValues();
        Map<String, String> after = entry().newValues();
        List<String> phrases = new ArrayList<>();
        before.keySet().stream().filter(after::containsKey)
                .forEach(key -> phrases.add(key + ": " + before.get(key) + " -> " + after.get(key)));
        pairs(before, after).ifPresent(each -> phrases.add("removed " + each));
        pairs(after, before).ifPresent(each -> phrases.add("added " + each));
        pairs(entry().details(), Map.of()).ifPresent(phrases::add);
        if (!entry().reason().isEmpty())
            phrases.add(entry().reason());
        return phrases;
    }

    private static Optional<String> pairs(Map<String, String> values, Map<String, String> except) {
        return Optional.of(values.entrySet().stream().filter(each -> !except.containsKey(each.getKey()))
                .map(each -> each.getKey() + "=" + each.getValue()).collect(Collectors.joining(", ")))
                .filter(text -> !text.isEmpty());
    }
}
