package io.tidemark.common.config.key;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** All keys of a node's file, by section. */
public final class NodeKeys {
    private static final List<KeyTable> TABLES = List.of(ListenerKeys.TABLE, QuorumKeys.TABLE, LogKeys.TABLE,
            CompactionKeys.TABLE, ReplicationKeys.TABLE, BalanceKeys.TABLE, GroupKeys.TABLE,
            ShareGroupKeys.TABLE,
            TransactionKeys.TABLE, SecurityKeys.TABLE, NodeLoginKeys.TABLE, MetricKeys.TABLE,
            TieringKeys.TABLE);

    private static final Map<String, ConfigKey<?>> BY_NAME = TABLES.stream()
            .flatMap(table -> table.keys().stream())
            .collect(Collectors.toUnmodifiableMap(ConfigKey::name, Function.identity()));

    private NodeKeys() {}

    /** The sections, in the order of the reference page. */
    public static List<KeyTable> tables() {
        return TABLES;
    }

    public static Set<String> names() {
        return BY_NAME.keySet();
    }

    /** The key with this name, if there is one. */
    public static Optional<ConfigKey<?>> find(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }
}
