package io.tidemark.broker.group.topology;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A topic that belongs to an application, and is created for it.
 *
 * @param partitions 0 if they follow from the topics that the subtopology reads
 * @param replicationFactor 0 for the cluster's default
 */
public record InternalTopic(String name, int partitions, short replicationFactor,
        SortedMap<String, String> configs) {
    public InternalTopic {
        configs = Collections.unmodifiableSortedMap(new TreeMap<>(configs));
    }

    InternalTopic withPartitions(int count) {
        return new InternalTopic(name, count, replicationFactor, configs);
    }
}
