package io.tidemark.broker.group.streams;

import io.tidemark.broker.group.topology.InternalTopic;
import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.broker.group.topology.Subtopology;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.jspecify.annotations.Nullable;

/** Translates the description of an application in a heartbeat. */
final class ReceivedTopology {
    private ReceivedTopology() {}

    /** Returns the application; null if the description refers to topics that it does not have. */
    static @Nullable StreamsTopology of(Topology topology) {
        List<Subtopology> subtopologies = new ArrayList<>();
        for (var each : topology.subtopologies()) {
            List<InternalTopic> repartitionSources = topics(each.repartitionSourceTopics());
            List<Set<String>> groups = new ArrayList<>();
            for (CopartitionGroup group : each.copartitionGroups()) {
                Set<String> names = names(group, each.sourceTopics(), repartitionSources);
                if (names == null)
                    return null;
                groups.add(names);
            }
            subtopologies.add(new Subtopology(each.subtopologyId(), each.sourceTopics(), repartitionSources,
                    each.repartitionSinkTopics(), topics(each.stateChangelogTopics()), groups));
        }
        return new StreamsTopology(topology.epoch(), subtopologies);
    }

    private static List<InternalTopic> topics(List<TopicInfo> topics) {
        List<InternalTopic> internal = new ArrayList<>();
        for (TopicInfo each : topics) {
            SortedMap<String, String> configs = new TreeMap<>();
            each.topicConfigs().forEach(config -> configs.put(config.key(), config.value()));
            internal.add(
                    new InternalTopic(each.name(), each.partitions(), each.replicationFactor(), configs));
        }
        return internal;
    }

    /** Returns the names of topics that must have equally many partitions; the request has their places. */
    private static @Nullable Set<String> names(CopartitionGroup group, List<String> sources,
            List<InternalTopic> repartitionSources) {
        Set<String> names = new TreeSet<>();
        for (short place : group.sourceTopics()) {
            if (place < 0 || place >= sources.size())
                return null;
            names.add(sources.get(place));
        }
        for (short place : group.repartitionSourceTopics()) {
            if (place < 0 || place >= repartitionSources.size())
                return null;
            names.add(repartitionSources.get(place).name());
        }
        return names;
    }
}
