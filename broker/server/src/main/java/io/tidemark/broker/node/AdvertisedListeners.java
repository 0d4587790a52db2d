package io.tidemark.broker.node;

import io.tidemark.broker.net.ClientListener;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Determines the addresses that a broker registers with. */
final class AdvertisedListeners {
    private AdvertisedListeners() {}

    /**
     * Returns the addresses, the inter-broker listener first, and with the actual port of each listener whose
     * configured port is 0.
     *
     * @param bound the open listeners
     */
    static List<Listener> of(NodeConfig config, Collection<ClientListener> bound) {
        Map<String, Integer> ports = new HashMap<>();
        for (ClientListener each : bound)
            ports.put(each.listener().name(), each.listener().port());
        String first = config.listeners().interBroker();
        return config.listeners().advertised().stream()
                .map(each -> new Listener(each.name(), each.protocol(),
                        each.advertisedHost(),
                        each.port() == 0 ? ports.getOrDefault(each.name(), 0) : each.port()))
                .sorted(Comparator.comparing((Listener each) -> !each.name().equals(first)))
                .toList();
    }
}
