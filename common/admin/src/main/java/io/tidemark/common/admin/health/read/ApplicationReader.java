package io.tidemark.common.admin.health.read;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.groups.StreamsTopics;
import io.tidemark.common.admin.health.ObservedApplication;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.common.GroupState;

/** Reads the topics and tasks of a streams group. */
public final class ApplicationReader {
    private ApplicationReader() {}

    public static ObservedApplication read(ClusterClient clusterClient, StreamsGroupDescription group)
            throws CommandException {
        StreamsTopics topics = StreamsTopics.read(clusterClient, group, ClusterReader.RESPONSE_TIMEOUT_MS);
        Set<String> sources = new TreeSet<>(topics.missing());
        Set<String> internal = new TreeSet<>(topics.missing());
        Set<String> read = new TreeSet<>();
        group.subtopologies().forEach(each -> read.addAll(each.sourceTopics()));
        sources.retainAll(read);
        internal.removeAll(read);
        return new ObservedApplication(group.groupId(), !group.members().isEmpty(),
                group.groupState() != GroupState.NOT_READY, sources, internal,
                topics.tasksWithoutMember(group),
                group.members().stream().filter(each -> each.topologyEpoch() != group.topologyEpoch())
                        .map(StreamsGroupMemberDescription::memberId).toList());
    }
}
