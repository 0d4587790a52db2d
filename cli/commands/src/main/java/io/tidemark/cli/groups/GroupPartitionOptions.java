package io.tidemark.cli.groups;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that select partitions in which a group has offsets, or is to have some. */
final class GroupPartitionOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--topic", paramLabel = "TOPIC[:N,..]", description = "A topic, or some of its partitions, such as orders:0,2; may be repeated.")
    private List<String> topics = List.of();

    @Option(names = "--all-topics", description = "All partitions in which the group has an offset.")
    private boolean isAll;

    /** Whether one of the options was given. */
    boolean isGiven() {
        return isAll || !topics.isEmpty();
    }

    /** Checks the options; they exclude each other. */
    void check() {
        if (isAll && !topics.isEmpty())
            throw new ParameterException(spec.commandLine(),
                    "--topic cannot be used with --all-topics");
        for (String topic : topics) {
            if (!TopicSelection.isValid(topic))
                throw new ParameterException(spec.commandLine(),
                        "'" + topic + "' is not a topic with partitions such as orders:0,2");
        }
    }

    /**
     * Returns the selected partitions, all of which exist.
     *
     * @param committed those in which the group has an offset
     */
    List<TopicPartition> select(ClusterClient clusterClient, Collection<TopicPartition> committed)
            throws CommandException {
        return List.copyOf(isAll ? committed : TopicSelection.partitions(clusterClient, topics));
    }
}
