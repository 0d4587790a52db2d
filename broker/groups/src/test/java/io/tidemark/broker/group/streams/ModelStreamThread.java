package io.tidemark.broker.group.streams;

import io.tidemark.broker.group.HeartbeatingMember;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskOffset;

/** A member of a streams group as a thread of Kafka Streams is one. */
final class ModelStreamThread extends HeartbeatingMember<Tasks> {
    /** The records in each changelog; too many for a member without any of them. */
    private static final long CHANGES = 1_000_000;

    private final StreamsWorld world;
    private final String processId;
    private long warmAtMs;

    ModelStreamThread(StreamsWorld world, String name, String processId, boolean isStatic) {
        super(world, name, isStatic, Tasks.NONE);
        this.world = world;
        this.processId = processId;
    }

    String processId() {
        return processId;
    }

    @Override
    protected void onTaken() {
        warmAtMs = world.nowMs() + world.random().nextInt(10_000);
    }

    @Override
    protected void send(boolean isComplete, Consumer<Response<Tasks>> onResponse) {
        StreamsGroupHeartbeatRequestData request = epoch() == 0
                ? StreamsRequests.joining(memberId(), processId).setTopology(world.topology())
                : StreamsRequests.staying(memberId(), epoch());
        if (isComplete && epoch() > 0)
            StreamsRequests.owning(request, owned()).setRebalanceTimeoutMs(StreamsRequests.REBALANCE_MS)
                    .setProcessId(processId);
        if (owned().roles().containsValue(TaskRole.WARMUP) && world.nowMs() >= warmAtMs)
            tellState(request);
        world.send(request.setInstanceId(instanceId()),
                response -> onResponse.accept(new Response<>(response.errorCode(), response.memberEpoch(),
                        response.heartbeatIntervalMs(),
                        response.activeTasks() == null ? null : StreamsRequests.given(response))));
    }

    /** Says that it has the whole state of the tasks that it warms up. */
    private void tellState(StreamsGroupHeartbeatRequestData request) {
        List<TaskOffset> offsets = new ArrayList<>();
        owned().bySubtopology(TaskRole.WARMUP).forEach((subtopologyId, partitions) -> partitions
                .forEach(each -> offsets.add(new TaskOffset().setSubtopologyId(subtopologyId)
                        .setPartition(each).setOffset(CHANGES))));
        request.setTaskOffsets(offsets)
                .setTaskEndOffsets(world.hasEmptyStore()
                        ? offsets.stream().map(each -> each.duplicate().setOffset(Long.MAX_VALUE)).toList()
                        : offsets);
    }

    @Override
    protected void sendLeaving(int leavingEpoch) {
        world.send(StreamsRequests.staying(memberId(), leavingEpoch).setInstanceId(instanceId()), _ -> {});
    }
}
