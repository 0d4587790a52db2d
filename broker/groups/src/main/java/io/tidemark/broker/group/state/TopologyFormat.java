package io.tidemark.broker.group.state;

import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.group.topology.InternalTopic;
import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.broker.group.topology.Subtopology;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Writes and reads the application in records of streams groups; see {@link StreamsGroupFormat}:
 *
 * <pre>
 *   epoch (int32)   subtopologies, each: id   source topics   regular expressions, which are never used
 *                                        changelog topics   repartition topics that it writes, and that it reads
 *                                        copartition groups: places in these lists (int16)
 *   an internal topic: name   partitions (int32)   replication factor (int16)   configs
 * </pre>
 */
final class TopologyFormat {
    private TopologyFormat() {}

    static FieldWriter write(FieldWriter fields, StreamsTopology topology) {
        return fields.int32(topology.epoch())
                .compactArray(topology.subtopologies(), each -> write(fields, each))
                .varint(0);
    }

    private static void write(FieldWriter fields, Subtopology subtopology) {
        fields.compactString(subtopology.id()).compactStrings(subtopology.sourceTopics())
                .varint(1);
        write(fields, subtopology.changelogs());
        fields.compactStrings(subtopology.repartitionSinks());
        write(fields, subtopology.repartitionSources());
        List<String> repartitionSources = subtopology.repartitionSources().stream().map(InternalTopic::name)
                .toList();
        fields.varint(subtopology.copartitionGroups().size() + 1);
        for (Set<String> group : subtopology.copartitionGroups()) {
            writePlaces(fields, subtopology.sourceTopics(), group);
            fields.varint(1);
            writePlaces(fields, repartitionSources, group);
            fields.varint(0);
        }
        fields.varint(0);
    }

    private static void write(FieldWriter fields, List<InternalTopic> topics) {
        fields.varint(topics.size() + 1);
        for (InternalTopic each : topics) {
            fields.compactString(each.name()).int32(each.partitions()).int16(each.replicationFactor());
            StreamsGroupFormat.write(fields, each.configs()).varint(0);
        }
    }

    private static void writePlaces(FieldWriter fields, List<String> topics, Set<String> group) {
        List<Integer> places = new ArrayList<>();
        for (int i = 0; i < topics.size(); i++) {
            if (group.contains(topics.get(i)))
                places.add(i);
        }
        fields.compactArray(places, fields::int16);
    }

    // ---- reading

    static StreamsTopology read(FieldReader fields) {
        return new StreamsTopology(fields.int32(), fields.structures(() -> readSubtopology(fields)));
    }

    private static Subtopology readSubtopology(FieldReader fields) {
        String id = fields.compactString();
        List<String> sources = fields.compactArray(fields::compactString);
        fields.compactArray(fields::compactString);
        List<InternalTopic> changelogs = fields.structures(() -> readTopic(fields));
        List<String> sinks = fields.compactArray(fields::compactString);
        List<InternalTopic> repartitionSources = fields.structures(() -> readTopic(fields));
        List<Set<String>> groups = fields.structures(() -> {
            Set<String> group = new TreeSet<>();
            fields.compactArray(fields::int16).forEach(each -> group.add(sources.get(each)));
            fields.compactArray(fields::int16);
            fields.compactArray(fields::int16)
                    .forEach(each -> group.add(repartitionSources.get(each).name()));
            return group;
        });
        return new Subtopology(id, sources, repartitionSources, sinks, changelogs, groups);
    }

    private static InternalTopic readTopic(FieldReader fields) {
        return new InternalTopic(fields.compactString(), fields.int32(), fields.int16(),
                StreamsGroupFormat.readEntries(fields));
    }
}
