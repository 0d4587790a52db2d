package io.tidemark.common.config.key;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All keys of a node's file, by section: those of this package and those of the {@link FeatureKeys features}. */
public final class NodeKeys {
    private static final List<FeatureKeys> FEATURES = ServiceLoader
            .load(FeatureKeys.class, FeatureKeys.class.getClassLoader()).stream()
            .map(ServiceLoader.Provider::get).toList();

    private static final List<KeyTable> TABLES = Stream.concat(
            Stream.of(ListenerKeys.TABLE, QuorumKeys.TABLE, LogKeys.TABLE, CompactionKeys.TABLE,
                    ReplicationKeys.TABLE, BalanceKeys.TABLE, SecurityKeys.TABLE, NodeLoginKeys.TABLE,
                    KerberosKeys.TABLE,
                    MetricKeys.TABLE, MemoryKeys.TABLE, ThreadKeys.TABLE),
            ofFeatures(Scope.FILE)).toList();

    /** Two tables are not sections, since features {@link KeyTable#include} their keys. */
    static final Map<String, ConfigKey<?>> BY_NAME = Stream
            .concat(TABLES.stream(), Stream.of(InternalTopicKeys.TABLE, TieringKeys.TABLE))
            .flatMap(table -> table.keys().stream()).distinct()
            .collect(Collectors.toUnmodifiableMap(ConfigKey::name, Function.identity()));

    private NodeKeys() {}

    /** The sections, in the order of the reference page. */
    public static List<KeyTable> tables() {
        return TABLES;
    }

    public static List<FeatureKeys> features() {
        return FEATURES;
    }

    /** The features' tables of one scope. */
    static Stream<KeyTable> ofFeatures(Scope scope) {
        return FEATURES.stream().flatMap(each -> each.tables().stream())
                .filter(table -> table.scope() == scope);
    }

    public static Set<String> names() {
        return BY_NAME.keySet();
    }

    /** The key with this name, if there is one. */
    public static Optional<ConfigKey<?>> find(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }
}
