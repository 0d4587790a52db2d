package io.tidemark.common.config;

import static io.tidemark.common.config.key.QuorumKeys.CONTROLLER_QUORUM_BOOTSTRAP_SERVERS;
import static io.tidemark.common.config.key.QuorumKeys.CONTROLLER_QUORUM_VOTERS;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ConfigValues;
import io.tidemark.common.config.key.ListenerKeys;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Parses the voters and the bootstrap servers of one file, and reports all problems with them. Used by one thread. */
final class VoterParser {
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "::1");

    private final ConfigValues values;
    private final List<String> problems;
    private final boolean isController;

    /** Creates the parser; problems are added to {@code problems}. */
    VoterParser(ConfigValues values, List<String> problems) {
        this.values = values;
        this.problems = problems;
        this.isController = ListenerKeys.hasRole(values, "controller");
    }

    List<Voter> read(Listeners listeners) {
        checkBootstrapServers();
        boolean discovered = !values.get(CONTROLLER_QUORUM_BOOTSTRAP_SERVERS).isEmpty();
        if (!values.get(CONTROLLER_QUORUM_VOTERS).isEmpty())
            return configured();
        if (isController && !listeners.ofControllers().isEmpty()
                && (!discovered || isStandalone(listeners)))
            return List.of(thisVoter(values, listeners));
        if (discovered || isController)
            return List.of();
        problems.add("controller.quorum.voters is not set, but a node without the controller role needs it:"
                + " set it, or controller.quorum.bootstrap.servers, to the addresses of the controllers.");
        return List.of();
    }

    private List<Voter> configured() {
        List<Voter> voters = parse();
        checkMembership(voters);
        return voters;
    }

    private List<Voter> parse() {
        List<Voter> voters = new ArrayList<>();
        for (String text : values.get(CONTROLLER_QUORUM_VOTERS)) {
            int at = text.indexOf('@');
            boolean hasId = at > 0 && at <= 9
                    && text.substring(0, at).chars().allMatch(c -> c >= '0' && c <= '9');
            Optional<HostAndPort> address = HostAndPort.parse(text.substring(at + 1));
            if (!hasId || address.isEmpty() || address.get().host().isEmpty() || address.get().port() == 0)
                problems.add("controller.quorum.voters has " + ConfigKey.quote(text) + ", but it must be"
                        + " ID@HOST:PORT with a port from 1 to 65535: correct that voter.");
            else
                voters.add(new Voter(Integer.parseInt(text.substring(0, at)), address.get().host(),
                        address.get().port()));
        }
        return List.copyOf(voters);
    }

    private void checkBootstrapServers() {
        for (String text : values.get(CONTROLLER_QUORUM_BOOTSTRAP_SERVERS)) {
            Optional<HostAndPort> address = HostAndPort.parse(text);
            if (address.isEmpty() || address.get().host().isEmpty() || address.get().port() == 0)
                problems.add("controller.quorum.bootstrap.servers has " + ConfigKey.quote(text)
                        + ", but it must be"
                        + " HOST:PORT with a port from 1 to 65535: correct that address.");
        }
    }

    private void checkMembership(List<Voter> voters) {
        int nodeId = values.get(ListenerKeys.NODE_ID);
        List<Integer> ids = voters.stream().map(Voter::nodeId).toList();
        if (ids.stream().distinct().count() < ids.size())
            problems.add("controller.quorum.voters names a node id twice, but each voter must have its own:"
                    + " correct one of them.");
        boolean allRead = voters.size() == values.get(CONTROLLER_QUORUM_VOTERS).size();
        if (isController && allRead && !ids.contains(nodeId))
            problems.add("node.id is " + nodeId + ", but must be one of controller.quorum.voters (" + ids
                    + ") on a controller: add this node to the voters, or correct its id. To join a running"
                    + " cluster, replace that key by controller.quorum.bootstrap.servers.");
        if (!isController && ids.contains(nodeId))
            problems.add("node.id is " + nodeId + ", but must be none of controller.quorum.voters (" + ids
                    + ") on a node that is no controller: give it another id, or add controller to"
                    + " process.roles.");
    }

    /** The bootstrap servers, without those that are malformed. */
    static List<InetSocketAddress> bootstrapServers(ConfigValues values) {
        return values.get(CONTROLLER_QUORUM_BOOTSTRAP_SERVERS).stream()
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
        List<InetSocketAddress> servers = bootstrapServers(values);
        return servers.stream().filter(each -> isItself(listeners, each)).findFirst()
                .map(each -> new Voter(nodeId, each.getHostString(), each.getPort()))
                .or(() -> listeners.advertised().stream()
                        .filter(each -> !servers.isEmpty() && each.name().equals(own.name())
                                && !each.isWildcard())
                        .findFirst().map(each -> new Voter(nodeId, each.host(), each.port())))
                .orElseGet(() -> new Voter(nodeId, own.isWildcard() ? "localhost" : own.host(), own.port()));
    }

    /** Whether all bootstrap servers are this node itself, which Kafka calls standalone. */
    private boolean isStandalone(Listeners listeners) {
        List<InetSocketAddress> servers = bootstrapServers(values);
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
