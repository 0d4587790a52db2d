package io.tidemark.common.config;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * The bound and the advertised listeners of a node, which were checked against each other. Names are in capitals.
 *
 * @param bound the listeners that the node binds, in the file's order
 * @param advertised the addresses at which clients and other nodes reach the listeners
 * @param controllerNames the names of the controller listeners; other nodes use the first one
 * @param interBroker the name of the inter-broker listener
 */
public record Listeners(List<Listener> bound, List<Listener> advertised, List<String> controllerNames,
        String interBroker) {

    /** The bound controller listeners. */
    public List<Listener> ofControllers() {
        return bound.stream().filter(listener -> controllerNames.contains(listener.name())).toList();
    }

    /** The bound listeners for clients and other brokers. */
    public List<Listener> ofClients() {
        return bound.stream().filter(listener -> !controllerNames.contains(listener.name())).toList();
    }

    /** The protocol of the inter-broker listener; PLAINTEXT on a node that has none. */
    public SecurityProtocol interBrokerProtocol() {
        return find(interBroker).map(Listener::protocol).orElse(SecurityProtocol.PLAINTEXT);
    }

    /** The bound listener with this name, ignoring case. */
    public Optional<Listener> find(String name) {
        return bound.stream().filter(listener -> listener.name().equalsIgnoreCase(name)).findFirst();
    }

    /** Whether this node binds a listener with this name, or connects to one of controllers, ignoring case. */
    boolean isKnown(String name) {
        return find(name).isPresent() || controllerNames.stream().anyMatch(name::equalsIgnoreCase);
    }

    Set<String> names() {
        return bound.stream().map(Listener::name).collect(Collectors.toUnmodifiableSet());
    }
}
