package io.tidemark.deploy.quickstart;

import io.tidemark.cli.users.ClientConfig;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.PropertiesFile;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.deploy.security.ClusterFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster of local processes in a directory of its own. It is removed or released once, by the first caller. */
final class LocalCluster {
    private final Path directory;
    private final List<LocalNode> nodes;
    private final ClientConfig clientConfig;
    private final AtomicBoolean isOver = new AtomicBoolean();
    private final CountDownLatch removed = new CountDownLatch(1);

    private LocalCluster(Path directory, List<LocalNode> nodes, ClientConfig clientConfig) {
        this.directory = directory;
        this.nodes = List.copyOf(nodes);
        this.clientConfig = clientConfig;
    }

    /** Creates the nodes' files; does not start them. */
    static LocalCluster create(Path directory, Path launcher, int size, Randomness randomness)
            throws CommandException, IOException {
        List<Integer> ports = LoopbackPorts.take(4 * size, randomness);
        List<Integer> clientPorts = ports.subList(0, size);
        List<Integer> controllerPorts = ports.subList(size, 2 * size);
        String voters = IntStream.range(0, size)
                .mapToObj(i -> (i + 1) + "@127.0.0.1:" + controllerPorts.get(i))
                .collect(Collectors.joining(","));
        List<LocalNode> nodes = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            int id = i + 1;
            LocalNode node = new LocalNode(id, clientPorts.get(i), directory.resolve("node-" + id), launcher);
            node.configure(controllerPorts.get(i), voters);
            node.serveMetrics(ports.get(2 * size + i));
            node.serveRegistry(false, ports.get(3 * size + i));
            nodes.add(node);
        }
        return new LocalCluster(directory, nodes, ClientConfig.plaintext(bootstrapServers(nodes)));
    }

    /** As {@link #create}, with TLS on all paths, users and ACLs. */
    static LocalCluster createSecure(Path directory, Path launcher, int size, Randomness randomness,
            Clock clock)
            throws CommandException, IOException {
        List<Integer> ports = LoopbackPorts.take((ClusterFiles.PORTS_OF_NODE + 1) * size, randomness);
        List<Integer> clientPorts = IntStream.range(0, size)
                .mapToObj(i -> ports.get(ClusterFiles.PORTS_OF_NODE * i))
                .toList();
        ClusterFiles.writeLocal(directory, clientPorts, clock, randomness);
        List<LocalNode> nodes = new ArrayList<>();
        for (int id = 1; id <= size; id++) {
            LocalNode node = new LocalNode(id, clientPorts.get(id - 1), directory.resolve("node-" + id),
                    launcher);
            node.complete();
            node.readMetricsAddress();
            node.serveRegistry(true, ports.get(ClusterFiles.PORTS_OF_NODE * size + id - 1));
            nodes.add(node);
        }
        return new LocalCluster(directory, nodes,
                ClientConfig.of(PropertiesFile.read(directory.resolve(ClusterFiles.ADMIN_FILE))));
    }

    /** Moves the first node's schema registry to a port, if that is free. Called before the start. */
    void preferRegistryPort(int port) throws IOException {
        if (LoopbackPorts.tryClaim(port))
            nodes.getFirst().serveRegistry(isSecure(), port);
    }

    Path directory() {
        return directory;
    }

    /** The nodes, sorted by their ids. */
    List<LocalNode> nodes() {
        return nodes;
    }

    LocalNode node(int id) {
        return nodes.get(id - 1);
    }

    /** Whether it has TLS, users and ACLs. */
    boolean isSecure() {
        return clientConfig.hasSasl();
    }

    /** The settings of a client that may do everything. */
    ClientConfig clientConfig() {
        return clientConfig;
    }

    /** The bootstrap addresses for clients. */
    String bootstrapServers() {
        return bootstrapServers(nodes);
    }

    private static String bootstrapServers(List<LocalNode> nodes) {
        return nodes.stream().map(LocalNode::address).collect(Collectors.joining(","));
    }

    /** Starts all nodes at the same time, and returns when each one serves. */
    void start(TimeLimit timeLimit) throws CommandException, IOException, InterruptedException {
        for (LocalNode node : nodes)
            node.start();
        for (LocalNode node : nodes)
            node.awaitServing(timeLimit);
    }

    /** Releases the nodes: they keep running when this process ends. */
    void release() {
        if (isOver.compareAndSet(false, true))
            removed.countDown();
    }

    /** Stops all nodes cleanly and deletes their files. */
    void remove() throws IOException, InterruptedException {
        end(LocalNode::stop);
    }

    /**
     * Kills all nodes and deletes their files, for when there is no time to stop them. Thread-safe; if another thread
     * removes the cluster already, returns when that is done.
     */
    void removeNow() throws IOException, InterruptedException {
        end(LocalNode::killForGood);
    }

    /** Whether the cluster was removed or released, or is being removed. */
    boolean isOver() {
        return isOver.get();
    }

    private void end(Consumer<LocalNode> end) throws IOException, InterruptedException {
        if (!isOver.compareAndSet(false, true)) {
            removed.await();
            return;
        }
        try {
            nodes.forEach(end);
            for (LocalNode node : nodes)
                node.awaitEnd();
            deleteFiles();
        } finally {
            removed.countDown();
        }
    }

    private void deleteFiles() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList())
                Files.deleteIfExists(file);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
