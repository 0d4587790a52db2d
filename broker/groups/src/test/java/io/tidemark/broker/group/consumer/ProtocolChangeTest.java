package io.tidemark.broker.group.consumer;

import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.GROUP;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.assigned;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.joining;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.staying;
import static io.tidemark.broker.group.member.TestTopics.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.coordinator.SteppedMachine.Log;
import io.tidemark.broker.group.classic.GroupClient;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Groups with members of both protocols, on their way from one to the other. */
class ProtocolChangeTest {
    private static final GroupClient CLIENT = new GroupClient("client", "/10.0.0.7", (short) 9);

    private final ConsumerGroupsFixture fixture = new ConsumerGroupsFixture();

    @BeforeEach
    void createTopic() {
        fixture.topic("a", 4);
    }

    // ---- a member with the classic protocol

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    private static List<TopicPartition> partitions(int... numbers) {
        return IntStream.of(numbers).mapToObj(each -> new TopicPartition("a", each)).toList();
    }

    private JoinGroupResponseData join(String memberId, int... owned) {
        JoinGroupRequestData request = new JoinGroupRequestData().setGroupId(GROUP).setMemberId(memberId)
                .setProtocolType("consumer").setSessionTimeoutMs(10_000).setRebalanceTimeoutMs(60_000);
        request.protocols().add(new JoinGroupRequestProtocol().setName("range")
                .setMetadata(bytes(ConsumerProtocol.serializeSubscription(
                        new ConsumerPartitionAssignor.Subscription(List.of("a"), null, partitions(owned))))));
        List<JoinGroupResponseData> responses = new ArrayList<>();
        fixture.machine.step(step -> fixture.groups.join(CLIENT, request, responses::add, step));
        fixture.machine.passMs(0);
        return responses.getFirst();
    }

    private String joinAsNewMember() {
        String memberId = join("").memberId();
        assertThat(join(memberId).errorCode()).isZero();
        return memberId;
    }

    private List<TopicPartition> sync(String memberId, int generation, int... assigned) {
        SyncGroupRequestData request = new SyncGroupRequestData().setGroupId(GROUP).setMemberId(memberId)
                .setGenerationId(generation).setProtocolType("consumer").setProtocolName("range");
        if (assigned.length > 0)
            request.assignments().add(new SyncGroupRequestAssignment().setMemberId(memberId)
                    .setAssignment(bytes(ConsumerProtocol.serializeAssignment(
                            new ConsumerPartitionAssignor.Assignment(partitions(assigned))))));
        List<SyncGroupResponseData> responses = new ArrayList<>();
        fixture.machine.step(step -> fixture.groups.sync(request, responses::add, step));
        assertThat(responses.getFirst().errorCode()).isZero();
        return ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(responses.getFirst().assignment()))
                .partitions();
    }

    private Errors beat(String memberId, int generation) {
        HeartbeatRequestData request = new HeartbeatRequestData().setGroupId(GROUP).setMemberId(memberId)
                .setGenerationId(generation);
        return Errors.forCode(fixture.ask(step -> fixture.groups.heartbeat(request, step)).errorCode());
    }

    /** Makes a stable classic group of one member in generation 1. */
    private String classicGroup() {
        String memberId = joinAsNewMember();
        assertThat(sync(memberId, 1, 0, 1, 2, 3)).hasSize(4);
        return memberId;
    }

    // ---- changes

    @Test
    void aRunningGroupChangesMemberByMember() {
        String old = classicGroup();
        assertThat(assigned(fixture.send(joining("new", "a")))).isEmpty();
        assertThat(fixture.describe().members()).hasSize(2);

        assertThat(beat(old, 1)).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
        JoinGroupResponseData joined = join(old);
        assertThat(joined.leader()).isNotEqualTo(old);
        assertThat(sync(old, joined.generationId())).isEqualTo(partitions(0, 1));
        assertThat(beat(old, joined.generationId())).isEqualTo(Errors.NONE);
        assertThat(assigned(fixture.send(staying("new", joined.generationId()))))
                .isEqualTo(Map.of(id("a"), List.of(2, 3)));

        LeaveGroupRequestData leaving = new LeaveGroupRequestData().setGroupId(GROUP)
                .setMembers(List.of(new MemberIdentity().setMemberId(old)));
        List<LeaveGroupResponseData> left = new ArrayList<>();
        fixture.machine.step(step -> fixture.groups.leave(leaving, (short) 5, left::add, step));
        assertThat(left.getFirst().members().getFirst().errorCode()).isZero();
        assertThat(assigned(fixture.send(staying("new", joined.generationId(), 2, 3))))
                .isEqualTo(Map.of(id("a"), List.of(0, 1, 2, 3)));
    }

    @Test
    void aGroupGoesBackWhenItsLastMemberOfTheNewerProtocolLeaves() {
        fixture.send(joining("new", "a"));
        String old = joinAsNewMember();
        int generation = Objects.requireNonNull(fixture.machine.newest().consumerGroup(GROUP))
                .assignment(old).epoch();
        fixture.send(staying("new", -1));

        assertThat(Errors.forCode(fixture.describe().errorCode())).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
        assertThat(beat(old, generation)).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
        JoinGroupResponseData joined = join(old);
        assertThat(joined.leader()).isEqualTo(old);
        assertThat(joined.generationId()).isEqualTo(generation + 1);
    }

    @Test
    void aChangeThatIsNotStoredIsUndone() {
        String old = classicGroup();
        fixture.machine.refuseWith(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(fixture.error(joining("new", "a"))).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        fixture.machine.log(Log.COMMITS);
        assertThat(beat(old, 1)).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
        assertThat(join(old).leader()).isEqualTo(old);
    }

    @Test
    void aClassicMemberThatDoesNotJoinAgainIsRemoved() {
        String old = classicGroup();
        fixture.send(joining("new", "a"));
        for (int i = 0; i < 60; i++) {
            assertThat(beat(old, 1)).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
            fixture.send(staying("new", 2));
            fixture.machine.passMs(1_000);
        }
        assertThat(beat(old, 1)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }
}
