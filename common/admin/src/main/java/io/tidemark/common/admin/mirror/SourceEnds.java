package io.tidemark.common.admin.mirror;

import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.mirror.SourceReport;
import io.tidemark.common.mirror.SourceTopic;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Where the source's partitions ended at one moment.
 *
 * @param starts their log start offsets, which retention moves without any write
 */
public record SourceEnds(Map<TopicPartition, SourceEnd> partitions, Map<TopicPartition, Long> starts) {
    public record SourceEnd(UuidValue topicId, long highWatermark, boolean hasOpenTransaction) {}

    public static SourceEnds of(SourceReport report) {
        Map<TopicPartition, SourceEnd> ends = new TreeMap<>(TopicPartitions.BY_NAME);
        Map<TopicPartition, Long> starts = new HashMap<>();
        for (SourceTopic topic : report.getTopicsList()) {
            for (int number = 0; number < topic.getHighWatermarksCount(); number++) {
                TopicPartition id = new TopicPartition(topic.getName(), number);
                long end = topic.getHighWatermarks(number);
                ends.put(id, new SourceEnd(topic.getId(), end, topic.getLastStableOffsets(number) < end));
                starts.put(id, topic.getLogStartOffsets(number));
            }
        }
        return new SourceEnds(ends, starts);
    }

    public SourceEnds of(Set<String> topics) {
        Map<TopicPartition, SourceEnd> selected = new LinkedHashMap<>(partitions);
        selected.keySet().removeIf(each -> !topics.contains(each.topic()));
        return new SourceEnds(selected, starts);
    }

    /** Returns the partitions that are different, new or gone. */
    public List<TopicPartition> changedSince(SourceEnds earlier) {
        return Stream.concat(partitions.keySet().stream(), earlier.partitions.keySet().stream()).distinct()
                .filter(each -> !Objects.equals(partitions.get(each), earlier.partitions.get(each))).toList();
    }

    public Optional<Long> highWatermark(TopicPartition partition) {
        return Optional.ofNullable(partitions.get(partition)).map(SourceEnd::highWatermark);
    }
}
