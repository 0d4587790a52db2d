package io.tidemark.cli.kafka.reassign;

import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.JsonLines.Key;
import io.tidemark.common.admin.text.PartitionJson;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The texts of Kafka's tool that scripts parse. */
final class ReassignmentText {
    private ReassignmentText() {}

    /** Sorts by topic and partition. */
    static <V> SortedMap<TopicPartition, V> sorted(Map<TopicPartition, V> partitions) {
        SortedMap<TopicPartition, V> sorted = new TreeMap<>(TopicPartitions.BY_NAME);
        sorted.putAll(partitions);
        return sorted;
    }

    /** Prints replicas as a file for {@code --reassignment-json-file}, on one line. */
    static void printJson(PrintWriter out, Map<TopicPartition, List<Integer>> replicas) {
        record Partition(@Inline PartitionJson partition, List<Integer> replicas,
                @Key("log_dirs") List<String> logDirs) {}
        record Plan(int version, List<Partition> partitions) {}
        List<Partition> partitions = new ArrayList<>();
        sorted(replicas)
                .forEach((partition, brokers) -> partitions.add(new Partition(PartitionJson.of(partition),
                        brokers, Collections.nCopies(brokers.size(), "any"))));
        new JsonLines(out).write(new Plan(1, partitions));
    }

    /**
     * Says for {@code --verify} how far a partition is.
     *
     * @param current its replicas; null if it does not exist
     */
    static String status(TopicPartition partition, boolean isMoving, @Nullable List<Integer> current,
            List<Integer> target) {
        if (isMoving)
            return "Reassignment of partition " + partition + " is still in progress.";
        if (target.equals(current))
            return "Reassignment of partition " + partition + " is completed.";
        return "There is no active reassignment of partition %s, but replica set is %s rather than %s."
                .formatted(partition, current == null ? "" : list(current), list(target));
    }

    /** Describes a reassignment for {@code --list}. */
    static String ongoing(TopicPartition partition, PartitionReassignment reassignment) {
        return "%s: replicas: %s.%s%s".formatted(partition, list(reassignment.replicas()),
                optional(" adding: ", reassignment.addingReplicas()),
                optional(" removing: ", reassignment.removingReplicas()));
    }

    private static String optional(String label, List<Integer> brokers) {
        return brokers.isEmpty() ? "" : label + list(brokers) + ".";
    }

    /** Joins partitions or brokers with commas. */
    static String list(Collection<?> items) {
        return items.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
