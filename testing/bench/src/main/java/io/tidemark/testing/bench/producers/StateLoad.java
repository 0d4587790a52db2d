package io.tidemark.testing.bench.producers;

import io.tidemark.testing.cluster.RawKafkaClient;
import java.io.IOException;
import java.util.List;

/** Makes a node keep many entries of one kind of state. Used once, by one thread. */
public interface StateLoad {
    /**
     * The result of a load.
     *
     * @param refused the entries that the node had no memory for
     */
    record Added(long accepted, long refused) {}

    /**
     * Something that is timed on a node that has the entries.
     *
     * @param name of its figures
     */
    record Operation(String name, Action action) {}

    /** The work of an operation; it fails if the node does not do what is expected. */
    interface Action {
        void run() throws Exception;
    }

    /** Returns the lines of the node's configuration that the load needs. */
    default String settings() throws IOException {
        return "";
    }

    /** Returns what is timed once the entries are added. */
    default List<Operation> operationsWhenFull() {
        return List.of();
    }

    /** Returns what is timed once the restarted node is verified. */
    default List<Operation> operationsAfterRestart(RawKafkaClient node) {
        return List.of();
    }

    /** Creates what the load needs before it is measured. */
    default void prepare(String bootstrapServers) throws Exception {}

    /** Adds the entries; fails at any error but that of a full budget. */
    Added add(RawKafkaClient node) throws Exception;

    /** Asks for all entries in one request, as an operator's tool does; returns how many the response has. */
    long list(RawKafkaClient node) throws Exception;

    /** Waits until a restarted node serves a sample of the accepted entries, and fails if it has forgotten one. */
    void verify(RawKafkaClient node) throws Exception;
}
