package io.tidemark.controller.decision.config;

import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.HostCounts;
import io.tidemark.common.config.key.ListenerKeys;
import java.util.List;
import java.util.Optional;

/** Validates the effective values of a broker together: they must leave a way to connect and change them again. */
final class BrokerRules {
    private static final List<ConfigKey<Integer>> POSITIVE = List.of(ListenerKeys.MAX_CONNECTIONS,
            ListenerKeys.MAX_CONNECTION_CREATION_RATE);

    private BrokerRules() {}

    /** Returns what is invalid, in a sentence; empty if nothing is. */
    static Optional<String> problem(DynamicBrokerConfig broker) {
        for (ConfigKey<Integer> key : POSITIVE) {
            if (broker.dynamicValue(key).filter(value -> value == 0).isPresent())
                return Optional.of(key + " cannot be 0 while brokers run: nobody could connect to undo it.");
        }
        boolean isAnyoneNamed = !broker.currentValue(ListenerKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES).isEmpty();
        return isAnyoneNamed || broker.currentValue(ListenerKeys.MAX_CONNECTIONS_PER_IP) > 0
                ? mistypedHost(broker)
                : Optional.of(ListenerKeys.MAX_CONNECTIONS_PER_IP + " cannot be 0 while "
                        + ListenerKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES + " names nobody who may connect.");
    }

    private static Optional<String> mistypedHost(DynamicBrokerConfig broker) {
        return broker.dynamicValue(ListenerKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES).flatMap(HostCounts::parse)
                .flatMap(counts -> counts.keySet().stream().filter(host -> !HostCounts.isHost(host))
                        .findFirst())
                .map(host -> ListenerKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES + " has " + ConfigKey.quote(host)
                        + ", which matches no client: write one IP address or host name, not a range.");
    }
}
