package io.tidemark.broker.group.streams;

import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.member.SenderIdentity;
import io.tidemark.broker.group.state.MemberAssignment;
import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.common.config.InternalTopics;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Checks the fields of a heartbeat, without regard to the group. Pure functions. */
final class StreamsFields {
    /** The most subtopologies, and the most topics, of an application; planning it takes their product. */
    static final int MAX_SUBTOPOLOGIES = 1_000;
    static final int MAX_TOPICS = 10_000;

    private StreamsFields() {}

    /** Returns why the request is refused; null if it is valid. */
    static @Nullable GroupRefusal check(StreamsGroupHeartbeatRequestData body) {
        String problem = Stream
                .of(problemOfIds(body), problemOfEpoch(body), problemOfTasks(body))
                .filter(Objects::nonNull).findFirst().orElse(null);
        if (problem != null)
            return GroupRefusal.invalid(problem);
        return body.topology() == null ? null : check(body.topology());
    }

    private static @Nullable String problemOfIds(StreamsGroupHeartbeatRequestData body) {
        if (body.memberId().isEmpty())
            return "MemberId can't be empty.";
        if (body.groupId().isEmpty())
            return "GroupId can't be empty.";
        if (body.instanceId() != null && body.instanceId().isEmpty())
            return "InstanceId can't be empty.";
        if (body.rackId() != null && body.rackId().isEmpty())
            return "RackId can't be empty.";
        return FieldWriter.fits(body.groupId()) && FieldWriter.fits(body.memberId()) ? null
                : "GroupId or MemberId is too long.";
    }

    private static @Nullable String problemOfEpoch(StreamsGroupHeartbeatRequestData body) {
        if (body.memberEpoch() < MemberAssignment.LEFT_FOR_A_WHILE)
            return "MemberEpoch is invalid.";
        if (body.memberEpoch() == MemberAssignment.LEFT_FOR_A_WHILE && body.instanceId() == null)
            return "InstanceId can't be null.";
        if (body.memberEpoch() != SenderIdentity.JOINING)
            return body.topology() == null ? null : "Topology can only be provided when (re-)joining.";
        if (body.rebalanceTimeoutMs() == -1)
            return "RebalanceTimeoutMs must be provided in first request.";
        return body.topology() == null ? "Topology must be non-null when (re-)joining." : null;
    }

    private static @Nullable String problemOfTasks(StreamsGroupHeartbeatRequestData body) {
        long told = Stream.of(body.activeTasks(), body.standbyTasks(), body.warmupTasks())
                .filter(Objects::nonNull).count();
        if (body.memberEpoch() == SenderIdentity.JOINING && Stream
                .of(body.activeTasks(), body.standbyTasks(), body.warmupTasks())
                .anyMatch(each -> each != null && !each.isEmpty()))
            return "Tasks must be empty when (re-)joining.";
        return told == 0 || told == 3 ? null : "If one task-type is non-null, all must be non-null.";
    }

    private static @Nullable GroupRefusal check(Topology topology) {
        if (topology.subtopologies().stream().anyMatch(each -> !each.sourceTopicRegex().isEmpty()))
            return GroupRefusal.invalid("Regular expressions for source topics are not supported yet.");
        StreamsTopology described = topology.subtopologies().size() > MAX_SUBTOPOLOGIES ? null
                : ReceivedTopology.of(topology);
        String defect = described == null
                ? "The topology has more than " + MAX_SUBTOPOLOGIES + " subtopologies, or is malformed."
                : defect(described);
        return defect == null ? null : new GroupRefusal(Errors.STREAMS_INVALID_TOPOLOGY, defect);
    }

    private static @Nullable String defect(StreamsTopology topology) {
        List<String> topics = topology.topics().toList();
        if (topics.size() > MAX_TOPICS)
            return "The topology has more than " + MAX_TOPICS + " topics.";
        return topics.stream().filter(each -> InternalTopics.isInternal(each) || !Topic.isValid(each))
                .findFirst()
                .map(each -> "Topic " + each + " cannot be used by an application.")
                .orElseGet(topology::defect);
    }
}
