package io.tidemark.broker.group.consumer;

import io.tidemark.broker.group.HeartbeatingMember;
import io.tidemark.broker.group.member.TestTopics;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.jspecify.annotations.Nullable;

/** A member of a consumer group, which reads one topic. */
final class ModelMember extends HeartbeatingMember<Set<Integer>> {
    private final ConsumerWorld world;

    ModelMember(ConsumerWorld world, String name, boolean isStatic) {
        super(world, name, isStatic, Set.of());
        this.world = world;
    }

    @Override
    protected void send(boolean isComplete, Consumer<Response<Set<Integer>>> onResponse) {
        ConsumerGroupHeartbeatRequestData request = ConsumerGroupsFixture
                .staying(memberId(), epoch(), (int[]) null)
                .setInstanceId(instanceId());
        if (isComplete)
            request.setRebalanceTimeoutMs(ConsumerGroupsFixture.REBALANCE_MS)
                    .setSubscribedTopicNames(List.of("a"))
                    .setTopicPartitions(owned().isEmpty() ? List.of()
                            : List.of(new TopicPartitions().setTopicId(TestTopics.id("a"))
                                    .setPartitions(List.copyOf(owned()))));
        world.send(request, response -> onResponse.accept(new Response<>(response.errorCode(),
                response.memberEpoch(), response.heartbeatIntervalMs(), given(response))));
    }

    private static @Nullable Set<Integer> given(ConsumerGroupHeartbeatResponseData response) {
        if (response.assignment() == null)
            return null;
        Set<Integer> given = new HashSet<>();
        response.assignment().topicPartitions().forEach(each -> given.addAll(each.partitions()));
        return given;
    }

    @Override
    protected void sendLeaving(int leavingEpoch) {
        world.send(
                ConsumerGroupsFixture.staying(memberId(), leavingEpoch, (int[]) null)
                        .setInstanceId(instanceId()),
                _ -> {});
    }
}
