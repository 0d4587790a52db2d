package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Namespaces;
import io.tidemark.testing.cluster.NodeHosts;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.ServerProcess;
import io.tidemark.testing.cluster.SystemCommand;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The machines of a run. They are numbered from 1: first one for each node, then those of the clients. They are network
 * namespaces of this machine, in which plain processes run, or containers. Machines are independent of each other; the
 * caller handles one machine in one thread at a time.
 */
public final class Machines implements AutoCloseable {
    private static final int CLIENT_MACHINES = 2;

    private final NodeHosts hosts;
    private final Path installation;
    private final @Nullable NodeDisks disks;
    private final @Nullable NodeClocks clocks;
    private final Removal removal;
    private final ServerCluster cluster;

    private Machines(NodeHosts hosts, Path installation, @Nullable NodeDisks disks,
            @Nullable NodeClocks clocks,
            Removal removal, ServerCluster cluster) {
        this.hosts = hosts;
        this.installation = installation;
        this.disks = disks;
        this.clocks = clocks;
        this.removal = removal;
        this.cluster = cluster;
    }

    /**
     * Creates network namespaces, with the nodes' files below a directory; no node is started.
     *
     * @param settings lines of a properties file for each node, beside what a cluster needs
     * @throws IOException if this machine does not support it, with a sentence that says why
     */
    public static Machines inNamespaces(Path directory, Product product, int nodes, String settings,
            Set<Equipment> equipment) throws Exception {
        Removal removal = Removal.start();
        try {
            removal.add(List.of("rm -rf '" + directory + "'/data-*"));
            NodeClocks clocks = equipment.contains(Equipment.CLOCKS) ? NodeClocks.create(directory, nodes)
                    : null;
            NodeDisks disks = equipment.contains(Equipment.DISKS) ? NodeDisks.create(directory, nodes) : null;
            if (disks != null)
                removal.add(disks.removal());
            Namespaces namespaces = Namespaces.make(nodes + CLIENT_MACHINES);
            removal.add(namespaces.removal());
            IntFunction<Path> data = node -> disks == null ? directory.resolve("data-" + node)
                    : disks.directory(node).resolve("data");
            Path installation = ChosenServers.INSTALLATION;
            ServerCluster cluster = product.cluster(directory, data, installation, nodes, settings,
                    clocks == null ? namespaces : clocks.of(namespaces));
            return new Machines(namespaces, installation, disks, clocks, removal, cluster);
        } catch (Exception e) {
            removal.close();
            throw e;
        }
    }

    /** The same with containers of an image that is built from the distribution, for nodes without equipment. */
    public static Machines inContainers(Path directory, int nodes, String settings) throws Exception {
        Removal removal = Removal.start();
        try {
            removal.add(List.of("rm -rf '" + directory + "'/data-*"));
            Containers containers = Containers.create(directory, nodes + CLIENT_MACHINES, removal);
            ServerCluster cluster = Product.TIDEMARK.cluster(directory,
                    node -> directory.resolve("data-" + node),
                    Containers.INSTALLATION, nodes, settings, containers);
            return new Machines(containers, Containers.INSTALLATION, null, null, removal, cluster);
        } catch (Exception e) {
            removal.close();
            throw e;
        }
    }

    /** The number of nodes. */
    public int nodes() {
        return cluster.size();
    }

    /** The number of machines for clients. */
    public int clientMachines() {
        return CLIENT_MACHINES;
    }

    /** The bootstrap servers: the client addresses of all nodes. */
    public String bootstrapServers() {
        return cluster.bootstrapServers();
    }

    /** The address of a node for clients. */
    public InetSocketAddress clientAddress(int node) {
        return cluster.clientAddress(node);
    }

    /** Starts a node without waiting until it serves. */
    public void launch(int node) throws Exception {
        cluster.launch(node);
    }

    /** The latest process of a node. */
    public ServerProcess process(int node) {
        return cluster.process(node);
    }

    /** The disks of the nodes, in a run that was given {@link Equipment#DISKS}. */
    public NodeDisks disks() {
        return Objects.requireNonNull(disks, "the run has no disks");
    }

    /** The clocks of the nodes, in a run that was given {@link Equipment#CLOCKS}. */
    public NodeClocks clocks() {
        return Objects.requireNonNull(clocks, "the run has no clocks");
    }

    /** Makes a machine drop the packets from another one, until {@link #pass} is called as often. */
    public void block(int from, int to) {
        hosts.block(from, to);
    }

    /** Removes one {@link #block}. */
    public void pass(int from, int to) {
        hosts.pass(from, to);
    }

    /** Runs a command of words without spaces in the network of a machine, with all rights on it. */
    public void configure(int machine, String command) {
        SystemCommand.run(hosts.inside(machine, List.of(command.split(" "))));
    }

    /** Starts {@code tidemark} on a machine; its output is added to a file. */
    public ServerProcess start(int machine, List<String> arguments, Path output) throws IOException {
        return hosts.start(machine, tidemark(arguments), Map.of(), output);
    }

    /** Runs {@code tidemark} on a machine to its end. Returns null if it succeeded, or otherwise why not. */
    public @Nullable String run(int machine, List<String> arguments) {
        return SystemCommand.failureOf(hosts.inside(machine, tidemark(arguments)));
    }

    private List<String> tidemark(List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(installation.resolve("bin/tidemark").toString()));
        command.addAll(arguments);
        return command;
    }

    /** The directory with a node's logs, which has a directory for each partition. */
    public Path logDirectory(int node) {
        return cluster.logDirectory(node);
    }

    /** The directory with a node's {@code server.properties}. */
    public Path home(int node) {
        return cluster.output(node).resolveSibling("");
    }

    /** The file with a node's output. */
    public Path output(int node) {
        return cluster.output(node);
    }

    /** Ends everything that runs, and removes the machines. */
    @Override
    public void close() throws IOException {
        cluster.close();
        removal.close();
    }
}
