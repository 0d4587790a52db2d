package io.tidemark.cli.groups;

import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.PartitionJson;
import io.tidemark.common.admin.text.Table;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The committed offsets of a group before and after a command, by partition. A partition that is not in {@code after}
 * has no offset any more.
 */
record OffsetChanges(String group, List<TopicPartition> partitions,
        Map<TopicPartition, OffsetAndMetadata> before,
        Map<TopicPartition, OffsetAndMetadata> after) {
    OffsetChanges {
        partitions = partitions.stream()
                .sorted(TopicPartitions.BY_NAME)
                .toList();
    }

    /** The topic, if all partitions are of one. */
    @Nullable
    String onlyTopic() {
        List<String> topics = partitions.stream().map(TopicPartition::topic).distinct().limit(2).toList();
        return topics.size() == 1 ? topics.getFirst() : null;
    }

    /** Prints a table, with a column for the topic if there are several. */
    void print(PrintWriter out) {
        boolean isOneTopic = onlyTopic() != null;
        Table table = new Table("TOPIC", "PARTITION", "BEFORE", "AFTER");
        for (TopicPartition each : partitions)
            table.row(isOneTopic ? null : each.topic(), each.partition(), text(before.get(each)),
                    text(after.get(each)));
        table.print(out, "  ");
    }

    private static Object text(@Nullable OffsetAndMetadata offset) {
        return offset == null ? "none" : offset.offset();
    }

    /** Prints a line for each partition; {@code dryRun} says whether anything has changed. */
    void printJson(PrintWriter out, boolean dryRun) {
        record Line(String group, @Inline PartitionJson partition, @Nullable Long before,
                @Nullable Long after, boolean dryRun) {}
        JsonLines lines = new JsonLines(out);
        for (TopicPartition each : partitions)
            lines.write(new Line(group, PartitionJson.of(each), DescribedGroup.offset(before.get(each)),
                    DescribedGroup.offset(after.get(each)), dryRun));
    }
}
