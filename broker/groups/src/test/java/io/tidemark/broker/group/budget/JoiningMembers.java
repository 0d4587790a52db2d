package io.tidemark.broker.group.budget;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.GroupStateMachine;
import io.tidemark.broker.group.SteppedGroups;
import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.consumer.ConsumerHeartbeat;
import io.tidemark.broker.group.member.TestTopics;
import io.tidemark.broker.group.share.ShareHeartbeat;
import io.tidemark.broker.group.share.ShareStateRequest;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.streams.StreamsHeartbeat;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfigs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.protocol.Errors;

/** A coordinator whose groups are of one kind, and whose members subscribe to one topic. */
final class JoiningMembers {
    static final int TIMEOUT_MS = 45_000;
    private static final String TOPIC = "a";
    private static final int PARTITIONS = 12;
    private static final short CLASSIC_VERSION = 5;

    final SteppedGroups coordinator;
    private final GroupKind kind;
    private final List<ShareStateRequest> stateRequests = new ArrayList<>();
    private final List<JoinGroupResponseData> joined = new ArrayList<>();
    private final List<String> joinedGroups = new ArrayList<>();

    JoiningMembers(GroupKind kind, GroupBudgets budgets, GroupsState loaded) {
        this.kind = kind;
        MetadataCache metadata = new MetadataCache(NodeConfigs.of(), null);
        TestTopics.createPartitions(metadata, TOPIC, 0, PARTITIONS);
        coordinator = SteppedGroups.start(metadata, loaded, 0, stateRequests::add, budgets);
    }

    /** Lets a member join, or join again; returns NONE also while it waits. A classic member is a static one. */
    Errors join(String groupId, String memberId) {
        List<Short> errors = new ArrayList<>(List.of(Errors.NONE.code()));
        coordinator.machine().step(step -> join(groupId, memberId, errors::add, step));
        return Errors.forCode(errors.getLast());
    }

    private void join(String groupId, String memberId, Consumer<Short> done,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        GroupStateMachine groups = coordinator.groups();
        GroupClient client = new GroupClient("client", "/10.0.0.7", (short) 1);
        switch (kind) {
            case CLASSIC -> joinClassic(classicJoin(groupId).setGroupInstanceId(memberId), done, step);
            case CONSUMER -> groups.consumers().heartbeat(new ConsumerHeartbeat(client,
                    new ConsumerGroupHeartbeatRequestData().setGroupId(groupId).setMemberId(memberId)
                            .setRebalanceTimeoutMs(TIMEOUT_MS).setSubscribedTopicNames(List.of(TOPIC))
                            .setTopicPartitions(List.of()),
                    CompletableFuture::completedFuture, response -> done.accept(response.errorCode())), step);
            case SHARE -> groups.shares().heartbeat(new ShareHeartbeat(client,
                    new ShareGroupHeartbeatRequestData().setGroupId(groupId).setMemberId(memberId)
                            .setSubscribedTopicNames(List.of(TOPIC)),
                    response -> done.accept(response.errorCode())), step);
            case STREAMS ->
                groups.streams().heartbeat(new StreamsHeartbeat(client, streamsJoin(groupId, memberId),
                        result -> done.accept(result.response().errorCode())), step);
        }
    }

    static JoinGroupRequestData classicJoin(String groupId) {
        JoinGroupRequestData request = new JoinGroupRequestData().setGroupId(groupId)
                .setProtocolType("consumer")
                .setSessionTimeoutMs(TIMEOUT_MS).setRebalanceTimeoutMs(TIMEOUT_MS);
        request.protocols().add(new JoinGroupRequestProtocol().setName("range").setMetadata(new byte[40]));
        return request;
    }

    void joinClassic(JoinGroupRequestData request, Consumer<Short> done,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        coordinator.groups().join(new GroupClient("client", "/10.0.0.7", CLASSIC_VERSION), request,
                response -> {
                    done.accept(response.errorCode());
                    if (!response.members().isEmpty()) {
                        joined.add(response);
                        joinedGroups.add(request.groupId());
                    }
                }, step);
    }

    private static StreamsGroupHeartbeatRequestData streamsJoin(String groupId, String memberId) {
        return new StreamsGroupHeartbeatRequestData().setGroupId(groupId).setMemberId(memberId)
                .setProcessId(memberId).setRebalanceTimeoutMs(TIMEOUT_MS).setActiveTasks(List.of())
                .setStandbyTasks(List.of()).setWarmupTasks(List.of())
                .setTopology(new Topology().setSubtopologies(
                        List.of(new Subtopology().setSubtopologyId("0").setSourceTopics(List.of(TOPIC)))));
    }

    /** Lets some seconds pass, completes the requests for share states, and sends the assignments of classic groups. */
    void settle() {
        coordinator.machine().passMs(4_000);
        List<ShareStateRequest> requests = List.copyOf(stateRequests);
        stateRequests.clear();
        requests.forEach(each -> coordinator.machine()
                .step(step -> coordinator.groups().shares().onResult(each, Map.of(), step)));
        for (int i = 0; i < joined.size(); i++) {
            JoinGroupResponseData leader = joined.get(i);
            SyncGroupRequestData sync = new SyncGroupRequestData().setGroupId(joinedGroups.get(i))
                    .setMemberId(leader.memberId()).setGenerationId(leader.generationId())
                    .setAssignments(leader.members().stream().map(each -> new SyncGroupRequestAssignment()
                            .setMemberId(each.memberId()).setAssignment(new byte[40])).toList());
            coordinator.machine().step(step -> coordinator.groups().sync(sync, _ -> {}, step));
        }
        joined.clear();
        joinedGroups.clear();
    }
}
