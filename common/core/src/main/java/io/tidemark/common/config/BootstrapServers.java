package io.tidemark.common.config;

import io.tidemark.common.config.key.ConfigValues;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.config.key.QuorumKeys;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Evaluates {@code controller.quorum.bootstrap.servers}. Safe on any thread. */
final class BootstrapServers {
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "::1");

    private BootstrapServers() {}

    /** The servers, without those that are malformed. */
    static List<InetSocketAddress> parse(ConfigValues values) {
        return values.get(QuorumKeys.CONTROLLER_QUORUM_BOOTSTRAP_SERVERS).stream()
                .flatMap(text -> HostAndPort.parse(text).stream())
                .map(each -> InetSocketAddress.createUnresolved(each.host(), each.port())).toList();
    }

    /**
     * This controller as a voter, with its address among the bootstrap servers, or else the one that it advertises to
     * them, or else that of its first controller listener.
     */
    static Voter thisVoter(ConfigValues values, Listeners listeners) {
        int nodeId = values.get(ListenerKeys.NODE_ID);
        Listener own = listeners.ofControllers().getFirst();
        List<InetSocketAddress> servers = parse(values);
        return servers.stream().filter(each -> isItself(listeners, each)).findFirst()
                .map(each -> new Voter(nodeId, each.getHostString(), each.getPort()))
                .or(() -> listeners.advertised().stream()
                        .filter(each -> !servers.isEmpty() && each.name().equals(own.name())
                                && !each.isWildcard())
                        .findFirst().map(each -> new Voter(nodeId, each.host(), each.port())))
                .orElseGet(() -> new Voter(nodeId, own.isWildcard() ? "localhost" : own.host(), own.port()));
    }

    /** Whether all bootstrap servers are this node itself, which Kafka calls standalone. */
    static boolean areAllThisNode(ConfigValues values, Listeners listeners) {
        List<InetSocketAddress> servers = parse(values);
        return !servers.isEmpty() && servers.stream().allMatch(each -> isItself(listeners, each));
    }

    /**
     * Compares the port with those of the controller listeners, and the host with their bound, advertised and local
     * names.
     */
    private static boolean isItself(Listeners listeners, InetSocketAddress server) {
        String host = server.getHostString();
        return Stream.concat(listeners.ofControllers().stream(), listeners.advertised().stream()
                .filter(each -> listeners.controllerNames().contains(each.name())))
                .anyMatch(own -> own.port() == server.getPort() && (own.host().equals(host)
                        || (LOOPBACK.contains(host) && (own.isWildcard() || LOOPBACK.contains(own.host())))));
    }
}
