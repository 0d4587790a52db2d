package io.tidemark.controller.decision.config;

import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.Parsed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates the configs of a group together, and against the limits that the brokers set for groups. */
final class GroupRules {
    private GroupRules() {}

    /** Returns what is invalid, in a sentence; empty if nothing is. */
    static Optional<String> problem(Map<String, String> group, DynamicBrokerConfig node) {
        List<ConfigKey<?>> keys = DynamicConfigKeys.GROUP.all();
        return Stream.concat(
                keys.stream().filter(key -> group.containsKey(key.name()))
                        .map(key -> key.limits().flatMap(limits -> limitsProblem(key, limits, group, node))),
                keys.stream().map(key -> key.below().flatMap(high -> orderProblem(key, high, group, node))))
                .flatMap(Optional::stream).findFirst();
    }

    private static Optional<String> limitsProblem(ConfigKey<?> key, ConfigKey.Limits limits,
            Map<String, String> group, DynamicBrokerConfig node) {
        int value = value(key, group, node);
        int min = limits.min().map(node::currentValue).orElse(0);
        int max = node.currentValue(limits.max());
        if (value >= min && value <= max)
            return Optional.empty();
        return Optional.of(key + " is " + value + ", but the brokers let groups choose from " + min
                + " to " + max + " (" + limits.min().map(each -> each + ", ").orElse("") + limits.max()
                + ").");
    }

    private static Optional<String> orderProblem(ConfigKey<?> low, ConfigKey<?> high,
            Map<String, String> group, DynamicBrokerConfig node) {
        int lowValue = value(low, group, node);
        int highValue = value(high, group, node);
        if (lowValue < highValue)
            return Optional.empty();
        return Optional.of(low + " is " + lowValue + ", but must be below " + high + ", which is " + highValue
                + ": lower the first or raise the second.");
    }

    /** Returns the group's value; if there is none that can be parsed, the broker's. */
    private static int value(ConfigKey<?> key, Map<String, String> group, DynamicBrokerConfig node) {
        String text = group.get(key.name());
        if (text != null && key.parse(text) instanceof Parsed.Good<?>(Integer value))
            return value;
        return (Integer) node.currentValue(key);
    }
}
