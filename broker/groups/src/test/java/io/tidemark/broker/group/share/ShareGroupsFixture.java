package io.tidemark.broker.group.share;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.SteppedMachine;
import io.tidemark.broker.group.GroupStateMachine;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.member.TestTopics;
import io.tidemark.broker.group.state.GroupLogFormat;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupSettings;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.group.state.StoredShareGroup;
import io.tidemark.broker.group.state.StoredStates;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.share.MemoryShareStates;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.sim.SeededRandomness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The share groups of one coordinator, with short methods to send requests, and a store of states in memory. */
final class ShareGroupsFixture {
    static final String GROUP = "workers";
    static final int SESSION_MS = 45_000;
    static final GroupClient CLIENT = new GroupClient("client", "/10.0.0.7", (short) 1);

    final MetadataCache metadata;
    final GroupStateMachine groups;
    final SteppedMachine<GroupsState, GroupRecord> machine;

    /** Stores the states for {@link #ShareGroupsFixture(String...)}. */
    final MemoryShareStates states = new MemoryShareStates();

    /** Whether results of the store wait for {@link #deliverAll}. */
    boolean holdsResults;
    private final List<Runnable> held = new ArrayList<>();
    private boolean isReady;

    /** Starts with an empty log, and a store that answers at once. */
    ShareGroupsFixture(String... config) {
        this(new MetadataCache(NodeConfigs.of(config), null), GroupsState.EMPTY, 0, null);
    }

    /**
     * Starts from the state of an earlier coordinator.
     *
     * @param store gets the requests, whose results the caller delivers; null for the fixture's own one
     */
    ShareGroupsFixture(MetadataCache metadata, GroupsState loaded, long nowMs,
            @Nullable Consumer<ShareStateRequest> store) {
        this.metadata = metadata;
        Consumer<ShareStateRequest> own = new StateCalls(states, (request, failed) -> {
            held.add(() -> deliver(request, failed));
            if (!holdsResults && isReady)
                deliverAll();
        });
        groups = new GroupStateMachine(new GroupSettings(0, 6_000, 1_800_000, 100, 4_096, 604_800_000L,
                600_000L), metadata, new SeededRandomness(nowMs + 1), store == null ? own : store,
                GroupBudgets.of(MemoryBudgets.unlimited()));
        machine = new SteppedMachine<>(new GroupLogFormat(), groups, loaded, nowMs);
        isReady = true;
        deliverAll();
    }

    /** Delivers the result of a request to the store. */
    void deliver(ShareStateRequest request, Map<SharePartitionId, Errors> failed) {
        machine.step(step -> groups.shares().onResult(request, failed, step));
    }

    void deliverAll() {
        List<Runnable> all = List.copyOf(held);
        held.clear();
        all.forEach(Runnable::run);
    }

    /** Deletes the states of topics that have been deleted. */
    void cleanUp() {
        machine.step(step -> groups.shares().cleanUp(step));
    }

    /** Returns the partitions whose states the log has; NONE without a group. */
    StoredStates states(String groupId) {
        StoredShareGroup group = machine.committed().shareGroup(groupId);
        return group == null ? StoredStates.NONE : group.states();
    }

    void topic(String name, int partitions) {
        TestTopics.createPartitions(metadata, name, 0, partitions);
    }

    // ---- requests

    static ShareGroupHeartbeatRequestData joining(String memberId, String... topics) {
        return new ShareGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId(memberId)
                .setSubscribedTopicNames(List.of(topics));
    }

    static ShareGroupHeartbeatRequestData staying(String memberId, int epoch) {
        return new ShareGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId(memberId)
                .setMemberEpoch(epoch).setSubscribedTopicNames(null);
    }

    ShareGroupHeartbeatResponseData send(ShareGroupHeartbeatRequestData request) {
        return ask((callback, step) -> groups.shares().heartbeat(
                new ShareHeartbeat(CLIENT, request, callback), step));
    }

    Errors error(ShareGroupHeartbeatRequestData request) {
        return Errors.forCode(send(request).errorCode());
    }

    /** Returns the partitions of a response; null if it has none. */
    static @Nullable PartitionSet assigned(ShareGroupHeartbeatResponseData response) {
        if (response.assignment() == null)
            return null;
        Map<Uuid, List<Integer>> topics = new HashMap<>();
        response.assignment().topicPartitions()
                .forEach(each -> topics.put(each.topicId(), each.partitions()));
        return PartitionSet.of(topics);
    }

    DescribedGroup describe() {
        return ask((callback, step) -> callback.accept(groups.shares().describe(GROUP, step)));
    }

    <T> T ask(BiConsumer<Consumer<T>, CoordinatorStep<GroupsState, GroupRecord>> request) {
        AtomicReference<@Nullable T> response = new AtomicReference<>();
        machine.step(step -> request.accept(response::set, step));
        machine.passMs(0);
        return Objects.requireNonNull(response.get(), "not answered");
    }
}
