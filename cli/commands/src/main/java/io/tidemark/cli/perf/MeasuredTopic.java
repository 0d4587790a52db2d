package io.tidemark.cli.perf;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.DeletedTopicsClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.system.SystemRandomness;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The topic of a measurement: an existing one, or one that is created for it and deleted at its end. */
final class MeasuredTopic implements AutoCloseable {
    /** The options that choose the topic. */
    static final class Options {
        @Parameters(arity = "0..1", paramLabel = "TOPIC", description = "An existing topic (default: a temporary one).")
        private @Nullable String name;

        @Option(names = "--partitions", paramLabel = "N", defaultValue = "6", description = "The number of partitions of the temporary topic (default: 6).")
        private int partitions;

        @Option(names = "--replicas", paramLabel = "N", description = "The replication factor of the temporary topic (default: the cluster's).")
        private @Nullable Short replicas;

        boolean isNew() {
            return name == null;
        }

        /** Opens the topic; it must be closed after its clients. */
        MeasuredTopic open(ClusterClient clusterClient, PrintWriter err) throws CommandException {
            return name == null ? create(clusterClient, partitions, replicas, err)
                    : new MeasuredTopic(clusterClient, name, clusterClient.topic(name).partitions().size(),
                            false, err);
        }
    }

    /** Limits the disk space that a long measurement takes, as far as the nodes delete old segments in time. */
    private static final Map<String, String> CONFIG = Map.of(TopicConfig.RETENTION_BYTES_CONFIG,
            String.valueOf(1L << 30),
            TopicConfig.SEGMENT_BYTES_CONFIG, String.valueOf(128 << 20));

    private final ClusterClient clusterClient;
    private final String name;
    private final int partitions;
    private final boolean isTemporary;
    private final PrintWriter err;

    private MeasuredTopic(ClusterClient clusterClient, String name, int partitions, boolean isTemporary,
            PrintWriter err) {
        this.clusterClient = clusterClient;
        this.name = name;
        this.partitions = partitions;
        this.isTemporary = isTemporary;
        this.err = err;
    }

    private static MeasuredTopic create(ClusterClient clusterClient, int partitions, @Nullable Short replicas,
            PrintWriter err)
            throws CommandException {
        String name = "tidemark-perf-" + Long.toHexString(SystemRandomness.INSTANCE.nextLong());
        NewTopic topic = new NewTopic(name, Optional.of(partitions), Optional.ofNullable(replicas))
                .configs(CONFIG);
        clusterClient.await(clusterClient.admin().createTopics(List.of(topic)).all());
        return new MeasuredTopic(clusterClient, name, partitions, true, err);
    }

    String name() {
        return name;
    }

    int partitionCount() {
        return partitions;
    }

    List<TopicPartition> partitions() {
        return IntStream.range(0, partitions).mapToObj(each -> new TopicPartition(name, each)).toList();
    }

    /** Tells the operator where records are about to go. */
    void announceWrites() {
        err.println(isTemporary ? "Writing to the new topic '" + name + "', which is deleted at the end"
                : "Writing to the existing topic '" + ConsoleText.sanitize(name)
                        + "': its readers get these records, too");
    }

    /** Deletes the topic if it was created for the measurement. */
    @Override
    public void close() {
        if (!isTemporary)
            return;
        try {
            clusterClient.await(clusterClient.admin().deleteTopics(List.of(name)).all());
            DeletedTopicsClient.purgeIfKept(clusterClient, name);
        } catch (CommandException e) {
            err.println("The topic '%s' is still there (%s); 'tidemark topics delete %s --yes' deletes it"
                    .formatted(name, e.getMessage(), name));
        }
    }
}
