package io.tidemark.broker.group.consumer;

import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.coordinator.SteppedMachine.Log;
import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.state.ConsumerMember;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import io.tidemark.broker.group.state.StoredGroup;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Members of both protocols send requests in any order, while the log stalls and fails and the coordinator moves. The
 * group has one protocol at a time, keeps its size limits, and is empty once all members are silent.
 */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class RandomMigrationsTest {
    private static final int MAX_CONSUMER_SIZE = 4;
    private static final int MAX_CLASSIC_SIZE = 3;
    private static final int STEPS = 300;
    private static final List<String> POLICIES = List.of("bidirectional", "bidirectional", "upgrade",
            "downgrade", "disabled");

    private final List<ClassicClient> classicMembers = new ArrayList<>();
    private SeededRandomness random = new SeededRandomness(0);
    private ConsumerGroupsFixture fixture = new ConsumerGroupsFixture();

    @Test
    void theGroupStaysConsistent() {
        Seeds.forEach(200, 5_000, seed -> {
            random = new SeededRandomness(seed);
            classicMembers.clear();
            fixture = new ConsumerGroupsFixture("group.consumer.max.size=" + MAX_CONSUMER_SIZE,
                    "group.max.size=" + MAX_CLASSIC_SIZE,
                    "group.consumer.migration.policy=" + POLICIES.get(random.nextInt(POLICIES.size())));
            fixture.topic("a", 4);
            for (int i = 0; i < STEPS; i++) {
                step();
                requireConsistency();
            }
            repairLog();
            fixture.machine.passMs(900_000);
            assertThat(fixture.machine.committed().memberCount(GROUP)).isZero();
            assertThat(fixture.groups.classic().isInUse(GROUP) || fixture.groups.consumers().isInUse(GROUP))
                    .isFalse();
        });
    }

    private void step() {
        switch (random.nextInt(12)) {
            case 0 -> {
                classicMembers.add(new ClassicClient(fixture, instanceId(), "range"));
                classicMembers.getLast().join();
            }
            case 1, 2, 3, 4 -> {
                if (!classicMembers.isEmpty())
                    act(classicMembers.get(Math.max(0, classicMembers.size() - 1 - random.nextInt(4))));
            }
            case 5, 6, 7 -> heartbeat("m" + random.nextInt(2));
            case 8 -> fixture.machine.passMs(random.nextInt(8_000));
            case 9 -> injectFault();
            default -> repairLog();
        }
    }

    private @Nullable String instanceId() {
        return random.oneIn(2) ? null : "i" + random.nextInt(2);
    }

    private void act(ClassicClient member) {
        switch (random.nextInt(6)) {
            case 0, 1 -> member.join();
            case 2, 3 -> member.sync(ClassicClient.assignment(member, "", 0, 1, 2, 3));
            case 4 -> member.heartbeat();
            default -> fixture.machine.step(step -> fixture.groups.leave(
                    new LeaveGroupRequestData().setGroupId(GROUP)
                            .setMembers(List.of(new MemberIdentity().setMemberId(member.id()))),
                    (short) 5, _ -> {}, step));
        }
    }

    private void heartbeat(String memberId) {
        StoredConsumerGroup group = fixture.machine.newest().consumerGroup(GROUP);
        ConsumerGroupHeartbeatRequestData request = switch (random.nextInt(5)) {
            case 0 -> ConsumerGroupsFixture.joining(memberId, "a").setInstanceId(instanceId());
            case 1, 2 -> ConsumerGroupsFixture.staying(memberId, -1);
            case 3 -> ConsumerGroupsFixture.staying(memberId, -2).setInstanceId(instanceId());
            default -> ConsumerGroupsFixture.staying(memberId,
                    group == null ? 1 : Math.max(1, group.memberEpoch(memberId)), new int[0]);
        };
        fixture.machine.step(step -> fixture.groups.consumers().heartbeat(
                new ConsumerHeartbeat(new GroupClient("client", "/host", (short) 1), request,
                        CompletableFuture::completedFuture,
                        _ -> {}),
                step));
    }

    private void injectFault() {
        switch (random.nextInt(7)) {
            case 0, 1 -> fixture.machine.log(Log.WAITS);
            case 2, 3 -> fixture.machine.refuseWith(Errors.COORDINATOR_NOT_AVAILABLE);
            case 4, 5 -> fixture.machine.timeOut();
            default -> {
                GroupsState left = fixture.machine.survivors(random.nextInt(3));
                fixture.machine.end(Errors.NOT_COORDINATOR);
                fixture = new ConsumerGroupsFixture(fixture.metadata, left, fixture.machine.nowMs());
                classicMembers.clear();
            }
        }
    }

    private void repairLog() {
        fixture.machine.commit();
        fixture.machine.log(Log.COMMITS);
    }

    private void requireConsistency() {
        StoredConsumerGroup consumers = fixture.machine.newest().consumerGroup(GROUP);
        StoredGroup classic = fixture.machine.newest().group(GROUP);
        assertThat(consumers == null || classic == null).as("the log has one kind of group").isTrue();
        if (classic != null)
            assertThat(classic.members()).hasSizeLessThanOrEqualTo(MAX_CLASSIC_SIZE);
        if (consumers == null || consumers.members().isEmpty())
            return;
        assertThat(fixture.groups.classic().hasMembers(GROUP)).isFalse();
        assertThat(consumers.members()).hasSizeLessThanOrEqualTo(MAX_CONSUMER_SIZE);
        assertThat(consumers.members().values().stream().map(ConsumerMember::instanceId)
                .filter(Objects::nonNull)).doesNotHaveDuplicates();
    }
}
