package io.tidemark.broker.group.streams;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.assignor.StateOffsets;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.MemberAssignment.Phase;
import io.tidemark.broker.group.state.StoredStreamsGroup;
import io.tidemark.broker.group.state.StreamsMember;
import io.tidemark.broker.group.topology.InternalTopic;
import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import io.tidemark.broker.group.topology.TopologyPlan;
import io.tidemark.broker.replica.MetadataCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TaskOffset;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Topology;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Handles StreamsGroupDescribe, and lists streams groups. */
record StreamsDescriptions(MetadataCache metadata, StreamsConfigs configs, StreamsSessions sessions) {
    DescribedGroup describe(String groupId, CoordinatorStep<GroupsState, GroupRecord> step) {
        DescribedGroup described = new DescribedGroup().setGroupId(groupId);
        StoredStreamsGroup group = step.committed().streamsGroup(groupId);
        if (group == null)
            return described.setErrorCode(Errors.GROUP_ID_NOT_FOUND.code())
                    .setErrorMessage("Group " + groupId + (step.committed().kind(groupId) == null
                            ? " not found."
                            : " is not a streams group."));
        described.setGroupState(state(group)).setGroupEpoch(group.epoch())
                .setAssignmentEpoch(group.targetEpoch()).setTopology(topology(group))
                .setAssignorName(configs.assignor(groupId));
        group.members().forEach(
                (memberId, member) -> described.members().add(describe(groupId, group, memberId, member)));
        return described;
    }

    /** Describes the application with the partitions that its topics have, as far as all are there. */
    private @Nullable Topology topology(StoredStreamsGroup group) {
        StreamsTopology topology = group.topology();
        if (topology == null)
            return null;
        TopologyPlan plan = TopologyPlan.of(topology, metadata.get().topics());
        Map<String, Integer> partitions = plan.isReady() ? plan.partitions() : Map.of();
        return new Topology().setEpoch(topology.epoch()).setSubtopologies(topology.subtopologies().stream()
                .map(each -> new Subtopology().setSubtopologyId(each.id())
                        .setSourceTopics(each.sourceTopics())
                        .setRepartitionSinkTopics(each.repartitionSinks())
                        .setStateChangelogTopics(topics(each.changelogs(), partitions))
                        .setRepartitionSourceTopics(topics(each.repartitionSources(), partitions)))
                .toList());
    }

    private static List<TopicInfo> topics(List<InternalTopic> topics, Map<String, Integer> partitions) {
        return topics.stream().map(each -> new TopicInfo().setName(each.name())
                .setPartitions(partitions.getOrDefault(each.name(), each.partitions()))
                .setReplicationFactor(each.replicationFactor()).setTopicConfigs(entries(each.configs())))
                .toList();
    }

    private static List<KeyValue> entries(Map<String, String> entries) {
        List<KeyValue> all = new ArrayList<>();
        entries.forEach((key, value) -> all.add(new KeyValue().setKey(key).setValue(value)));
        return all;
    }

    private Member describe(String groupId, StoredStreamsGroup group, String memberId, StreamsMember member) {
        StreamsMember.Endpoint endpoint = member.endpoint();
        StateOffsets offsets = sessions.count(groupId) == 0 ? StateOffsets.NONE
                : sessions.group(groupId).offsets(memberId);
        return new Member().setMemberId(memberId).setMemberEpoch(group.memberEpoch(memberId))
                .setInstanceId(member.instanceId()).setRackId(member.rackId()).setClientId(member.clientId())
                .setClientHost(member.clientHost()).setTopologyEpoch(member.topologyEpoch())
                .setProcessId(member.processId())
                .setUserEndpoint(endpoint == null ? null
                        : new Endpoint().setHost(endpoint.host()).setPort(endpoint.port()))
                .setClientTags(entries(member.clientTags())).setTaskOffsets(offsets(offsets.told()))
                .setTaskEndOffsets(offsets(offsets.ends()))
                .setAssignment(assignment(group.tasks(memberId).assigned()))
                .setTargetAssignment(assignment(group.target(memberId)));
    }

    private static List<TaskOffset> offsets(Map<TaskId, Long> offsets) {
        List<TaskOffset> all = new ArrayList<>();
        new TreeMap<>(offsets).forEach(
                (task, offset) -> all.add(new TaskOffset().setSubtopologyId(task.subtopologyId())
                        .setPartition(task.partition()).setOffset(offset)));
        return all;
    }

    private static Assignment assignment(Tasks tasks) {
        return new Assignment().setActiveTasks(ids(tasks, TaskRole.ACTIVE))
                .setStandbyTasks(ids(tasks, TaskRole.STANDBY)).setWarmupTasks(ids(tasks, TaskRole.WARMUP));
    }

    private static List<TaskIds> ids(Tasks tasks, TaskRole role) {
        List<TaskIds> ids = new ArrayList<>();
        tasks.bySubtopology(role).forEach((subtopologyId, partitions) -> ids
                .add(new TaskIds().setSubtopologyId(subtopologyId).setPartitions(partitions)));
        return ids;
    }

    /** The name that Kafka's tools show. */
    static String state(StoredStreamsGroup group) {
        if (group.members().isEmpty())
            return "Empty";
        if (!group.isReady())
            return "NotReady";
        if (group.epoch() > group.targetEpoch())
            return "Assigning";
        boolean isStable = group.members().keySet().stream().map(group::tasks).allMatch(
                each -> each.phase() == Phase.STABLE && each.epoch() == group.targetEpoch());
        return isStable ? "Stable" : "Reconciling";
    }
}
