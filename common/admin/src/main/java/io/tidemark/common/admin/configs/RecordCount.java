package io.tidemark.common.admin.configs;

import io.tidemark.common.admin.text.ConsoleText;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * How many records a {@link Reduction} reaches. It counts offsets, of which a compacted or transactional log has more.
 *
 * @param byTopic only the topics with any
 * @param unknown the topics with a partition that could not be counted
 */
record RecordCount(SortedMap<String, Long> byTopic, Set<String> unknown) {
    /** Adds up the counts of partitions. Those that are missing are unknown. */
    static RecordCount of(Collection<TopicPartition> partitions,
            Function<TopicPartition, @Nullable Long> count) {
        RecordCount sum = new RecordCount(new TreeMap<>(), new TreeSet<>());
        for (TopicPartition each : partitions) {
            Long records = count.apply(each);
            if (records == null)
                sum.unknown.add(each.topic());
            else if (records > 0)
                sum.byTopic.merge(each.topic(), records, Long::sum);
        }
        return sum;
    }

    boolean isNone() {
        return byTopic.isEmpty() && unknown.isEmpty();
    }

    /** Returns the topics, beginning with those that lose most. */
    List<String> topics() {
        return Stream.concat(byTopic.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder())).map(Map.Entry::getKey),
                unknown.stream()).distinct().toList();
    }

    /** Returns words such as "about 3,000 records". */
    String text() {
        String known = "about "
                + ConsoleText.count(byTopic.values().stream().mapToLong(Long::longValue).sum(), "record");
        if (unknown.isEmpty())
            return known;
        return byTopic.isEmpty() ? "an unknown number of records" : known + " and an unknown number more";
    }
}
