package io.tidemark.testing.cluster;

import static io.tidemark.testing.cluster.SystemCommand.words;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Gives each node a network namespace and an address of its own, so that the network between the nodes can be cut while
 * clients outside still reach all of them. The bridge between them has a namespace too, where the machine's firewall
 * rules do not apply. Needs root, {@code ip} and {@code iptables}; {@link #close} removes everything.
 */
public final class Namespaces implements NodeHosts, AutoCloseable {
    /** The packets between a node and the others that are dropped silently. */
    public enum Cut {
        BOTH_WAYS,
        /** Packets that the node sends. */
        FROM_NODE,
        /** Packets that are sent to the node. */
        TO_NODE
    }

    private static final int RANGES = 512;
    private static final int RANGES_TRIED = 20;
    private static final int OUTSIDE = 254;

    private final int range;
    private final int nodes;

    private Namespaces(int range, int nodes) {
        this.range = range;
        this.nodes = nodes;
    }

    /**
     * Creates namespaces for the nodes from 1 on.
     *
     * @throws IOException if this machine does not support it, with a sentence that says why
     */
    public static Namespaces make(int nodes) throws IOException {
        List<Integer> ranges = new ArrayList<>(IntStream.range(0, RANGES).boxed().toList());
        Collections.shuffle(ranges, new Random(System.nanoTime()));
        String failure = null;
        for (int range : ranges.subList(0, RANGES_TRIED)) {
            Namespaces made = new Namespaces(range, nodes);
            failure = SystemCommand.failureOf(List.of("ip", "netns", "add", made.bridge()));
            if (failure == null) {
                failure = made.connectAll();
                if (failure == null)
                    return made;
                made.close();
            }
        }
        throw new IOException("Network namespaces need root, ip and iptables: " + failure);
    }

    /** Returns no namespaces, for clusters that do not need any. */
    public static Namespaces none() {
        return new Namespaces(RANGES, 0);
    }

    private String name(String what) {
        return "tm" + range + what;
    }

    private String bridge() {
        return name("-sw");
    }

    private String namespace(int node) {
        return name("-" + node);
    }

    private String host(int number) {
        return "198." + (18 + range / 256) + "." + range % 256 + "." + number;
    }

    private @Nullable String connectAll() {
        List<List<String>> steps = new ArrayList<>();
        String within = bridge();
        steps.add(words("ip -n " + within + " link add br0 type bridge"));
        steps.add(words("ip -n " + within + " link set br0 up"));
        steps.add(words("ip link add " + name("") + " type veth peer name outside netns " + within));
        steps.add(words("ip addr add " + host(OUTSIDE) + "/24 dev " + name("")));
        steps.add(words("ip link set " + name("") + " up"));
        steps.add(words("ip -n " + within + " link set outside master br0 up"));
        for (int node = 1; node <= nodes; node++) {
            String its = namespace(node);
            steps.add(words("ip netns add " + its));
            steps.add(words("ip -n " + its + " link add eth0 type veth peer name p" + node + " netns "
                    + within));
            steps.add(words("ip -n " + its + " addr add " + host(node) + "/24 dev eth0"));
            steps.add(words("ip -n " + its + " link set lo up"));
            steps.add(words("ip -n " + its + " link set eth0 up"));
            steps.add(words("ip -n " + within + " link set p" + node + " master br0 up"));
            steps.add(inside(node, words("iptables -w -L INPUT -n")));
        }
        return steps.stream().map(SystemCommand::failureOf).filter(each -> each != null).findFirst()
                .orElse(null);
    }

    @Override
    public String address(int node) {
        return host(node);
    }

    @Override
    public List<String> inside(int node, List<String> command) {
        // Unlike "ip netns exec", it leaves the process in this one's mount namespace: what is unmounted there is
        // unmounted everywhere.
        List<String> all = new ArrayList<>(List.of("nsenter", "--net=/run/netns/" + namespace(node)));
        all.addAll(command);
        return all;
    }

    /** Returns the address at which a node reaches this machine. */
    public static String outsideOf(String nodeAddress) {
        return nodeAddress.substring(0, nodeAddress.lastIndexOf('.') + 1) + OUTSIDE;
    }

    /** Cuts a node off from all others; clients outside still reach it. */
    public void cut(int node, Cut which) {
        for (int other = 1; other <= nodes; other++) {
            if (other == node)
                continue;
            if (which != Cut.FROM_NODE)
                block(other, node);
            if (which != Cut.TO_NODE)
                block(node, other);
        }
    }

    /** Removes all cuts. */
    public void heal() {
        for (int node = 1; node <= nodes; node++)
            SystemCommand.run(inside(node, words("iptables -w -F INPUT")));
    }

    /**
     * Returns the commands that end all processes in the namespaces and remove them, for a shell that outlives this
     * process.
     */
    public List<String> removal() {
        List<String> commands = new ArrayList<>();
        for (int node = 1; node <= nodes; node++)
            commands.add("ip netns pids " + namespace(node) + " | xargs -r kill -9");
        commands.add("ip link del " + name(""));
        for (int node = 1; node <= nodes; node++)
            commands.add("ip netns del " + namespace(node));
        commands.add("ip netns del " + bridge());
        return commands;
    }

    /** Removes the namespaces; the processes in them must have ended. */
    @Override
    public void close() {
        if (nodes == 0)
            return;
        // After a failed setup some of them do not exist, so errors are ignored.
        SystemCommand.failureOf(words("ip link del " + name("")));
        for (int node = 1; node <= nodes; node++)
            SystemCommand.failureOf(words("ip netns del " + namespace(node)));
        SystemCommand.failureOf(words("ip netns del " + bridge()));
    }
}
