package io.tidemark.broker.audit;

import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditResource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Summarizes events that a client can repeat at will. The first of a kind passes at once, and its repeats follow as one
 * event at the end of the period. With too many kinds, the rest are counted by client, and with too many clients,
 * together. So a period has at most 3 * {@value #MAX_KINDS} + 3 events. Safe on any thread.
 */
final class FloodSummary {
    static final int MAX_KINDS = 200;
    /** So that one client cannot hide the details of all others. */
    static final int MAX_KINDS_OF_CLIENT = 50;
    private static final AuditActor MANY = new AuditActor("", "");

    private final Consumer<AuditEntry> next;
    private final Map<AuditEntry, Long> repeats = new ConcurrentHashMap<>();
    private final Map<AuditActor, Integer> kindsByClient = new ConcurrentHashMap<>();
    private final Map<AuditEntry, Long> others = new ConcurrentHashMap<>();
    private final LongAdder summarized = new LongAdder();

    FloodSummary(Consumer<AuditEntry> next) {
        this.next = next;
    }

    void add(AuditEntry entry) {
        if (repeats.computeIfPresent(entry, (_, count) -> count + 1) != null) {
            summarized.increment();
        } else if (repeats.size() < MAX_KINDS
                && kindsByClient.merge(entry.actor(), 1, Integer::sum) <= MAX_KINDS_OF_CLIENT) {
            repeats.putIfAbsent(entry, 0L);
            next.accept(entry);
        } else {
            AuditEntry ofClient = various(entry, entry.actor());
            others.merge(others.size() < MAX_KINDS || others.containsKey(ofClient) ? ofClient
                    : various(entry, MANY), 1L, Long::sum);
            summarized.increment();
        }
    }

    private static AuditEntry various(AuditEntry entry, AuditActor actor) {
        return AuditEntry.of(entry.kind(), actor, "Various", AuditResource.CLUSTER).withOutcome(
                entry.outcome(),
                "There were too many different events to record each.");
    }

    /** Passes on the counts, and begins the next period. */
    void endPeriod() {
        drain(repeats);
        drain(others);
        kindsByClient.clear();
    }

    private void drain(Map<AuditEntry, Long> counts) {
        for (AuditEntry each : List.copyOf(counts.keySet())) {
            Long count = counts.remove(each);
            if (count != null && count > 0)
                next.accept(each.withCount(count));
        }
    }

    /** Returns how many events were only counted. */
    long summarized() {
        return summarized.sum();
    }
}
