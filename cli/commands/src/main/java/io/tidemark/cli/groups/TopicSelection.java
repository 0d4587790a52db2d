package io.tidemark.cli.groups;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.TopicPartitions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;

/**
 * A value of {@code --topic}: a topic's name, alone or with partitions as in {@code orders:0,2}.
 *
 * @param partitions the numbers of the partitions; empty for all
 */
public record TopicSelection(String topic, List<Integer> partitions) {
    private static final Pattern FORM = Pattern.compile("([^:]+)(?::(\\d{1,9}(?:,\\d{1,9})*))?");

    public static TopicSelection parse(String text) throws CommandException {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches())
            throw new CommandException(
                    "'" + text
                            + "' is not a topic; --topic takes a name, or a name with partitions such as orders:0,2");
        return new TopicSelection(parts.group(1), parts.group(2) == null ? List.of()
                : List.of(parts.group(2).split(",")).stream().map(Integer::valueOf).toList());
    }

    /** Returns the selected partitions of the topics, which must exist. */
    public static Set<TopicPartition> partitions(ClusterClient clusterClient, List<String> topics)
            throws CommandException {
        Set<TopicPartition> partitions = new LinkedHashSet<>();
        for (String text : topics) {
            TopicSelection selection = parse(text);
            partitions.addAll(TopicPartitions.read(clusterClient, selection.topic(), selection.partitions(),
                    AclOperation.DESCRIBE));
        }
        return partitions;
    }

    static boolean isValid(String text) {
        return FORM.matcher(text).matches();
    }
}
