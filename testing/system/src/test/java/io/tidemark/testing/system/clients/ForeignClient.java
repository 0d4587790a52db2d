package io.tidemark.testing.system.clients;

import io.tidemark.testing.cluster.Command;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A third-party client, with the operations that the tests need. Each call runs a process of its own. */
interface ForeignClient {
    /**
     * A client's version and features.
     *
     * @param codecs the names of the compression codecs, including {@code none}
     */
    record About(String version, Set<String> codecs) {}

    /** The number of partitions of each topic that a client creates. */
    int PARTITIONS = 3;

    /** The replication factor of these topics. */
    int REPLICAS = 3;

    /** The {@code retention.ms} of each topic whose client can set configs. */
    long RETENTION_MS = 123_456_789;

    About about() throws Exception;

    /** Returns this client as one that connects to a secured listener. */
    ForeignClient with(SecureConnection connection);

    /**
     * Creates topics, and writes the same records to each, with acks=all.
     *
     * @param records a file with one {@link WrittenRecord} per line
     * @param codecs the codec of each topic
     */
    void write(String bootstrapServers, Path records, Map<String, String> codecs) throws Exception;

    /** Reads all records of the topics, each partition from its beginning to its end. */
    List<ReadRecord> read(String bootstrapServers, Collection<String> topics) throws Exception;

    /** Returns the client's view of the cluster and of a topic. */
    Description describe(String bootstrapServers, String topic) throws Exception;

    /**
     * Returns a command that joins a group and reads until it is killed. It prints each record's line before it commits
     * the record's offset, and commits soon afterwards.
     *
     * @param strategy the protocol name of the group's assignment strategy
     */
    Command member(String bootstrapServers, String group, String topic, String strategy);
}
