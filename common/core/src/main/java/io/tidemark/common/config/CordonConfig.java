package io.tidemark.common.config;

import io.tidemark.common.config.key.BalanceKeys;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.LogKeys;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings that keep new replicas away from a broker or some of its log directories (KIP-1066). */
public record CordonConfig(DynamicBrokerConfig broker) {
    /** In {@code cordoned.log.dirs}: all directories. */
    public static final String ALL = "*";

    /** Whether the metadata alone shows that the broker is cordoned. Valid with the file of any node. */
    public boolean isCordonedInMetadata(int brokerId) {
        return dynamicValue().contains(ALL) || isDrainedAutomatically(brokerId);
    }

    public List<String> dynamicValue() {
        return broker.dynamicValue(LogKeys.CORDONED_LOG_DIRS).orElse(List.of());
    }

    public boolean isDrainedAutomatically(int brokerId) {
        return broker.currentValue(BalanceKeys.AUTO_REPLICA_REBALANCE_ENABLE)
                && broker.currentValue(BalanceKeys.REPLICA_REBALANCE_DRAINED_BROKERS).stream()
                        .anyMatch(each -> Integer.parseInt(each) == brokerId);
    }

    /** Whether this node is cordoned in a way that takes its file to see: there, or by naming all its directories. */
    public boolean isCordonedLocally() {
        return !dynamicValue().contains(ALL) && directories().containsAll(broker.file().logDirs());
    }

    /** Returns this node's cordoned directories, as absolute paths. */
    public Set<Path> directories() {
        List<String> names = broker.currentValue(LogKeys.CORDONED_LOG_DIRS);
        return names.stream().flatMap(this::named).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns why the value is invalid for this node; empty if it is valid. */
    public Optional<String> problem() {
        return dynamicValue().stream().filter(each -> named(each).findAny().isEmpty()).findFirst()
                .map(each -> "cordoned.log.dirs has %s, but may only have directories of log.dirs %s, or * for all."
                        .formatted(ConfigKey.quote(each), broker.file().logDirs()));
    }

    private Stream<Path> named(String name) {
        try {
            Path path = Path.of(name).toAbsolutePath();
            return broker.file().logDirs().stream().filter(each -> name.equals(ALL) || each.equals(path));
        } catch (InvalidPathException _) {
            return Stream.empty();
        }
    }
}
