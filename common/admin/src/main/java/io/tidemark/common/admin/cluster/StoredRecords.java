package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;

/** The number of offsets in the partitions of some topics that are available; compacted logs have fewer records. */
public record StoredRecords(Map<TopicPartition, Long> counts) {
    public static StoredRecords read(ClusterClient cluster, Collection<TopicDescription> topics)
            throws CommandException {
        LogOffsets offsets = new LogOffsets(cluster);
        Map<TopicPartition, Long> starts = offsets.available(partitions(topics), OffsetSpec.earliest())
                .offsets();
        Map<TopicPartition, Long> counts = new HashMap<>();
        offsets.available(starts.keySet(), OffsetSpec.latest()).offsets()
                .forEach((id, end) -> counts.put(id, end - Objects.requireNonNull(starts.get(id))));
        return new StoredRecords(counts);
    }

    /** Returns what some of the topics hold, such as "3 records and those of 1 unavailable partition". */
    public String in(Collection<TopicDescription> topics) {
        List<TopicPartition> partitions = partitions(topics);
        long records = partitions.stream().mapToLong(each -> counts.getOrDefault(each, 0L)).sum();
        long unavailable = partitions.stream().filter(each -> !counts.containsKey(each)).count();
        return ConsoleText.count(records, "record") + (unavailable == 0 ? ""
                : " and those of " + ConsoleText.count(unavailable, "unavailable partition"));
    }

    private static List<TopicPartition> partitions(Collection<TopicDescription> topics) {
        return topics.stream().flatMap(each -> TopicPartitions.of(each).stream()).toList();
    }
}
