package io.tidemark.broker.group.streams;

import io.tidemark.broker.coordinator.config.GroupConfigs;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.state.MemberAssignment.Phase;
import io.tidemark.broker.group.state.MemberTasks;
import io.tidemark.broker.group.state.StoredStreamsGroup;
import io.tidemark.broker.group.state.StreamsMember;
import io.tidemark.broker.group.streams.LiveApplication.Planned;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Status;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TaskIds;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse;

/** Says in the response to a heartbeat what the member has, and why it perhaps has nothing. */
final class StreamsResponses {
    private static final short FIRST_WITH_TAGS = 1;

    private final StreamsConfigs configs;
    private final StreamsSessions sessions;

    StreamsResponses(StreamsConfigs configs, StreamsSessions sessions) {
        this.configs = configs;
        this.sessions = sessions;
    }

    /** Returns the result of a heartbeat for the group as it is after it. */
    StreamsHeartbeat.Result of(StoredStreamsGroup group, StreamsHeartbeat heartbeat, Planned planned,
            long nowMs) {
        String groupId = heartbeat.body().groupId();
        String memberId = heartbeat.body().memberId();
        MemberTasks tasks = group.tasks(memberId);
        LiveApplication live = sessions.group(groupId);
        StreamsGroupHeartbeatResponseData response = new StreamsGroupHeartbeatResponseData()
                .setMemberId(memberId).setMemberEpoch(tasks.epoch())
                .setHeartbeatIntervalMs(intervalMs(groupId, group, tasks, planned, live, nowMs))
                .setTaskOffsetIntervalMs(tasks.assigned().roles().containsValue(TaskRole.WARMUP)
                        ? WarmupProgress.REPORT_INTERVAL_MS : configs.taskOffsetIntervalMs(groupId))
                .setStatus(statuses(group, heartbeat, planned, live));
        if (heartbeat.client().version() >= FIRST_WITH_TAGS)
            response.setAcceptableRecoveryLag(configs.acceptableRecoveryLag(groupId));
        if (heartbeat.isComplete() || !live.reports().hasReported(memberId, tasks.assigned()))
            response.setActiveTasks(ids(tasks.assigned(), TaskRole.ACTIVE))
                    .setStandbyTasks(ids(tasks.assigned(), TaskRole.STANDBY))
                    .setWarmupTasks(ids(tasks.assigned(), TaskRole.WARMUP));
        LiveApplication.Endpoints endpoints = live.endpoints(group, planned.plan());
        response.setEndpointInformationEpoch(endpoints.epoch());
        if (endpoints.epoch() != heartbeat.body().endpointInformationEpoch())
            response.setPartitionsByUserEndpoint(endpoints.all());
        return new StreamsHeartbeat.Result(response, planned.plan().missing());
    }

    private static List<TaskIds> ids(Tasks tasks, TaskRole role) {
        List<TaskIds> ids = new ArrayList<>();
        tasks.bySubtopology(role).forEach((subtopologyId, partitions) -> ids
                .add(new TaskIds().setSubtopologyId(subtopologyId).setPartitions(partitions)));
        return ids;
    }

    private int intervalMs(String groupId, StoredStreamsGroup group, MemberTasks tasks, Planned planned,
            LiveApplication live, long nowMs) {
        long delayMs = live.awaitsMembersForMs(nowMs);
        if (delayMs > 0)
            return (int) Math.min(configs.common().heartbeatIntervalMs(groupId),
                    delayMs + GroupConfigs.WAITING_INTERVAL_MS);
        boolean isWaiting = tasks.phase() == Phase.WAITING || group.targetEpoch() < group.epoch()
                || !planned.plan().missing().isEmpty();
        return configs.common().heartbeatIntervalMs(groupId, isWaiting, sessions.count(groupId));
    }

    private List<Status> statuses(StoredStreamsGroup group, StreamsHeartbeat heartbeat, Planned planned,
            LiveApplication live) {
        List<Status> all = new ArrayList<>();
        StreamsMember member = Objects.requireNonNull(group.members().get(heartbeat.body().memberId()));
        int epoch = planned.plan().topology().epoch();
        if (member.topologyEpoch() < epoch)
            all.add(status(StreamsGroupHeartbeatResponse.Status.STALE_TOPOLOGY,
                    "The member runs epoch " + member.topologyEpoch() + " of the topology, the group epoch "
                            + epoch + "."));
        if (group.targetEpoch() < group.epoch())
            all.add(status(StreamsGroupHeartbeatResponse.Status.ASSIGNMENT_DELAYED,
                    "The assignment is delayed while the group waits for further changes."));
        if (planned.plan().problem() != null)
            all.add(status(planned.plan().problem().status(), planned.plan().problem().detail()));
        if (live.shutdownRequester() != null)
            all.add(status(StreamsGroupHeartbeatResponse.Status.SHUTDOWN_APPLICATION,
                    "Member " + live.shutdownRequester() + " has requested a shutdown of the application."));
        List<String> missing = configs.rackTags(heartbeat.body().groupId()).stream()
                .filter(each -> !member.clientTags().containsKey(each)).toList();
        if (heartbeat.client().version() >= FIRST_WITH_TAGS && !missing.isEmpty())
            all.add(status(StreamsGroupHeartbeatResponse.Status.MISSING_CLIENT_TAGS,
                    "Standby tasks are distributed by client tags that the member does not have: "
                            + String.join(", ", missing) + "."));
        return all;
    }

    private static Status status(StreamsGroupHeartbeatResponse.Status status, String detail) {
        return new Status().setStatusCode(status.code()).setStatusDetail(GroupRefusal.abbreviate(detail));
    }
}
