package io.tidemark.broker.group.consumer;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.SteppedMachine;
import io.tidemark.broker.group.GroupStateMachine;
import io.tidemark.broker.group.SteppedGroups;
import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.member.TestTopics;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfigs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The consumer groups of one coordinator, with short methods to send heartbeats. */
final class ConsumerGroupsFixture {
    static final String GROUP = "readers";
    static final int SESSION_MS = 45_000;
    static final int REBALANCE_MS = 20_000;

    final MetadataCache metadata;
    final GroupStateMachine groups;
    final SteppedMachine<GroupsState, GroupRecord> machine;

    /** The topics that members may describe. */
    Predicate<String> isVisible = _ -> true;

    ConsumerGroupsFixture(String... config) {
        this(new MetadataCache(NodeConfigs.of(config), null), GroupsState.EMPTY, 0);
    }

    /** Starts from the state of an earlier coordinator. */
    ConsumerGroupsFixture(MetadataCache metadata, GroupsState loaded, long nowMs) {
        this.metadata = metadata;
        SteppedGroups started = SteppedGroups.start(metadata, loaded, nowMs);
        groups = started.groups();
        machine = started.machine();
    }

    /** Returns the id of a topic that is called so. */
    static Uuid id(String topic) {
        return TestTopics.id(topic);
    }

    static void createPartitions(MetadataCache metadata, String topic, int from, int to) {
        TestTopics.createPartitions(metadata, topic, from, to);
    }

    void topic(String name, int partitions) {
        TestTopics.createPartitions(metadata, name, 0, partitions);
    }

    // ---- requests

    static ConsumerGroupHeartbeatRequestData joining(String memberId, String... topics) {
        return new ConsumerGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId(memberId)
                .setRebalanceTimeoutMs(REBALANCE_MS).setSubscribedTopicNames(List.of(topics))
                .setTopicPartitions(List.of());
    }

    /** A heartbeat of a member that owns partitions of the topic {@code a}; null if it does not say. */
    static ConsumerGroupHeartbeatRequestData staying(String memberId, int epoch, int @Nullable... owned) {
        ConsumerGroupHeartbeatRequestData request = new ConsumerGroupHeartbeatRequestData().setGroupId(GROUP)
                .setMemberId(memberId).setMemberEpoch(epoch);
        if (owned == null)
            return request;
        List<Integer> numbers = new ArrayList<>();
        for (int each : owned)
            numbers.add(each);
        return request.setTopicPartitions(numbers.isEmpty() ? List.of()
                : List.of(new TopicPartitions().setTopicId(TestTopics.id("a")).setPartitions(numbers)));
    }

    ConsumerGroupHeartbeatResponseData send(ConsumerGroupHeartbeatRequestData request) {
        AtomicReference<@Nullable ConsumerGroupHeartbeatResponseData> response = new AtomicReference<>();
        machine.step(step -> groups.consumers().heartbeat(new ConsumerHeartbeat(
                new GroupClient("client", "/10.0.0.7", (short) 1), request,
                topics -> CompletableFuture.completedFuture(topics.stream().filter(isVisible).toList()),
                response::set), step));
        machine.passMs(0);
        ConsumerGroupHeartbeatResponseData given = response.get();
        if (given == null)
            throw new AssertionError("not answered");
        return given;
    }

    Errors error(ConsumerGroupHeartbeatRequestData request) {
        return Errors.forCode(send(request).errorCode());
    }

    /** Returns the partitions of a response by topic, each as its number and the topic's id; null if it has none. */
    static @Nullable Map<Uuid, List<Integer>> assigned(ConsumerGroupHeartbeatResponseData response) {
        if (response.assignment() == null)
            return null;
        Map<Uuid, List<Integer>> assigned = new TreeMap<>();
        response.assignment().topicPartitions()
                .forEach(each -> assigned.put(each.topicId(), each.partitions()));
        return assigned;
    }

    <T> T ask(Function<CoordinatorStep<GroupsState, GroupRecord>, T> request) {
        AtomicReference<@Nullable T> holder = new AtomicReference<>();
        machine.step(step -> holder.set(request.apply(step)));
        T response = holder.get();
        if (response == null)
            throw new AssertionError("not answered");
        return response;
    }

    DescribedGroup describe() {
        return ask(step -> groups.consumers().describe(GROUP, step));
    }
}
