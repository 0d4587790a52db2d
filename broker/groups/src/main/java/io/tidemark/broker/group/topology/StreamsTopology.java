package io.tidemark.broker.group.topology;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An application as its members describe it.
 *
 * @param epoch rises with each change of the application
 * @param subtopologies sorted by their ids
 */
public record StreamsTopology(int epoch, List<Subtopology> subtopologies) {
    public StreamsTopology {
        subtopologies = subtopologies.stream().sorted(Comparator.comparing(Subtopology::id)).toList();
    }

    /** Returns the subtopology that reads a topic; null if none does. */
    public @Nullable Subtopology reader(String topic) {
        return subtopologies.stream().filter(each -> each.inputs().contains(topic)).findFirst().orElse(null);
    }

    /** Returns the names of all topics that the application needs, apart from those that it only writes. */
    public Stream<String> topics() {
        return subtopologies.stream().flatMap(each -> Stream.concat(each.sourceTopics().stream(),
                each.internalTopics().stream().map(InternalTopic::name))).distinct();
    }

    /** Returns why no cluster could run this, in a sentence; null if it is sound. */
    public @Nullable String defect() {
        Set<String> ids = new HashSet<>();
        for (Subtopology each : subtopologies) {
            if (!ids.add(each.id()))
                return "Duplicate subtopology " + each.id() + ".";
            if (each.inputs().isEmpty())
                return "Subtopology " + each.id() + " reads no topics.";
            for (InternalTopic changelog : each.changelogs()) {
                if (changelog.partitions() != 0)
                    return "Changelog topic " + changelog.name()
                            + " must have an undefined partition count, but it is set to "
                            + changelog.partitions() + ".";
            }
        }
        return defectOfRepartitionTopics();
    }

    private @Nullable String defectOfRepartitionTopics() {
        Map<String, Integer> sources = new HashMap<>();
        for (Subtopology each : subtopologies)
            each.sourceTopics().forEach(topic -> sources.put(topic, 1));
        Map<String, Integer> counts = PartitionCounts.ofRepartitionTopics(this, sources);
        return subtopologies.stream().flatMap(each -> each.repartitionSources().stream())
                .map(InternalTopic::name).filter(each -> !counts.containsKey(each)).findFirst()
                .map(each -> "The number of partitions of repartition topic " + each
                        + " cannot be determined: no subtopology with known source topics writes to it.")
                .orElse(null);
    }
}
