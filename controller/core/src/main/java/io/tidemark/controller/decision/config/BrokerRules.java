package io.tidemark.controller.decision.config;

import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.HostCounts;
import io.tidemark.common.config.key.ListenerKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates the effective values of a broker together: they must leave a way to connect and change them again. */
final class BrokerRules {
    private static final List<ConfigKey<Integer>> POSITIVE = List.of(ListenerKeys.MAX_CONNECTIONS,
            ListenerKeys.MAX_CONNECTION_CREATION_RATE);

    private BrokerRules() {}

    /**
     * Returns what is invalid, in sentences.
     *
     * @param listeners the names of the broker's listeners; empty for the defaults of all brokers
     */
    static Stream<String> problems(DynamicBrokerConfig broker, List<String> listeners) {
        return Stream.of(closedBroker(broker), closedListeners(broker, listeners), closedAddresses(broker),
                mistypedHost(broker)).flatMap(Optional::stream);
    }

    private static Optional<String> closedBroker(DynamicBrokerConfig broker) {
        return POSITIVE.stream().filter(key -> broker.dynamicValue(key).equals(Optional.of(0))).findFirst()
                .map(key -> key + " cannot be 0 while brokers run: no client could connect to undo it.");
    }

    private static Optional<String> closedListeners(DynamicBrokerConfig broker, List<String> listeners) {
        boolean isClosed = !listeners.isEmpty() && listeners.stream().allMatch(listener -> POSITIVE.stream()
                .anyMatch(key -> broker.listenerOverride(listener, key).equals(Optional.of(0))));
        return isClosed
                ? Optional.of(
                        "The connection limits cannot be 0 on all listeners of a broker: no client could connect"
                                + " to undo it.")
                : Optional.empty();
    }

    private static Optional<String> closedAddresses(DynamicBrokerConfig broker) {
        boolean isAnyoneNamed = HostCounts
                .parse(broker.currentValue(ListenerKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES))
                .orElse(Map.of()).values().stream().anyMatch(count -> count > 0);
        return isAnyoneNamed || broker.currentValue(ListenerKeys.MAX_CONNECTIONS_PER_IP) > 0
                ? Optional.empty()
                : Optional.of(ListenerKeys.MAX_CONNECTIONS_PER_IP + " cannot be 0 while "
                        + ListenerKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES + " allows no address to connect.");
    }

    private static Optional<String> mistypedHost(DynamicBrokerConfig broker) {
        return broker.dynamicValue(ListenerKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES).flatMap(HostCounts::parse)
                .flatMap(counts -> counts.keySet().stream().filter(host -> !HostCounts.isHost(host))
                        .findFirst())
                .map(host -> ListenerKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES + " has " + ConfigKey.quote(host)
                        + ", which matches no client: write one IP address or host name, not a range.");
    }
}
