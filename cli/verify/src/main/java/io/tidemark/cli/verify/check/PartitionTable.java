package io.tidemark.cli.verify.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Numbers the partitions of a history from 0 on. */
final class PartitionTable {
    /** A partition. */
    private record Name(String topic, int partition) {}

    private final Map<Name, Integer> numbers = new HashMap<>();
    private final List<Name> names = new ArrayList<>();

    int number(String topic, int partition) {
        return numbers.computeIfAbsent(new Name(topic, partition), added -> {
            names.add(added);
            return names.size() - 1;
        });
    }

    int size() {
        return names.size();
    }

    String topic(int number) {
        return names.get(number).topic;
    }

    /** Returns a partition's name, such as {@code orders-0}. */
    String name(int number) {
        Name name = names.get(number);
        return name.topic + "-" + name.partition;
    }
}
