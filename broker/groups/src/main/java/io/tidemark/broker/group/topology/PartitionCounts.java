package io.tidemark.broker.group.topology;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides how many partitions each topic of an application has. A topic that a subtopology writes for others gets as
 * many as the largest one that it reads, unless the application fixes the number; topics that are joined get the same
 * number. Used once, by one thread.
 */
final class PartitionCounts {
    private final Map<String, Integer> counts;
    private final Set<String> fixed;
    private final Set<String> sources;

    private PartitionCounts(StreamsTopology topology, Map<String, Integer> sourceCounts) {
        sources = sourceCounts.keySet();
        fixed = topology.subtopologies().stream().flatMap(each -> each.repartitionSources().stream())
                .filter(each -> each.partitions() > 0).map(InternalTopic::name).collect(Collectors.toSet());
        counts = new HashMap<>(ofRepartitionTopics(topology, sourceCounts));
        counts.putAll(sourceCounts);
    }

    /**
     * Returns the counts of all repartition topics before joins are considered. A topic whose number follows from nothing
     * is left out.
     *
     * @param sourceCounts the partitions of the application's input
     */
    static Map<String, Integer> ofRepartitionTopics(StreamsTopology topology,
            Map<String, Integer> sourceCounts) {
        Map<String, Integer> known = new HashMap<>(sourceCounts);
        Map<String, Integer> decided = new HashMap<>();
        for (Subtopology each : topology.subtopologies())
            each.repartitionSources().stream().filter(topic -> topic.partitions() > 0)
                    .forEach(topic -> decided.put(topic.name(), topic.partitions()));
        known.putAll(decided);
        List<Subtopology> writers = new ArrayList<>(topology.subtopologies());
        // What one pass decides may be the input of others; a pass that decides nothing is the last one.
        boolean isDone = false;
        while (!isDone)
            isDone = !writers.removeIf(each -> decideSinks(each, known, decided));
        return decided;
    }

    private static boolean decideSinks(Subtopology writer, Map<String, Integer> known,
            Map<String, Integer> decided) {
        int most = writer.inputs().stream().mapToInt(each -> known.getOrDefault(each, 0)).max().orElse(0);
        if (most == 0)
            return false;
        for (String sink : writer.repartitionSinks()) {
            if (known.putIfAbsent(sink, most) == null)
                decided.put(sink, most);
        }
        return true;
    }

    /** The counts of all topics, or why there are none. */
    record Result(Map<String, Integer> counts, @Nullable String problem) {}

    /** Returns the counts of all topics that the application reads or writes. */
    static Result of(StreamsTopology topology, Map<String, Integer> sourceCounts) {
        PartitionCounts all = new PartitionCounts(topology, sourceCounts);
        for (Subtopology each : topology.subtopologies()) {
            for (Set<String> group : each.copartitionGroups()) {
                String problem = all.align(group);
                if (problem != null)
                    return new Result(Map.of(), problem);
            }
        }
        for (Subtopology each : topology.subtopologies()) {
            int most = each.inputs().stream().mapToInt(topic -> all.counts.getOrDefault(topic, 0)).max()
                    .orElse(0);
            each.changelogs().forEach(topic -> all.counts.put(topic.name(), most));
        }
        return new Result(all.counts, null);
    }

    /** Gives all topics of a join the same number; returns why that is impossible, or null. */
    private @Nullable String align(Set<String> group) {
        List<String> given = group.stream().filter(sources::contains).toList();
        if (given.isEmpty())
            given = group.stream().filter(fixed::contains).toList();
        int count = (given.isEmpty() ? group : given).stream().mapToInt(each -> counts.getOrDefault(each, 0))
                .max().orElse(0);
        for (String each : group) {
            boolean isGiven = sources.contains(each) || fixed.contains(each);
            if (isGiven && counts.getOrDefault(each, 0) != count)
                return "These topics are co-partitioned, and must have the same number of partitions: "
                        + describe(group);
            counts.put(each, count);
        }
        return null;
    }

    private String describe(Set<String> group) {
        Map<String, Integer> described = new TreeMap<>();
        group.forEach(each -> described.put(each, counts.getOrDefault(each, 0)));
        return described.entrySet().stream().map(each -> each.getKey() + " (" + each.getValue() + ")")
                .collect(Collectors.joining(", "));
    }
}
