package io.tidemark.testing.faults.schedules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the broken promises in a history of schedules. No change of an id follows one that was not acknowledged. The history
 * lacks the refused changes, so any effect of theirs breaks a promise.
 */
final class ScheduleChecker {
    private static final int MAX_EXAMPLES = 3;

    /** @param acknowledgedMs empty if the outcome is unknown */
    record SentChange(ScheduleChange change, OptionalLong acknowledgedMs) {}

    /**
     * A record that a reader of committed records has found at the target.
     *
     * @param sourceOffset that of its schedule
     */
    record SeenDelivery(String id, int version, long sourceOffset, int partition, long offset, long readMs) {}

    enum SchedulePromise {
        EARLY("was delivered before it was due"),
        TWICE("was delivered more than once"),
        REVOKED("was delivered although it was cancelled or replaced before it was due"),
        LOST("was never delivered"),
        FOREIGN("was delivered, but refused or never written");

        private final String breach;

        SchedulePromise(String breach) {
            this.breach = breach;
        }
    }

    private final LongUnaryOperator earliestMs;
    private final Map<SchedulePromise, List<String>> broken = new EnumMap<>(SchedulePromise.class);

    /** @param earliestMs returns for a due time when the nodes' clocks may first have shown it */
    ScheduleChecker(Collection<SentChange> sent, Collection<SeenDelivery> seen,
            LongUnaryOperator earliestMs) {
        this.earliestMs = earliestMs;
        Map<String, List<SentChange>> changes = sent.stream()
                .sorted(Comparator.comparingInt(each -> each.change().version()))
                .collect(Collectors.groupingBy(each -> each.change().id()));
        Map<String, List<SeenDelivery>> deliveries = seen.stream()
                .collect(Collectors.groupingBy(SeenDelivery::id));
        Stream.concat(changes.keySet().stream(), deliveries.keySet().stream()).distinct().sorted()
                .forEach(id -> check(changes.getOrDefault(id, List.of()),
                        deliveries.getOrDefault(id, List.of())));
    }

    private void check(List<SentChange> changes, List<SeenDelivery> deliveries) {
        Set<Integer> delivered = new HashSet<>();
        Set<Long> sources = new HashSet<>();
        for (SeenDelivery each : deliveries) {
            boolean isFirst = delivered.add(each.version());
            if (each.version() < 0 || each.version() >= changes.size()
                    || changes.get(each.version()).change().isCancellation())
                note(SchedulePromise.FOREIGN, changes, deliveries);
            else if (!sources.add(each.sourceOffset()) || !isFirst)
                note(SchedulePromise.TWICE, changes, deliveries);
            else
                checkTime(each, changes, deliveries);
        }
        int owed = lastAcknowledged(changes);
        if (owed >= 0
                && changes.subList(owed, changes.size()).stream()
                        .noneMatch(each -> each.change().isCancellation())
                && delivered.stream().noneMatch(each -> each >= owed))
            note(SchedulePromise.LOST, changes, deliveries);
    }

    private void checkTime(SeenDelivery delivery, List<SentChange> changes, List<SeenDelivery> deliveries) {
        long fromMs = earliestMs.applyAsLong(changes.get(delivery.version()).change().dueMs().orElseThrow());
        if (delivery.readMs() < fromMs)
            note(SchedulePromise.EARLY, changes, deliveries);
        if (changes.stream().skip(delivery.version() + 1L)
                .anyMatch(each -> each.acknowledgedMs().orElse(Long.MAX_VALUE) < fromMs))
            note(SchedulePromise.REVOKED, changes, deliveries);
    }

    private static int lastAcknowledged(List<SentChange> changes) {
        return (int) changes.stream().takeWhile(each -> each.acknowledgedMs().isPresent()).count() - 1;
    }

    private void note(SchedulePromise promise, List<SentChange> changes, List<SeenDelivery> deliveries) {
        broken.computeIfAbsent(promise, _ -> new ArrayList<>()).add(changes + " " + deliveries);
    }

    Set<SchedulePromise> broken() {
        return broken.keySet();
    }

    /** Returns a sentence for each broken promise. */
    List<String> findings() {
        return broken.entrySet().stream()
                .map(each -> "a schedule %s, %d times, such as: %s".formatted(each.getKey().breach,
                        each.getValue().size(),
                        each.getValue().stream().limit(MAX_EXAMPLES).collect(Collectors.joining("; "))))
                .toList();
    }
}
