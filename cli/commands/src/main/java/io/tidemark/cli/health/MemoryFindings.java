package io.tidemark.cli.health;

import io.tidemark.common.status.BudgetUse;
import io.tidemark.common.status.NodeStatusApi;
import java.util.List;
import java.util.Optional;

/**
 * Reports memory budgets that are exhausted, or nearly so. A nearly exhausted one is a notice, so that it does not hold
 * up the rolling restart that raises it.
 */
final class MemoryFindings {
    private MemoryFindings() {}

    static List<HealthFinding> of(ObservedCluster cluster) {
        return cluster.nodes().stream().flatMap(node -> node.reported().getBudgetsList().stream()
                .flatMap(budget -> of(node.id(), budget).stream())).toList();
    }

    static Optional<HealthFinding> of(int broker, BudgetUse budget) {
        boolean isRefusing = budget.getRefusing();
        if (!isRefusing && !NodeStatusApi.isNearBudget(budget.getUsedBytes(), budget.getLimitBytes()))
            return Optional.empty();
        return Optional.of(new HealthFinding(isRefusing ? "memoryBudgetExhausted" : "memoryBudgetLow",
                isRefusing ? Severity.DEGRADED : Severity.NOTICE, Subject.broker(broker), null,
                "The %s on broker %d use %s of their memory budget of %s.".formatted(budget.getDescription(),
                        broker, Wording.bytes(budget.getUsedBytes()), Wording.bytes(budget.getLimitBytes())),
                isRefusing ? "It refuses new ones; existing ones are served."
                        : "At the limit it refuses new ones.",
                "Give the node more memory or raise %s, and restart it; or remove the ones that are not needed."
                        .formatted(budget.getKey()))
                .about(List.of(broker)));
    }
}
