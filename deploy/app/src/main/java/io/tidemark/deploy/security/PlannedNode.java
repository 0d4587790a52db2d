package io.tidemark.deploy.security;

import io.tidemark.common.admin.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.x509.GeneralName;

/**
 * A node as the command line names it: {@code [ID=]HOST[:PORT][,HOST..]}. The first host is the one at which clients
 * and other nodes find it; the certificate has all of them. The listeners take four ports in a row.
 *
 * @param port the port for clients
 */
record PlannedNode(int id, List<String> hosts, int port) {
    static final int DEFAULT_PORT = 9092;
    private static final int MAX_PORT = 65_535;

    /** How far the port for metrics is from that for clients: with the default one it is 9404, as in the shipped files. */
    private static final int TO_METRICS = 9_404 - DEFAULT_PORT;
    /** Likewise for the schema registry, at 8081. */
    private static final int TO_HTTP = 8_081 - DEFAULT_PORT;
    private static final int FIRST_UNPRIVILEGED_PORT = 1_024;

    private static final Pattern FORM = Pattern
            .compile(
                    "(?:(\\d{1,9})=)?(\\[[0-9a-fA-F:.]+]|[\\w.-]+)(?::(\\d{1,5}))?((?:,(?:\\[[0-9a-fA-F:.]+]|[\\w.-]+))*)");
    private static final Pattern ADDRESS = Pattern.compile("[\\d.]+|.*:.*");

    /**
     * Parses the nodes of a command line.
     *
     * @throws CommandException when one is malformed, or two have the same id
     */
    static List<PlannedNode> parse(List<String> texts) throws CommandException {
        List<PlannedNode> nodes = new ArrayList<>();
        for (String text : texts) {
            PlannedNode node = parse(text, nodes.size() + 1);
            if (nodes.stream().anyMatch(each -> each.id == node.id))
                throw new CommandException(
                        "Two nodes have the id " + node.id + "; ID=HOST chooses another one");
            nodes.add(node);
        }
        return nodes;
    }

    private static PlannedNode parse(String text, int position) throws CommandException {
        Matcher parts = FORM.matcher(text.strip());
        int port = !parts.matches() ? 0
                : parts.group(3) == null ? DEFAULT_PORT : Integer.parseInt(parts.group(3));
        if (port == 0 || port + ClusterFiles.PORTS_OF_NODE - 1 > MAX_PORT)
            throw new CommandException("'" + text
                    + "' is not a node such as kafka-1, 4=kafka-4:9092 or kafka-1,10.0.0.1 (a node takes "
                    + ClusterFiles.PORTS_OF_NODE + " ports in a row)");
        List<String> hosts = new ArrayList<>();
        hosts.add(withoutBrackets(parts.group(2)));
        for (String each : parts.group(4).split(",")) {
            if (!each.isEmpty())
                hosts.add(withoutBrackets(each));
        }
        return new PlannedNode(parts.group(1) == null ? position : Integer.parseInt(parts.group(1)),
                List.copyOf(hosts), port);
    }

    private static String withoutBrackets(String host) {
        return host.replaceAll("[\\[\\]]", "").toLowerCase(Locale.ROOT);
    }

    /** The address at which others reach one of its listeners. */
    String address(int ofPort) {
        String host = hosts.getFirst();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + ofPort;
    }

    /** The address to bind for a listener: all of the machine's, unless the node serves this machine alone. */
    String binding(int ofPort) {
        String host = hosts.getFirst();
        boolean isLocal = host.startsWith("127.") || host.equals("::1") || host.equals("localhost");
        return isLocal ? address(ofPort) : ":" + ofPort;
    }

    int controllerPort() {
        return port + 1;
    }

    int brokerPort() {
        return port + 2;
    }

    int healthPort() {
        return port + ClusterFiles.PORTS_OF_NODE - 1;
    }

    /** The port for metrics, which is not in a row with the others, since nodes on one machine may follow each other. */
    int metricsPort() {
        return port + TO_METRICS <= MAX_PORT ? port + TO_METRICS : port - TO_METRICS;
    }

    int httpPort() {
        return port + TO_HTTP >= FIRST_UNPRIVILEGED_PORT ? port + TO_HTTP : port - TO_HTTP;
    }

    /** Returns a host as a certificate has it. */
    static GeneralName name(String host) {
        return new GeneralName(ADDRESS.matcher(host).matches() ? GeneralName.iPAddress : GeneralName.dNSName,
                host);
    }
}
