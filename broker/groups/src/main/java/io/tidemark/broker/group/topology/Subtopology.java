package io.tidemark.broker.group.topology;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A part of an application whose processors exchange records in memory. The lists are sorted.
 *
 * @param sourceTopics the application's input
 * @param repartitionSources internal topics that it reads; another subtopology writes them
 * @param repartitionSinks the names of internal topics that it writes, for others to read
 * @param changelogs the topics with the changes of its stores
 * @param copartitionGroups the names of topics that must have equally many partitions, since records are joined by key
 */
public record Subtopology(String id, List<String> sourceTopics, List<InternalTopic> repartitionSources,
        List<String> repartitionSinks, List<InternalTopic> changelogs, List<Set<String>> copartitionGroups) {
    public Subtopology {
        sourceTopics = sourceTopics.stream().sorted().distinct().toList();
        repartitionSources = sorted(repartitionSources);
        repartitionSinks = repartitionSinks.stream().sorted().distinct().toList();
        changelogs = sorted(changelogs);
        copartitionGroups = copartitionGroups.stream().map(each -> (Set<String>) new TreeSet<>(each))
                .toList();
    }

    private static List<InternalTopic> sorted(List<InternalTopic> topics) {
        return topics.stream().sorted(Comparator.comparing(InternalTopic::name)).toList();
    }

    /** The names of all topics that it reads. */
    public List<String> inputs() {
        return Stream.concat(sourceTopics.stream(), repartitionSources.stream().map(InternalTopic::name))
                .toList();
    }

    /** The internal topics that must exist before it can work. */
    List<InternalTopic> internalTopics() {
        return Stream.concat(repartitionSources.stream(), changelogs.stream()).toList();
    }

    /** Whether it has stores. */
    public boolean isStateful() {
        return !changelogs.isEmpty();
    }
}
