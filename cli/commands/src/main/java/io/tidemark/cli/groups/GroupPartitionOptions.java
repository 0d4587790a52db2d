package io.tidemark.cli.groups;

import io.tidemark.cli.CommandException;
import io.tidemark.cli.cluster.ClusterClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that select partitions in which a group has offsets, or is to have some. */
final class GroupPartitionOptions {
    /** A topic, or some of its partitions, such as {@code orders:0,2}; a topic's name has no colon. */
    private static final Pattern TOPIC = Pattern.compile("([^:]+)(?::(\\d{1,9}(?:,\\d{1,9})*))?");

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
            if (!TOPIC.matcher(topic).matches())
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
        if (isAll)
            return List.copyOf(committed);
        List<TopicPartition> selected = new ArrayList<>();
        for (String each : topics)
            selected.addAll(partitions(clusterClient, each));
        return selected.stream().distinct().toList();
    }

    private static List<TopicPartition> partitions(ClusterClient clusterClient, String text)
            throws CommandException {
        Matcher parts = TOPIC.matcher(text);
        if (!parts.matches())
            throw new IllegalArgumentException(text);
        String topic = parts.group(1);
        List<Integer> existing = clusterClient.topic(topic).partitions().stream()
                .map(TopicPartitionInfo::partition)
                .toList();
        List<Integer> selected = parts.group(2) == null ? existing
                : List.of(parts.group(2).split(",")).stream().map(Integer::valueOf).toList();
        for (int partition : selected) {
            if (!existing.contains(partition))
                throw new CommandException(
                        "'" + topic + "' has no partition " + partition + "; its last one is "
                                + (existing.size() - 1));
        }
        return selected.stream().map(partition -> new TopicPartition(topic, partition)).toList();
    }
}
