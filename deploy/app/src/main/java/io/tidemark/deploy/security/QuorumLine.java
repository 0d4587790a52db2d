package io.tidemark.deploy.security;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.PropertiesFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The line of a {@code server.properties} by which a node finds the controllers of its cluster. */
record QuorumLine(String key, String value) {
    /** How many controllers a new cluster has, if it has that many nodes. */
    static final int CONTROLLERS = 3;

    private static final String VOTERS = "controller.quorum.voters";
    private static final String BOOTSTRAP_SERVERS = "controller.quorum.bootstrap.servers";

    /** The line of a new cluster: three controllers, or one where nodes are fewer. */
    static QuorumLine ofNewCluster(List<PlannedNode> nodes) {
        return new QuorumLine(VOTERS, nodes.stream().limit(nodes.size() < CONTROLLERS ? 1 : CONTROLLERS)
                .map(QuorumLine::voter).collect(Collectors.joining(",")));
    }

    /** The line of the last of these files that has one. */
    static QuorumLine ofExisting(List<Path> files) throws CommandException {
        for (Path file : files.reversed()) {
            Map<String, String> lines = PropertiesFile.read(file);
            for (String key : List.of(VOTERS, BOOTSTRAP_SERVERS)) {
                if (!lines.getOrDefault(key, "").isBlank())
                    return new QuorumLine(key, lines.getOrDefault(key, "").strip());
            }
        }
        throw new CommandException("The controllers of the cluster are not known; add " + VOTERS + " or "
                + BOOTSTRAP_SERVERS + " to " + files.getFirst());
    }

    boolean isController(PlannedNode node) {
        return voterWithId(node).isPresent();
    }

    /** Requires that a node does not take the id of a controller at another address. */
    void requireOwnId(PlannedNode node) throws CommandException {
        Optional<String> other = voterWithId(node).filter(each -> !each.equalsIgnoreCase(voter(node)));
        if (other.isPresent())
            throw new CommandException("The id " + node.id() + " is that of the controller " + other.get()
                    + "; give a further node an id of its own, as in ID=" + node.hosts().getFirst());
    }

    private Optional<String> voterWithId(PlannedNode node) {
        return Stream.of(value.split(",")).map(String::strip).filter(each -> each.startsWith(node.id() + "@"))
                .findFirst();
    }

    private static String voter(PlannedNode node) {
        return node.id() + "@" + node.address(node.controllerPort());
    }

    @Override
    public String toString() {
        return key + "=" + value;
    }
}
