package io.tidemark.common.budget;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;

/** The budgets of a node, one for each kind of state. Thread-safe. */
public final class MemoryBudgets {
    private final Map<StateKind, MemoryBudget> budgets = new EnumMap<>(StateKind.class);

    public MemoryBudgets(ToLongFunction<StateKind> limitBytes) {
        for (StateKind kind : StateKind.values())
            budgets.put(kind, new MemoryBudget(limitBytes.applyAsLong(kind)));
    }

    public static MemoryBudgets unlimited() {
        return new MemoryBudgets(_ -> Long.MAX_VALUE);
    }

    public MemoryBudget of(StateKind kind) {
        return Objects.requireNonNull(budgets.get(kind));
    }
}
