package io.tidemark.broker.group.classic;

import com.google.protobuf.ByteString;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.SteppedMachine;
import io.tidemark.broker.group.GroupStateMachine;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.state.GroupLogFormat;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupSettings;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.sim.SeededRandomness;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.jspecify.annotations.Nullable;

/** The classic groups of one coordinator, with short methods to send requests. */
final class ClassicGroupsFixture {
    static final String GROUP = "readers";
    static final int SESSION_MS = 10_000;
    static final int REBALANCE_MS = 60_000;
    static final short NEWEST_JOIN = 9;
    static final GroupSettings SETTINGS = settings(0, 100);

    final ClassicGroups groups;
    final SteppedMachine<GroupsState, GroupRecord> machine;

    ClassicGroupsFixture(GroupSettings settings) {
        this(settings, GroupsState.EMPTY, 0);
    }

    /** Starts from the state of an earlier coordinator. */
    ClassicGroupsFixture(GroupSettings settings, GroupsState loaded, long nowMs) {
        GroupStateMachine created = new GroupStateMachine(settings, new MetadataCache(NodeConfigs.of(), null),
                new SeededRandomness(nowMs + 1), _ -> {}, GroupBudgets.of(MemoryBudgets.unlimited()));
        this.groups = created.classic();
        this.machine = new SteppedMachine<>(new GroupLogFormat(), created, loaded, nowMs);
    }

    static JoinGroupRequestData joining(String memberId, String... protocols) {
        JoinGroupRequestData request = new JoinGroupRequestData().setGroupId(GROUP).setMemberId(memberId)
                .setProtocolType("consumer").setSessionTimeoutMs(SESSION_MS)
                .setRebalanceTimeoutMs(REBALANCE_MS);
        for (String protocol : protocols)
            request.protocols()
                    .mustAdd(new JoinGroupRequestProtocol().setName(protocol)
                            .setMetadata(new byte[] {1, 2, 3}));
        return request;
    }

    static GroupSettings settings(int initialRebalanceDelayMs, int maxSize) {
        return new GroupSettings(initialRebalanceDelayMs, 6_000, 1_800_000, maxSize, 4_096, 604_800_000L,
                600_000L);
    }

    /** The first JoinGroup of a consumer that subscribes to a topic. */
    static JoinGroupRequestData reading(String topic) {
        ByteBuffer bytes = ConsumerProtocol.serializeSubscription(new Subscription(List.of(topic)));
        byte[] subscription = new byte[bytes.remaining()];
        bytes.get(subscription);
        JoinGroupRequestData request = joining("", "range");
        request.protocols().find("range").setMetadata(subscription);
        return request;
    }

    <T> T ask(Function<CoordinatorStep<GroupsState, GroupRecord>, T> request) {
        AtomicReference<@Nullable T> holder = new AtomicReference<>();
        machine.step(step -> holder.set(request.apply(step)));
        T response = holder.get();
        if (response == null)
            throw new AssertionError("not answered");
        return response;
    }

    ResponseHolder<JoinGroupResponseData> join(JoinGroupRequestData request, int version) {
        ResponseHolder<JoinGroupResponseData> holder = new ResponseHolder<>();
        GroupClient client = new GroupClient("test", "/10.0.0.7", (short) version);
        machine.step(step -> groups.join(client, request, response -> {
            // The response must be encodable in that version.
            MessageUtil.toByteBufferAccessor(response, client.version());
            holder.accept(response);
        }, step));
        machine.passMs(0);
        return holder;
    }

    /** Joins as a client does that gets its member id first. */
    ResponseHolder<JoinGroupResponseData> joinAsNewMember(String... protocols) {
        String memberId = join(joining("", protocols), NEWEST_JOIN).get().memberId();
        return join(joining(memberId, protocols), NEWEST_JOIN);
    }

    ResponseHolder<JoinGroupResponseData> joinAgain(String memberId) {
        return join(joining(memberId, "range"), NEWEST_JOIN);
    }

    ResponseHolder<JoinGroupResponseData> joinStatic(String instanceId) {
        return join(joining("", "range").setGroupInstanceId(instanceId), NEWEST_JOIN);
    }

    ResponseHolder<SyncGroupResponseData> sync(int generation, String memberId, String... assignedTo) {
        SyncGroupRequestData request = new SyncGroupRequestData().setGroupId(GROUP)
                .setGenerationId(generation)
                .setMemberId(memberId).setProtocolType("consumer").setProtocolName("range");
        for (String each : assignedTo)
            request.assignments().add(
                    new SyncGroupRequestAssignment().setMemberId(each)
                            .setAssignment(share(each).toByteArray()));
        return sync(request);
    }

    ResponseHolder<SyncGroupResponseData> sync(SyncGroupRequestData request) {
        ResponseHolder<SyncGroupResponseData> holder = new ResponseHolder<>();
        machine.step(step -> groups.sync(request, holder, step));
        return holder;
    }

    static ByteString share(String memberId) {
        return ByteString.copyFromUtf8("for " + memberId);
    }

    Errors heartbeat(int generation, String memberId) {
        return heartbeat(generation, memberId, null);
    }

    Errors heartbeat(int generation, String memberId, @Nullable String instanceId) {
        HeartbeatRequestData request = new HeartbeatRequestData().setGroupId(GROUP)
                .setGenerationId(generation)
                .setMemberId(memberId).setGroupInstanceId(instanceId);
        return Errors.forCode(ask(step -> groups.heartbeat(request, step)).errorCode());
    }

    LeaveGroupResponseData leave(MemberIdentity... members) {
        ResponseHolder<LeaveGroupResponseData> holder = new ResponseHolder<>();
        LeaveGroupRequestData request = new LeaveGroupRequestData().setGroupId(GROUP)
                .setMembers(List.of(members));
        machine.step(step -> groups.leave(request, (short) 5, holder, step));
        return holder.get();
    }

    LeaveGroupResponseData leave(String memberId) {
        return leave(new MemberIdentity().setMemberId(memberId));
    }

    DescribedGroup describe() {
        return ask(step -> groups.describe(GROUP, (short) 6, step));
    }

    /** Makes the group stable with one member. */
    JoinGroupResponseData stable() {
        JoinGroupResponseData joined = joinAsNewMember("range").get();
        sync(joined.generationId(), joined.memberId(), joined.memberId()).get();
        return joined;
    }
}
