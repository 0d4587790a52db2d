package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.ConsoleText;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The partitions that one cause leaves without all their replicas.
 *
 * @param states ordered by their condition, the worst first
 */
record AffectedPartitions(List<PartitionHealth> states) {
    static AffectedPartitions of(List<PartitionHealth> all, Predicate<PartitionHealth> hasCause) {
        return new AffectedPartitions(all.stream()
                .filter(each -> each.condition() != PartitionCondition.IN_SYNC).filter(hasCause)
                .sorted(Comparator.comparing(PartitionHealth::condition)).toList());
    }

    boolean isEmpty() {
        return states.isEmpty();
    }

    /** The severity of the cause, which is a fault even if it affects no partition. */
    Severity severity() {
        return states.stream().anyMatch(each -> each.condition().severity() == Severity.OUTAGE)
                ? Severity.OUTAGE
                : Severity.DEGRADED;
    }

    PartitionNames names() {
        return PartitionNames.of(states.stream().map(PartitionHealth::partition).toList());
    }

    /** Counts the partitions by condition, as a sentence. There must be at least one. */
    String effect() {
        Map<PartitionCondition, Long> counts = states.stream().collect(Collectors.groupingBy(
                PartitionHealth::condition, () -> new EnumMap<>(PartitionCondition.class),
                Collectors.counting()));
        String names = names().counted("partition");
        if (counts.size() == 1)
            return "This leaves " + names + " " + states.getFirst().condition().words() + ".";
        String parts = counts.entrySet().stream()
                .map(each -> ConsoleText.number(each.getValue()) + " " + each.getKey().words())
                .collect(Collectors.joining(", "));
        return "This affects " + names + ": " + parts + ".";
    }
}
