package io.tidemark.broker.group.streams;

import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.member.MemberRequest;
import io.tidemark.broker.group.member.SenderIdentity;
import io.tidemark.broker.group.topology.InternalTopic;
import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskOffset;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A StreamsGroupHeartbeat.
 *
 * @param callback called once with the result
 */
public record StreamsHeartbeat(GroupClient client, StreamsGroupHeartbeatRequestData body,
        Consumer<Result> callback) implements MemberRequest<StreamsHeartbeat.Result> {
    private static final short FIRST_WITH_OFFSETS = 1;

    /**
     * The response, and what must be done for the group before it can work.
     *
     * @param missing internal topics to create with the rights of this client
     */
    public record Result(StreamsGroupHeartbeatResponseData response, List<InternalTopic> missing) {
        /** Returns the result of a request that is refused. */
        public static Result refused(Errors error, @Nullable String why) {
            return new Result(new StreamsGroupHeartbeatResponseData().setErrorCode(error.code())
                    .setErrorMessage(why), List.of());
        }
    }

    boolean isJoining() {
        return body.memberEpoch() == SenderIdentity.JOINING;
    }

    /** Whether the client reports the offsets of its state. Kafka Streams before 4.4 has the fields, but never sets them. */
    boolean reportsOffsets() {
        return client.version() >= FIRST_WITH_OFFSETS;
    }

    /** Whether the client has said what it has, as it does after a request without a response. */
    boolean isComplete() {
        return isJoining() || body.activeTasks() != null;
    }

    /** The tasks that the member still has; null if these are the same as in its last request. */
    @Nullable
    Tasks owned() {
        if (body.activeTasks() == null)
            return null;
        Map<TaskId, TaskRole> owned = new TreeMap<>();
        add(owned, body.warmupTasks(), TaskRole.WARMUP);
        add(owned, body.standbyTasks(), TaskRole.STANDBY);
        // What is active counts, whatever else the member says of the task.
        add(owned, body.activeTasks(), TaskRole.ACTIVE);
        return new Tasks(new TreeMap<>(owned));
    }

    private static void add(Map<TaskId, TaskRole> owned, List<TaskIds> tasks, TaskRole role) {
        for (TaskIds each : tasks)
            each.partitions().forEach(number -> owned.put(new TaskId(each.subtopologyId(), number), role));
    }

    /** Returns offsets by their tasks; null if these are the same as in the last request. */
    static @Nullable Map<TaskId, Long> offsets(@Nullable List<TaskOffset> told) {
        if (told == null)
            return null;
        Map<TaskId, Long> offsets = new HashMap<>();
        told.forEach(each -> offsets.put(new TaskId(each.subtopologyId(), each.partition()), each.offset()));
        return offsets;
    }

    @Override
    public void refuse(GroupRefusal refusal) {
        callback.accept(Result.refused(refusal.error(), refusal.why()));
    }
}
