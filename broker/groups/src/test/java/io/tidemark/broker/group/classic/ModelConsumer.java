package io.tidemark.broker.group.classic;

import io.tidemark.broker.group.state.GroupMembers.Committer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A model of Kafka's consumer, as far as its group is concerned: it joins, syncs, sends heartbeats, and retries. */
final class ModelConsumer {
    static final int PARTITIONS = 7;
    private static final int REQUEST_TIMEOUT_MS = 20_000;
    private static final int BACKOFF_MS = 200;
    private static final int HEARTBEAT_MS = 2_000;

    /** The progress in the rebalance protocol. */
    enum Stage {
        DOWN, OUT, JOINING, SYNCING, IN
    }

    private final GroupWorld world;
    private final String group;
    private final @Nullable String instanceId;
    private final short version;
    private final int rebalanceMs;
    private Stage stage = Stage.DOWN;
    private String memberId = "";
    private int generation = -1;
    private int lastAssignedGeneration = -1;
    /** Identifies responses to earlier attempts, whose connections are closed. */
    private int attempt;
    private long nextMs;
    private long pausedUntilMs;

    ModelConsumer(GroupWorld world, String group, @Nullable String instanceId, int version, int rebalanceMs) {
        this.world = world;
        this.group = group;
        this.instanceId = instanceId;
        this.version = (short) version;
        this.rebalanceMs = rebalanceMs;
    }

    String group() {
        return group;
    }

    String memberId() {
        return memberId;
    }

    int generation() {
        return generation;
    }

    Stage stage() {
        return stage;
    }

    boolean isUp() {
        return stage != Stage.DOWN;
    }

    void start() {
        memberId = "";
        rejoinAfter(0);
    }

    void die() {
        attempt++;
        stage = Stage.DOWN;
    }

    /** Static members do not send LeaveGroup. */
    void close() {
        if (instanceId == null && !memberId.isEmpty()) {
            LeaveGroupRequestData request = new LeaveGroupRequestData().setGroupId(group)
                    .setMemberId(memberId)
                    .setMembers(List.of(new MemberIdentity().setMemberId(memberId)));
            world.<LeaveGroupResponseData>send(
                    (groups, reply, step) -> groups.leave(request, (short) 5, reply, step),
                    error -> new LeaveGroupResponseData().setErrorCode(error.code()), _ -> {});
        }
        die();
    }

    void pause(long untilMs) {
        pausedUntilMs = untilMs;
    }

    private void rejoinAfter(int delayMs) {
        attempt++;
        stage = Stage.OUT;
        nextMs = world.nowMs() + delayMs;
    }

    void act() {
        if (world.nowMs() < Math.max(pausedUntilMs, nextMs))
            return;
        switch (stage) {
            case DOWN -> {
                // A closed consumer does nothing.
            }
            case OUT -> join();
            case JOINING, SYNCING -> rejoinAfter(0);
            case IN -> {
                sendHeartbeat();
                commitOffsets();
            }
        }
    }

    private void await(Stage next) {
        stage = next;
        nextMs = world.nowMs() + REQUEST_TIMEOUT_MS;
    }

    /** Handles a response once the consumer is not paused, and only if the attempt is still the current one. */
    private void onResponse(int toAttempt, Runnable response) {
        if (pausedUntilMs > world.nowMs())
            world.later(pausedUntilMs - world.nowMs(), () -> onResponse(toAttempt, response));
        else if (attempt == toAttempt)
            response.run();
    }

    private void join() {
        JoinGroupRequestData request = new JoinGroupRequestData().setGroupId(group).setMemberId(memberId)
                .setGroupInstanceId(instanceId).setProtocolType("consumer")
                .setSessionTimeoutMs(GroupWorld.SESSION_MS).setRebalanceTimeoutMs(rebalanceMs);
        request.protocols()
                .mustAdd(new JoinGroupRequestProtocol().setName("range").setMetadata(new byte[] {1}));
        int sentAttempt = ++attempt;
        await(Stage.JOINING);
        GroupClient client = new GroupClient("model", "/127.0.0.1", version);
        world.<JoinGroupResponseData>send(
                (groups, reply, step) -> groups.join(client, request, reply, step),
                error -> new JoinGroupResponseData().setErrorCode(error.code()).setMemberId(memberId),
                response -> onResponse(sentAttempt, () -> joined(response)));
    }

    private void joined(JoinGroupResponseData response) {
        switch (Errors.forCode(response.errorCode())) {
            case NONE -> {
                memberId = response.memberId();
                generation = response.generationId();
                sync(response);
            }
            case MEMBER_ID_REQUIRED -> {
                memberId = response.memberId();
                rejoinAfter(0);
            }
            case UNKNOWN_MEMBER_ID -> {
                memberId = "";
                rejoinAfter(BACKOFF_MS);
            }
            case FENCED_INSTANCE_ID -> die();
            default -> rejoinAfter(BACKOFF_MS);
        }
    }

    private void sync(JoinGroupResponseData joined) {
        SyncGroupRequestData request = new SyncGroupRequestData().setGroupId(group).setMemberId(memberId)
                .setGroupInstanceId(instanceId).setGenerationId(generation).setProtocolType("consumer")
                .setProtocolName("range");
        if (joined.leader().equals(memberId) && !joined.skipAssignment())
            request.setAssignments(assign(joined.members()));
        int sentAttempt = ++attempt;
        await(Stage.SYNCING);
        world.<SyncGroupResponseData>send(
                (groups, reply, step) -> groups.sync(request, reply, step),
                error -> new SyncGroupResponseData().setErrorCode(error.code()),
                response -> onResponse(sentAttempt, () -> synced(response)));
    }

    private static List<SyncGroupRequestAssignment> assign(List<JoinGroupResponseMember> members) {
        List<SyncGroupRequestAssignment> assignments = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            byte[] assignment = new byte[(PARTITIONS - i + members.size() - 1) / members.size()];
            for (int j = 0; j < assignment.length; j++)
                assignment[j] = (byte) (i + j * members.size());
            assignments.add(new SyncGroupRequestAssignment().setMemberId(members.get(i).memberId())
                    .setAssignment(assignment));
        }
        return assignments;
    }

    private void synced(SyncGroupResponseData response) {
        if (response.errorCode() != Errors.NONE.code()) {
            onError(Errors.forCode(response.errorCode()));
            return;
        }
        if (generation < lastAssignedGeneration)
            throw new AssertionError(
                    memberId + " had a share of generation " + lastAssignedGeneration + ", now of "
                            + generation);
        lastAssignedGeneration = generation;
        stage = Stage.IN;
        nextMs = world.nowMs() + HEARTBEAT_MS;
        world.owns(group, generation, instanceId == null ? memberId : instanceId, response.assignment());
    }

    private void sendHeartbeat() {
        nextMs = world.nowMs() + HEARTBEAT_MS;
        HeartbeatRequestData request = new HeartbeatRequestData().setGroupId(group).setMemberId(memberId)
                .setGroupInstanceId(instanceId).setGenerationId(generation);
        int sentAttempt = attempt;
        world.<HeartbeatResponseData>send(
                (groups, reply, step) -> reply.accept(groups.heartbeat(request, step)),
                error -> new HeartbeatResponseData().setErrorCode(error.code()),
                response -> onResponse(sentAttempt, () -> onError(Errors.forCode(response.errorCode()))));
    }

    /** Commits offsets as a member of the generation; the request may arrive much later. */
    private void commitOffsets() {
        Committer committer = new Committer(memberId, instanceId, generation);
        world.<Errors>send((groups, reply, step) -> {
            Errors error = groups.mayCommit(group, committer, step);
            if (error == Errors.NONE)
                world.committed(group, committer.generation());
            reply.accept(error);
        }, error -> error, _ -> {});
    }

    private void onError(Errors error) {
        boolean isElsewhere = Set.of(Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE)
                .contains(error);
        if (error == Errors.NONE || (stage == Stage.IN && isElsewhere))
            return;
        if (error == Errors.FENCED_INSTANCE_ID) {
            die();
            return;
        }
        if (error == Errors.UNKNOWN_MEMBER_ID)
            memberId = "";
        rejoinAfter(isElsewhere ? BACKOFF_MS : 0);
    }
}
