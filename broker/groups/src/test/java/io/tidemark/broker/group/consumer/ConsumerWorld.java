package io.tidemark.broker.group.consumer;

import io.tidemark.broker.group.GroupSimulation;
import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.member.SenderIdentity.Roster;
import io.tidemark.broker.group.member.TestTopics;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.sim.SeededRandomness;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A simulation of a consumer group, whose topic grows. In the end each partition must have one member. */
final class ConsumerWorld extends GroupSimulation<Set<Integer>, ModelMember> {
    private static final int MAX_PARTITIONS = 20;

    private int partitions;

    ConsumerWorld(long seed) {
        super(new SeededRandomness(seed), new MetadataCache(NodeConfigs.of(), null));
        partitions = 1 + random().nextInt(8);
        TestTopics.createPartitions(metadata(), "a", 0, partitions);
        int count = 1 + random().nextInt(6);
        for (int i = 0; i < count; i++)
            add(new ModelMember(this, "m" + i, random().oneIn(3)));
    }

    @Override
    protected void injectChange(ModelMember one) {
        if (partitions < MAX_PARTITIONS)
            TestTopics.createPartitions(metadata(), "a", partitions, ++partitions);
    }

    void send(ConsumerGroupHeartbeatRequestData request,
            Consumer<ConsumerGroupHeartbeatResponseData> onResponse) {
        coordinator().send(
                (groups, callback, step) -> groups.consumers().heartbeat(
                        new ConsumerHeartbeat(new GroupClient("client", "/host", (short) 1),
                                request.duplicate(), CompletableFuture::completedFuture, callback),
                        step),
                new ConsumerGroupHeartbeatResponseData().setErrorCode(Errors.NOT_COORDINATOR.code()),
                onResponse);
    }

    // ---- invariants

    @Override
    protected @Nullable Roster group(GroupsState newest) {
        return newest.consumerGroup(ConsumerGroupsFixture.GROUP);
    }

    @Override
    protected Set<?> exclusive(Set<Integer> owned) {
        return owned;
    }

    @Override
    protected void requireRest() {
        List<Integer> owned = living().stream().flatMap(each -> each.owned().stream()).toList();
        if (owned.size() != partitions || new HashSet<>(owned).size() != partitions)
            throw new AssertionError("of " + partitions + " partitions the members have " + owned + "; "
                    + coordinator().<DescribedGroup>ask((groups, callback, step) -> callback
                            .accept(groups.consumers().describe(ConsumerGroupsFixture.GROUP, step))));
    }
}
