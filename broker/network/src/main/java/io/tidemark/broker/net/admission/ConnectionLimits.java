package io.tidemark.broker.net.admission;

import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.Listeners;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.HostCounts;
import io.tidemark.common.config.key.ListenerKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The limits on the number of connections and on the rate of new ones.
 *
 * @param ofAll of all listeners together
 * @param ofListeners of each listener, by its name
 * @param exempt the listener that {@code ofAll} does not apply to; empty for none
 * @param perAddress the most connections from one address
 * @param ofAddresses limits that replace {@code perAddress} for single addresses
 */
public record ConnectionLimits(Limit ofAll, Map<String, Limit> ofListeners, String exempt, int perAddress,
        Map<InetAddress, Integer> ofAddresses) {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimits.class);

    /**
     * The limits of a group of connections.
     *
     * @param open the most open connections
     * @param perSecond the most new connections per second
     */
    public record Limit(int open, int perSecond) {
        static final Limit NONE = new Limit(Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    public ConnectionLimits {
        ofListeners = Map.copyOf(ofListeners);
        ofAddresses = Map.copyOf(ofAddresses);
    }

    /** Returns a limit on the number of open connections alone. */
    public static ConnectionLimits fixed(int open) {
        return new ConnectionLimits(new Limit(open, Integer.MAX_VALUE), Map.of(), "", open, Map.of());
    }

    /**
     * Returns the limits that a broker's configs define. Resolves host names, and so may block.
     *
     * <p>If clients and brokers use different listeners, the total limit does not apply to the one between brokers,
     * so brokers can connect to each other regardless of the number of clients.
     */
    public static ConnectionLimits of(DynamicBrokerConfig config, Listeners listeners) {
        Map<String, Limit> ofListeners = new HashMap<>();
        for (Listener each : listeners.ofClients())
            ofListeners.put(each.name(), new Limit(
                    config.listenerOverride(each.name(), ListenerKeys.MAX_CONNECTIONS)
                            .orElse(Limit.NONE.open()),
                    config.listenerOverride(each.name(), ListenerKeys.MAX_CONNECTION_CREATION_RATE)
                            .orElse(Limit.NONE.perSecond())));
        return new ConnectionLimits(
                new Limit(config.currentValue(ListenerKeys.MAX_CONNECTIONS),
                        config.currentValue(ListenerKeys.MAX_CONNECTION_CREATION_RATE)),
                ofListeners, ofListeners.size() > 1 ? listeners.interBroker() : "",
                config.currentValue(ListenerKeys.MAX_CONNECTIONS_PER_IP),
                resolved(config.currentValue(ListenerKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES)));
    }

    /**
     * Checks that each host for which a node's file lowers the limit has an address. Resolves host names, and so may
     * block.
     *
     * @throws IOException if one has none, with a sentence for the operator
     */
    public static void requireEffective(NodeConfig file) throws IOException {
        DynamicBrokerConfig config = new DynamicBrokerConfig(file, Map.of(), Map.of());
        Map<String, Integer> counts = HostCounts
                .parse(config.currentValue(ListenerKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES))
                .orElse(Map.of());
        for (Map.Entry<String, Integer> each : counts.entrySet()) {
            if (each.getValue() < config.currentValue(ListenerKeys.MAX_CONNECTIONS_PER_IP)
                    && !hasAddress(each.getKey()))
                throw new IOException(ListenerKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES.name() + " limits "
                        + ConfigKey.quote(each.getKey())
                        + ", which matches no client: write one IP address, or a host name that resolves.");
        }
    }

    private static boolean hasAddress(String host) {
        try {
            return HostCounts.isHost(host) && InetAddress.getAllByName(host).length > 0;
        } catch (UnknownHostException _) {
            return false;
        }
    }

    private static Map<InetAddress, Integer> resolved(String overrides) {
        Map<InetAddress, Integer> found = new HashMap<>();
        HostCounts.parse(overrides).orElse(Map.of()).forEach((host, count) -> {
            try {
                for (InetAddress address : InetAddress.getAllByName(host))
                    found.put(address, count);
            } catch (UnknownHostException e) {
                LOG.warn("{} contains {}, which does not resolve; the entry is ignored",
                        ListenerKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES.name(), host);
            }
        });
        return found;
    }

    /** Returns the limits of one listener. */
    Limit of(String listener) {
        return ofListeners.getOrDefault(listener, Limit.NONE);
    }

    /** Returns the most connections that an address may have. */
    int of(InetAddress address) {
        return ofAddresses.getOrDefault(address, perAddress);
    }

    /** Returns the total limits as they apply to a listener. */
    Limit shared(String listener) {
        return isExempt(listener) ? Limit.NONE : ofAll;
    }

    /** Returns whether a listener is for brokers alone, so that the limits for clients do not apply. */
    boolean isExempt(String listener) {
        return listener.equals(exempt);
    }
}
