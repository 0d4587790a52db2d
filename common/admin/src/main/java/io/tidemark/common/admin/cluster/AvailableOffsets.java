package io.tidemark.common.admin.cluster;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The result of a lookup that goes on without the partitions that are unavailable.
 *
 * @param missing for each partition without an offset the reason, such as "no leader"
 */
public record AvailableOffsets(Map<TopicPartition, Long> offsets, Map<TopicPartition, String> missing) {
    /** The most partitions that a sentence names. */
    private static final int MAX_NAMED = 5;

    /** Names the partitions without an offset, and their reasons; null if there are none. */
    public @Nullable String problem() {
        return missing.isEmpty() ? null : describe(missing);
    }

    static String describe(Map<TopicPartition, String> missing) {
        TreeMap<TopicPartition, String> sorted = new TreeMap<>(
                TopicPartitions.BY_NAME);
        sorted.putAll(missing);
        String named = sorted.entrySet().stream().limit(MAX_NAMED)
                .map(each -> each.getKey() + " (" + each.getValue() + ")").collect(Collectors.joining(", "));
        return "The offsets of %s%s are unavailable; 'tidemark explain partition %s' says why".formatted(
                named,
                sorted.size() > MAX_NAMED ? " and " + (sorted.size() - MAX_NAMED) + " more partitions" : "",
                sorted.firstKey());
    }
}
