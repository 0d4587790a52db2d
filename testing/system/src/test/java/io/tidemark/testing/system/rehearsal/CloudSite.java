package io.tidemark.testing.system.rehearsal;

import io.tidemark.testing.cluster.DirectoryTree;
import io.tidemark.testing.cluster.ServerProcess;
import io.tidemark.testing.cluster.SystemCommand;
import io.tidemark.testing.cluster.cloud.CloudMachines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The nodes of one cluster on their machines, with the files of {@code tidemark security init}. */
final class CloudSite {
    private static final String EVICT = """
            sync -f "$1"
            for file in "$1/$2"-*/*.log; do dd if="$file" iflag=nocache count=0; done
            """;

    private final Path directory;
    private final CloudMachines machines;
    private final RehearsalJournal journal;
    private final Map<Integer, ServerProcess> processes = new TreeMap<>();

    /** A node's id is the number of its machine. */
    CloudSite(Path directory, CloudMachines machines, RehearsalJournal journal) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.machines = machines;
        this.journal = journal;
    }

    Path directory() {
        return directory;
    }

    Path securityFile(String name) {
        return directory.resolve("security").resolve(name);
    }

    Path configFile(int node) {
        return securityFile("node-" + node).resolve("server.properties");
    }

    Path logDirectory(int node) {
        return machines.images().directory(volume(node)).resolve("data");
    }

    CloudMachines machines() {
        return machines;
    }

    /** The nodes that were started and not retired. */
    List<Integer> nodes() {
        return List.copyOf(processes.keySet());
    }

    List<Integer> nodesThatAreDown() {
        return nodes().stream().filter(node -> !process(node).isAlive()).toList();
    }

    String bootstrapServers() {
        return addresses(9092);
    }

    String addresses(int port) {
        return nodes().stream().map(node -> machines.address(node) + ":" + port)
                .collect(Collectors.joining(","));
    }

    /** Puts lines into a node's file, in the place of those with the same keys. An empty value removes its key. */
    void configure(int node, String settings) throws IOException {
        edit(configFile(node), settings);
    }

    private static void edit(Path file, String settings) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(file));
        for (String setting : settings.lines().toList()) {
            lines.removeIf(line -> line.startsWith(setting.substring(0, setting.indexOf('=') + 1)));
            if (!setting.endsWith("="))
                lines.add(setting);
        }
        Files.write(file, lines);
    }

    /** Starts nodes together, and waits until their health checks pass. */
    void start(List<Integer> nodes, InstalledRelease release) throws Exception {
        journal.note("Starting " + nodes + " with " + release.name());
        for (int node : nodes)
            processes.put(node, machines.start(node,
                    List.of(release.launcher().toString(), "node", configFile(node).toString()),
                    release.nodeEnvironment(), directory.resolve("node-" + node + ".log")));
        List<String> check = List.of(release.launcher() + "-health", "ready", "127.0.0.1:9095");
        for (int node : nodes)
            process(node).await("node " + node + " is ready",
                    () -> SystemCommand.failureOf(machines.inside(node, check)) == null);
    }

    void stop(int node) throws Exception {
        journal.note("Stopping node " + node);
        int exitCode = process(node).terminate();
        if (exitCode != 0)
            journal.fail("Node " + node + " exited with " + exitCode);
    }

    /** Stops a node for good, and gives the administrator the addresses of the others. */
    void retire(int node) throws Exception {
        stop(node);
        processes.remove(node);
        edit(securityFile("admin.properties"), "bootstrap.servers=" + bootstrapServers());
    }

    /** Kills nodes at the same moment, and empties their volumes: both the metadata and the records are gone. */
    void destroyDisks(List<Integer> nodes) throws Exception {
        journal.note("Destroying the disks of " + nodes);
        nodes.forEach(node -> process(node).close());
        for (int node : nodes) {
            process(node).awaitEnd();
            DirectoryTree.delete(logDirectory(node));
        }
    }

    void freezeVolume(int node) throws IOException {
        journal.note("Freezing the volume of node " + node);
        machines.images().freeze(List.of(volume(node)));
    }

    void thawVolume(int node) {
        journal.note("Thawing the volume of node " + node);
        machines.images().thaw(volume(node));
    }

    void evictFromPageCache(String topic) throws IOException {
        for (int node : nodes())
            SystemCommand
                    .require(List.of("bash", "-euc", EVICT, "bash", logDirectory(node).toString(), topic));
    }

    private int volume(int node) {
        return machines.index(node, 0);
    }

    private ServerProcess process(int node) {
        return Objects.requireNonNull(processes.get(node));
    }
}
