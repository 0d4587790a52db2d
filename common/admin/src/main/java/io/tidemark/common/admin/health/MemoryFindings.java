package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.status.BudgetUse;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.ResourcesPart;
import java.util.List;
import java.util.Optional;

/**
 * Reports memory budgets that are exhausted, or nearly so. A nearly exhausted one is a notice, so that it does not hold
 * up the rolling restart that raises it.
 */
final class MemoryFindings {
    private MemoryFindings() {}

    static List<HealthFinding> of(ObservedCluster cluster) {
        return cluster.nodes().stream().flatMap(node -> node.part(ResourcesPart.class).getBudgetsList()
                .stream().flatMap(budget -> of(node.id(), budget).stream())).toList();
    }

    static Optional<HealthFinding> of(int broker, BudgetUse budget) {
        boolean isRefusing = budget.getRefusing();
        if (!isRefusing && !NodeStatusApi.isNearBudget(budget.getUsedBytes(), budget.getLimitBytes()))
            return Optional.empty();
        String use = "The %s on broker %d use %s of their memory budget of %s.".formatted(
                budget.getDescription(),
                broker, Wording.bytes(budget.getUsedBytes()), Wording.bytes(budget.getLimitBytes()));
        return Optional.of(HealthFinding.ofBroker(isRefusing ? "memoryBudgetExhausted" : "memoryBudgetLow",
                isRefusing ? Severity.DEGRADED : Severity.NOTICE, broker,
                isRefusing
                        ? "Broker %d has refused new %s in the last minute.".formatted(broker,
                                budget.getDescription())
                        : use,
                isRefusing ? use + " Existing ones are served." : "At the limit it refuses new ones.",
                remedy(budget.getKey())));
    }

    private static String remedy(String key) {
        if (key.equals("memory.budget.schedules.bytes"))
            return ("Raise %s, give the node that much more memory, and restart it; or cancel schedules that are not needed."
                    + " More memory alone raises this budget to at most %d MiB.")
                    .formatted(key, StateKind.SCHEDULES.maxDefaultBytes().orElseThrow() >> 20);
        return "Give the node more memory or raise %s, and restart it; or %s.".formatted(key, wayToFree(key));
    }

    private static String wayToFree(String key) {
        return switch (key) {
            case "memory.budget.producers.bytes" -> "lower producer.id.expiration.ms";
            case "memory.budget.transactions.bytes" ->
                "lower transactional.id.expiration.ms and transaction.remove.expired.transaction.cleanup.interval.ms";
            case "memory.budget.partitions.bytes" -> "delete topics that are not needed";
            case "memory.budget.sessions.bytes" -> "stop consumers that are not needed";
            case "memory.budget.connections.bytes" -> "stop clients that are not needed";
            case "memory.budget.schemas.bytes" -> "permanently delete subjects that are not needed";
            default -> "delete groups that are not needed";
        };
    }
}
