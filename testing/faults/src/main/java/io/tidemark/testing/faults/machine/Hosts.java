package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.NodeLauncher;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The machines of one {@link Platform}, numbered from 1. Their files may be out of this process's reach, so everything
 * is done to them by commands. Thread-safe.
 */
interface Hosts extends NodeLauncher, MachineShell, AutoCloseable {
    /** The port of each node's HTTP listener, on its own machine. */
    int HTTP_PORT = 8081;

    /** A directory that all machines see. */
    Path shared();

    /** Makes a distribution of this machine available to all machines, and returns where they find it. */
    Path install(Path distribution) throws IOException;

    /** Makes a file of this machine available to a machine, under the same path. */
    void upload(int machine, Path file) throws IOException;

    /** Copies the content of a machine's directory into a directory of this machine. */
    void download(int machine, Path directory, Path target) throws IOException;

    /** Where this process reaches a node that the other machines reach at {@code inside}. */
    InetSocketAddress fromOutside(int node, InetSocketAddress inside);

    /** Where this process reaches {@link #HTTP_PORT} of a node. */
    InetSocketAddress httpFromOutside(int node);

    /**
     * Sets up a file system for each node.
     *
     * @throws IOException if that is not supported, with the reason
     */
    NodeDisks createDisks() throws IOException;

    /** Returns the command that runs a node within the limits of its machine. */
    default List<String> limited(int node, List<String> command) {
        return command;
    }

    /** Describes those limits, if there are any. */
    default Optional<String> limits() {
        return Optional.empty();
    }

    /** Kills all processes, and removes the machines. */
    @Override
    void close() throws IOException;
}
