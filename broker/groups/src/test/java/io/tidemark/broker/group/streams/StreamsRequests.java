package io.tidemark.broker.group.streams;

import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;

/**
 * Heartbeats of an application that counts words: subtopology 0 reads {@code a} and writes {@code r}; subtopology 1 reads
 * {@code r} and has a store with the changelog {@code c}.
 */
final class StreamsRequests {
    static final String GROUP = "counts";
    static final int REBALANCE_MS = 20_000;

    private StreamsRequests() {}

    /** @param repartitions the partitions of {@code r}; 0 for as many as {@code a} has */
    static Topology topology(int repartitions) {
        return new Topology().setSubtopologies(List.of(
                new Subtopology().setSubtopologyId("0").setSourceTopics(List.of("a"))
                        .setRepartitionSinkTopics(List.of("r")),
                new Subtopology().setSubtopologyId("1")
                        .setRepartitionSourceTopics(
                                List.of(new TopicInfo().setName("r").setPartitions(repartitions)))
                        .setStateChangelogTopics(List.of(new TopicInfo().setName("c")))));
    }

    static StreamsGroupHeartbeatRequestData joining(String memberId, String processId) {
        return owning(new StreamsGroupHeartbeatRequestData(), Tasks.NONE).setGroupId(GROUP)
                .setMemberId(memberId).setProcessId(processId).setRebalanceTimeoutMs(REBALANCE_MS)
                .setTopology(topology(0));
    }

    /** A heartbeat that leaves out all that has not changed. */
    static StreamsGroupHeartbeatRequestData staying(String memberId, int epoch) {
        return new StreamsGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId(memberId)
                .setMemberEpoch(epoch).setRebalanceTimeoutMs(-1).setTopology(null).setActiveTasks(null)
                .setStandbyTasks(null).setWarmupTasks(null).setProcessId(null).setClientTags(null)
                .setTaskOffsets(null).setTaskEndOffsets(null);
    }

    static StreamsGroupHeartbeatRequestData owning(StreamsGroupHeartbeatRequestData request, Tasks owned) {
        return request.setActiveTasks(ids(owned, TaskRole.ACTIVE))
                .setStandbyTasks(ids(owned, TaskRole.STANDBY)).setWarmupTasks(ids(owned, TaskRole.WARMUP));
    }

    private static List<TaskIds> ids(Tasks tasks, TaskRole role) {
        List<TaskIds> ids = new ArrayList<>();
        tasks.bySubtopology(role).forEach((subtopologyId, partitions) -> ids
                .add(new TaskIds().setSubtopologyId(subtopologyId).setPartitions(partitions)));
        return ids;
    }

    /** Returns the tasks in a response, which must have some. */
    static Tasks given(StreamsGroupHeartbeatResponseData response) {
        TreeMap<TaskId, TaskRole> roles = new TreeMap<>();
        Map.of(TaskRole.ACTIVE, response.activeTasks(), TaskRole.STANDBY, response.standbyTasks(),
                TaskRole.WARMUP, response.warmupTasks())
                .forEach((role, ids) -> ids.forEach(each -> each.partitions()
                        .forEach(number -> roles.put(new TaskId(each.subtopologyId(), number), role))));
        return new Tasks(roles);
    }
}
