package io.tidemark.cli.groups;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Shows numbers of partitions and tasks in little space, such as "0-3,7". */
final class NumberRanges {
    private NumberRanges() {}

    /** Formats numbers in ascending order. */
    static String text(Collection<Integer> numbers) {
        StringBuilder text = new StringBuilder();
        List<Integer> sorted = numbers.stream().sorted().distinct().toList();
        for (int first = 0; first < sorted.size();) {
            int last = first;
            while (last + 1 < sorted.size() && sorted.get(last + 1) == sorted.get(last) + 1)
                last++;
            text.append(text.isEmpty() ? "" : ",").append(sorted.get(first));
            if (last > first)
                text.append(last == first + 1 ? ',' : '-').append(sorted.get(last));
            first = last + 1;
        }
        return text.toString();
    }

    /** Formats numbers by what they belong to, such as "orders:0-3,7 bills:1". */
    static String byName(Map<String, ? extends Collection<Integer>> numbers) {
        return numbers.entrySet().stream().map(each -> each.getKey() + ":" + text(each.getValue()))
                .collect(Collectors.joining(" "));
    }

    static String ofPartitions(Collection<TopicPartition> partitions) {
        return byName(partitions.stream().collect(Collectors.groupingBy(TopicPartition::topic, TreeMap::new,
                Collectors.mapping(TopicPartition::partition, Collectors.toList()))));
    }
}
