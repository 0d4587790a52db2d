package io.tidemark.testing.cluster;

import io.tidemark.testing.cluster.liveness.Disruptions;
import io.tidemark.testing.cluster.liveness.MetadataLogFormat;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;

/** A cluster of numbered nodes. A node that is not running can be started any number of times. */
public interface ServerCluster extends AutoCloseable {
    /** The number of nodes; their numbers start at 1. */
    int size();

    /** Starts a node and waits until it serves. */
    void start(int node) throws Exception;

    /** Starts a node without waiting until it serves. */
    void launch(int node) throws Exception;

    /** The running process of a node. */
    ServerProcess process(int node);

    /** The directory with a node's logs, which has a directory for each partition. */
    Path logDirectory(int node);

    /** The file with all that a node has printed. */
    Path output(int node);

    /** The address of a node for clients. */
    InetSocketAddress clientAddress(int node);

    /** The bootstrap servers: the client addresses of all brokers. */
    String bootstrapServers();

    /** Starts all nodes in parallel, and waits until each serves. */
    void startAll() throws Exception;

    /** The format of the controllers' logs. */
    MetadataLogFormat metadataFormat();

    /** Counts the ISR exits, fencings and elections since the first start. The logs must be on this machine. */
    default Disruptions disruptions() throws IOException {
        return metadataFormat().count(nodes().stream().map(this::logDirectory).toList());
    }

    /** Kills all running nodes. The caller deletes the directories. */
    @Override
    void close();

    /** The numbers of the nodes that serve clients. */
    default List<Integer> brokers() {
        return nodes();
    }

    /** The numbers of the nodes. */
    default List<Integer> nodes() {
        return java.util.stream.IntStream.rangeClosed(1, size()).boxed().toList();
    }
}
