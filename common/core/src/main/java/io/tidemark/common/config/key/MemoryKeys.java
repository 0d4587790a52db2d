package io.tidemark.common.config.key;

import io.tidemark.common.budget.StateKind;

/** The keys for the memory budgets. */
public final class MemoryKeys {
    /** The value for a budget that is a part of the heap. */
    public static final long BY_HEAP = -1;

    static final KeyTable TABLE = KeyTable.ofNode("Memory");

    public static final ConfigKey<Long> MEMORY_BUDGET_PARTITIONS_BYTES = budget(StateKind.PARTITIONS);
    public static final ConfigKey<Long> MEMORY_BUDGET_PRODUCERS_BYTES = budget(StateKind.PRODUCERS);
    public static final ConfigKey<Long> MEMORY_BUDGET_OFFSETS_BYTES = budget(StateKind.OFFSETS);
    public static final ConfigKey<Long> MEMORY_BUDGET_GROUPS_BYTES = budget(StateKind.GROUPS);
    public static final ConfigKey<Long> MEMORY_BUDGET_TRANSACTIONS_BYTES = budget(StateKind.TRANSACTIONS);
    public static final ConfigKey<Long> MEMORY_BUDGET_SHARES_BYTES = budget(StateKind.SHARES);
    public static final ConfigKey<Long> MEMORY_BUDGET_SESSIONS_BYTES = budget(StateKind.SESSIONS);
    public static final ConfigKey<Long> MEMORY_BUDGET_CONNECTIONS_BYTES = budget(StateKind.CONNECTIONS);
    public static final ConfigKey<Long> MEMORY_BUDGET_SCHEMAS_BYTES = budget(StateKind.SCHEMAS);
    public static final ConfigKey<Long> MEMORY_BUDGET_SCHEDULES_BYTES = budget(StateKind.SCHEDULES);

    private MemoryKeys() {}

    private static ConfigKey<Long> budget(StateKind kind) {
        String limit = kind.maxDefaultBytes().isEmpty() ? ""
                : ", but at most " + (kind.maxDefaultBytes().getAsLong() >> 20) + " MiB";
        return TABLE.bytes("memory.budget." + kind.label() + ".bytes", BY_HEAP)
                .atLeast(BY_HEAP).served().own()
                .doc("The heap that %s may use before new ones are refused. -1 means %d %% of the heap beyond 48 MiB%s."
                        .formatted(kind.description(), kind.defaultPercent(), limit));
    }
}
