package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.DirectoryTree;
import io.tidemark.testing.cluster.LoopImages.VolumeType;
import io.tidemark.testing.cluster.PhaseReport;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.ServerProcess;
import io.tidemark.testing.cluster.liveness.Disruptions;
import io.tidemark.testing.cluster.liveness.MetadataLogFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The machines of a run. They are numbered from 1: first one for each node, then those of the clients. Machines are
 * independent of each other; the caller starts and stops one node in one thread at a time.
 */
public final class Machines implements AutoCloseable {
    /** The settings with which nodes serve {@link ClusterEndpoint#httpRequest}. */
    public static final String HTTP_SETTINGS = "http.listener=http://0.0.0.0:" + Hosts.HTTP_PORT + "\n";

    private static final int CLIENT_MACHINES = 2;
    private static final String LAUNCHER = "bin/tidemark";
    /** Twelve nodes share one machine, of whose memory each would take up to a quarter. TIDEMARK_OPTS overrides it. */
    private static final Map<String, String> SMALL_HEAP = Map.of("JDK_JAVA_OPTIONS", "-Xmx256m");

    private final ClusterLayout layout;
    private final Hosts hosts;
    private final MachineNetwork network;
    private final InstalledEquipment equipment;
    private final @Nullable ObjectDirectory store;
    private final Path launcher;
    private final NodeStarts starts;
    private final ServerCluster cluster;
    private final ClusterEndpoint endpoint;
    private final @Nullable PeerCluster peer;

    private Machines(Path directory, MachinePlan plan, Hosts hosts) throws Exception {
        this.hosts = hosts;
        layout = plan.layout();
        network = new MachineNetwork(hosts);
        equipment = InstalledEquipment.install(plan, hosts);
        store = plan.hasObjectStore() ? ObjectDirectory.create(hosts) : null;
        NodeSoftware software = plan.software();
        launcher = hosts.install(software.hasInsertedBug()
                ? InsertedBug.copyOf(ChosenServers.INSTALLATION, directory.resolve("inserted-bug"))
                : ChosenServers.INSTALLATION).resolve(LAUNCHER);
        Path earlier = software.upgradeFrom();
        starts = new NodeStarts(hosts, equipment,
                earlier == null ? null : hosts.install(earlier).resolve(LAUNCHER));
        if (layout.hasRacks())
            starts.addVariables(SMALL_HEAP);
        IntFunction<Path> data = node -> equipment.disks().map(disks -> disks.directory(node).resolve("data"))
                .orElse(hosts.shared().resolve("data-" + node));
        ClusterSecurity security = plan.isCombined() ? new ClusterSecurity() : null;
        String settings = plan.settings() + (store == null ? "" : store.settings())
                + (security == null ? "" : security.nodeSettings());
        cluster = software.product().cluster(directory, data, launcher, plan, settings, starts);
        for (int node : cluster.nodes())
            hosts.upload(node, properties(node));
        endpoint = new ClusterEndpoint(cluster, hosts, 1, security);
        if (security != null)
            endpoint.writeClientFiles();
        peer = security == null ? null : PeerCluster.create(directory.resolve("peer"), hosts,
                nodes() + CLIENT_MACHINES, launcher, settings, security);
    }

    /**
     * Creates the machines, with the nodes' configuration and output below a directory; no node is started.
     *
     * @throws IOException if the platform is not available, with the reason
     */
    public static Machines create(Path directory, MachinePlan plan) throws Exception {
        Hosts hosts = plan.platform().create(directory, plan.nodes(), plan.nodes() + CLIENT_MACHINES,
                plan.equipment().contains(Equipment.DISKS),
                Objects.requireNonNullElse(plan.volumeType(), VolumeType.EXT4));
        try {
            PhaseReport.STDERR.begin("preparing the machines for the faults");
            return new Machines(directory, plan, hosts);
        } catch (Exception | AssertionError e) {
            hosts.close();
            throw e;
        }
    }

    /** What the plan has asked for and the machines lack, each with the reason. */
    public Map<Equipment, String> missing() {
        return equipment.missing();
    }

    /** Describes the limits of the nodes' hardware, in a run that has a profile. */
    public Optional<String> limits() {
        return hosts.limits();
    }

    /** The number of nodes. */
    public int nodes() {
        return cluster.size();
    }

    public ClusterLayout layout() {
        return layout;
    }

    /** The number of machines for clients. */
    public int clientMachines() {
        return CLIENT_MACHINES;
    }

    /** How clients reach the nodes. */
    public ClusterEndpoint endpoint() {
        return endpoint;
    }

    /** The second cluster, in a combined run. */
    public PeerCluster peer() {
        return Objects.requireNonNull(peer, "The run is not combined");
    }

    /** Gives all nodes further settings and environment variables, from their next start on. */
    public void configure(String settings, Map<String, String> environment) throws IOException {
        starts.addVariables(environment);
        for (int node : cluster.nodes())
            hosts.upload(node, Files.writeString(properties(node), settings, StandardOpenOption.APPEND));
    }

    /** Makes a node run the built distribution from its next start on. */
    public void upgrade(int node) {
        starts.upgrade(node);
    }

    /** Starts a node without waiting until it serves. */
    public void launch(int node) throws Exception {
        cluster.launch(node);
    }

    /** The latest process of a node. */
    public ServerProcess process(int node) {
        return cluster.process(node);
    }

    /**
     * Counts the ISR exits, fencings and elections so far, in copies of the nodes' metadata logs. The copies stay beside
     * the nodes' output until the next count, so that the events can be looked up.
     */
    public Disruptions disruptions() throws IOException {
        List<Path> copies = new ArrayList<>();
        for (int node : cluster.nodes()) {
            Path copy = output(node).resolveSibling("metadata-copy");
            DirectoryTree.delete(copy);
            hosts.download(node, logDirectory(node).resolve(MetadataLogFormat.DIRECTORY),
                    copy.resolve(MetadataLogFormat.DIRECTORY));
            copies.add(copy);
        }
        return cluster.metadataFormat().count(copies);
    }

    /** Whether the nodes have {@link #disks}. */
    public boolean hasDisks() {
        return equipment.disks().isPresent();
    }

    /** The disks of the nodes, in a run that was given {@link Equipment#DISKS}. */
    public NodeDisks disks() {
        return equipment.disks()
                .orElseThrow(() -> new IllegalStateException("The run has no Equipment.DISKS"));
    }

    /** The clocks of the nodes, in a run that was given {@link Equipment#CLOCKS}. */
    public NodeClocks clocks() {
        return equipment.clocks()
                .orElseThrow(() -> new IllegalStateException("The run has no Equipment.CLOCKS"));
    }

    /** The object store, in a run that has one. */
    public ObjectDirectory store() {
        return Objects.requireNonNull(store, "The run has no tiered topic");
    }

    public MachineNetwork network() {
        return network;
    }

    /** Runs a Bash script that must succeed on a machine, with {@code $1} and so on, and returns its output. */
    public String shell(int machine, String script, Object... arguments) throws IOException {
        return hosts.shell(machine, script, arguments);
    }

    /** A directory that all machines see. */
    Path shared() {
        return hosts.shared();
    }

    /** Moves the content of a machine's directory into a directory of this machine. */
    public void collect(int machine, Path directory, Path target) throws IOException {
        hosts.download(machine, directory, target);
        delete(machine, directory);
    }

    /** Deletes a directory of a machine. */
    public void delete(int machine, Path directory) throws IOException {
        hosts.shell(machine, "rm -rf \"$1\"", directory);
    }

    /** Starts {@code tidemark} on a machine; its output is added to a file. */
    public ServerProcess start(int machine, List<String> arguments, Path output) throws IOException {
        return hosts.start(machine, tidemark(arguments), Map.of(), output);
    }

    /** Runs {@code tidemark} on a machine to its end. Returns null if it succeeded, or otherwise why not. */
    public @Nullable String run(int machine, List<String> arguments) throws IOException {
        CommandResult result = hosts.run(machine, tidemark(arguments));
        return result.exitCode() == 0 ? null : result.failure("tidemark " + String.join(" ", arguments));
    }

    /** The same, but returns its output, whatever its exit code. */
    public String outputOf(int machine, List<String> arguments) throws IOException {
        return hosts.run(machine, tidemark(arguments)).output();
    }

    private List<String> tidemark(List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(arguments);
        return command;
    }

    /** The directory of a node's machine with its logs, which has a directory for each partition. */
    public Path logDirectory(int node) {
        return cluster.logDirectory(node);
    }

    /** A node's {@code server.properties}, on its machine and on this one. */
    public Path properties(int node) {
        return cluster.output(node).resolveSibling("server.properties");
    }

    /** The file with a node's output. */
    public Path output(int node) {
        return cluster.output(node);
    }

    /** Ends everything that runs, and removes the machines. */
    @Override
    public void close() throws IOException {
        hosts.close();
    }
}
