package io.tidemark.common.admin.records;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;

/**
 * What a deletion removes from one partition. Compacted or transactional logs have fewer records than offsets.
 *
 * @param first the first offset of the log
 * @param before the first offset that stays
 */
public record Deletion(int partition, long first, long before) {
    /** Returns the deletions of a topic by partition. */
    public static List<Deletion> of(Map<TopicPartition, Long> first, Map<TopicPartition, Long> before) {
        TreeMap<Integer, Deletion> sorted = new TreeMap<>();
        before.forEach((partition, offset) -> sorted.put(partition.partition(), new Deletion(
                partition.partition(), Objects.requireNonNull(first.get(partition)), offset)));
        return List.copyOf(sorted.values());
    }

    /** The request; partitions that lose nothing are left out. */
    static Map<TopicPartition, RecordsToDelete> request(String topic, List<Deletion> deletions) {
        return deletions.stream().filter(each -> each.records() > 0)
                .collect(Collectors.toMap(each -> new TopicPartition(topic, each.partition()),
                        each -> RecordsToDelete.beforeOffset(each.before())));
    }

    /** The number of offsets that are removed. */
    public long records() {
        return Math.max(0, before - first);
    }
}
