package io.tidemark.broker.group.consumer;

import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.GROUP;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.REBALANCE_MS;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.SESSION_MS;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.assigned;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.joining;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.staying;
import static io.tidemark.broker.group.member.TestTopics.createPartitions;
import static io.tidemark.broker.group.member.TestTopics.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.coordinator.SteppedMachine.Log;
import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.state.GroupMembers.Committer;
import io.tidemark.broker.group.state.GroupRecord;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ConsumerGroupsTest {
    private final ConsumerGroupsFixture fixture = new ConsumerGroupsFixture();

    /** Lets one member join that reads all four partitions of the topic {@code a}, in epoch 2. */
    private void begin() {
        fixture.topic("a", 4);
        assertThat(fixture.send(joining("one", "a")).memberEpoch()).isEqualTo(2);
    }

    @Test
    void aNewMemberGetsPartitionsOnlyAfterAnotherHasGivenThemUp() {
        begin();

        ConsumerGroupHeartbeatResponseData second = fixture.send(joining("two", "a"));
        assertThat(second.memberEpoch()).isEqualTo(3);
        assertThat(assigned(second)).isEmpty();

        ConsumerGroupHeartbeatResponseData told = fixture.send(staying("one", 2, 0, 1, 2, 3));
        assertThat(told.memberEpoch()).isEqualTo(2);
        assertThat(assigned(told)).isEqualTo(Map.of(id("a"), List.of(0, 1)));
        assertThat(assigned(fixture.send(staying("two", 3, new int[0])))).isNull();
        assertThat(fixture.describe().groupState()).isEqualTo("Reconciling");

        assertThat(fixture.send(staying("one", 2, 0, 1)).memberEpoch()).isEqualTo(3);
        assertThat(assigned(fixture.send(staying("two", 3, new int[0]))))
                .isEqualTo(Map.of(id("a"), List.of(2, 3)));
        assertThat(fixture.describe().groupState()).isEqualTo("Stable");
        assertThat(fixture.machine.committed().memberCount(GROUP)).isEqualTo(2);
    }

    @Test
    void aMemberIsToldWhichPartitionsItLosesBeforeItHasTakenThem() {
        begin();
        fixture.send(joining("two", "a"));
        fixture.send(staying("one", 2, 0, 1, 2, 3));
        fixture.send(staying("one", 2, 0, 1));
        fixture.send(staying("two", -1));
        assertThat(assigned(fixture.send(staying("one", 3)))).isEqualTo(Map.of(id("a"), List.of(0, 1, 2, 3)));

        fixture.send(joining("three", "a"));
        ConsumerGroupHeartbeatResponseData told = fixture.send(staying("one", 4, 0, 1));
        assertThat(told.memberEpoch()).isEqualTo(5);
        assertThat(assigned(told)).isEqualTo(Map.of(id("a"), List.of(0, 1)));
        assertThat(assigned(fixture.send(staying("one", 5, 0, 1)))).isNull();
    }

    @Test
    void aLostResponseIsRepeatedAndAnOldEpochIsFenced() {
        begin();
        fixture.send(joining("two", "a"));
        fixture.send(staying("one", 2, 0, 1, 2, 3));
        fixture.send(staying("one", 2, 0, 1));

        assertThat(fixture.send(staying("one", 2, 0, 1)).memberEpoch()).isEqualTo(3);
        assertThat(fixture.error(staying("one", 2, 0, 1, 2))).isEqualTo(Errors.FENCED_MEMBER_EPOCH);
        assertThat(fixture.error(staying("one", 1, 0))).isEqualTo(Errors.FENCED_MEMBER_EPOCH);
        assertThat(fixture.error(staying("one", 9, 0))).isEqualTo(Errors.FENCED_MEMBER_EPOCH);
        assertThat(fixture.error(staying("who", 3, 0))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aRequestFromBeforeAnEpochThatTheMemberKnowsIsFenced() {
        begin();
        fixture.send(joining("two", "a"));
        fixture.send(staying("one", 2, 0, 1, 2, 3));
        assertThat(fixture.send(staying("one", 2, 0, 1)).memberEpoch()).isEqualTo(3);
        assertThat(fixture.error(staying("one", 2, 0))).as("the response may have been lost")
                .isEqualTo(Errors.NONE);
        fixture.send(staying("one", 3));
        assertThat(fixture.error(staying("one", 2, 0))).isEqualTo(Errors.FENCED_MEMBER_EPOCH);
    }

    @Test
    void nothingIsToldBeforeItIsCommitted() {
        begin();
        fixture.machine.log(Log.WAITS);
        fixture.machine.step(step -> fixture.groups.consumers().heartbeat(new ConsumerHeartbeat(
                new GroupClient("client", "/10.0.0.7", (short) 1), joining("two", "a"),
                CompletableFuture::completedFuture, _ -> {
                    throw new AssertionError("answered");
                }), step));

        assertThat(fixture.error(staying("two", 3, new int[0])))
                .isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);
    }

    @Test
    void aSilentMemberAndOneThatKeepsPartitionsAreRemoved() {
        begin();
        fixture.send(joining("two", "a"));
        fixture.send(staying("one", 2, 0, 1, 2, 3));
        fixture.machine.passMs(REBALANCE_MS - 1);
        assertThat(fixture.describe().members()).hasSize(2);
        fixture.machine.passMs(1);
        assertThat(fixture.error(staying("one", 2, 0, 1, 2, 3))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(assigned(fixture.send(staying("two", 3, new int[0]))))
                .isEqualTo(Map.of(id("a"), List.of(0, 1, 2, 3)));

        fixture.machine.passMs(SESSION_MS);
        assertThat(fixture.describe().groupState()).isEqualTo("Empty");
        assertThat(fixture.groups.consumers().isInUse(GROUP)).isFalse();
    }

    @Test
    void aStaticMemberThatReturnsKeepsItsPartitions() {
        begin();
        fixture.send(staying("one", -1));
        ConsumerGroupHeartbeatRequestData first = joining("s-1", "a").setInstanceId("s");
        int epoch = fixture.send(first).memberEpoch();

        assertThat(fixture.error(joining("s-2", "a").setInstanceId("s")))
                .isEqualTo(Errors.UNRELEASED_INSTANCE_ID);
        assertThat(fixture.send(staying("s-1", -2).setInstanceId("s")).memberEpoch()).isEqualTo(-2);
        assertThat(assigned(fixture.send(joining("two", "a")))).isEmpty();
        assertThat(fixture.send(staying("two", -1)).errorCode()).isZero();
        ConsumerGroupHeartbeatResponseData back = fixture.send(joining("s-2", "a").setInstanceId("s"));
        assertThat(assigned(back)).isEqualTo(Map.of(id("a"), List.of(0, 1, 2, 3)));
        assertThat(fixture.error(staying("s-1", epoch).setInstanceId("s")))
                .isEqualTo(Errors.FENCED_INSTANCE_ID);
    }

    @Test
    void membersGetNewPartitionsAndTopicsThatMatchTheirExpression() {
        begin();
        createPartitions(fixture.metadata, "a", 4, 6);
        assertThat(assigned(fixture.send(staying("one", 2))))
                .isEqualTo(Map.of(id("a"), List.of(0, 1, 2, 3, 4, 5)));

        ConsumerGroupHeartbeatRequestData expression = joining("one").setSubscribedTopicNames(null)
                .setSubscribedTopicRegex("[ab].*");
        fixture.send(expression.setMemberEpoch(3));
        fixture.topic("black", 1);
        fixture.topic("white", 1);
        assertThat(assigned(fixture.send(staying("one", 4)))).containsOnlyKeys(id("a"), id("black"));
        assertThat(fixture.error(joining("two").setSubscribedTopicRegex("[")))
                .isEqualTo(Errors.INVALID_REGULAR_EXPRESSION);
    }

    @Test
    void aNewCoordinatorContinuesWithTheSameAssignments() {
        begin();
        fixture.send(joining("two", "a"));
        fixture.send(staying("one", 2, 0, 1, 2, 3));

        ConsumerGroupsFixture next = new ConsumerGroupsFixture(fixture.metadata, fixture.machine.committed(),
                fixture.machine.nowMs());
        assertThat(next.send(staying("one", 2, 0, 1)).memberEpoch()).isEqualTo(3);
        assertThat(assigned(next.send(staying("two", 3)))).isEqualTo(Map.of(id("a"), List.of(2, 3)));
        next.machine.passMs(SESSION_MS);
        assertThat(next.describe().groupState()).isEqualTo("Empty");
    }

    private Errors commit(String memberId, int epoch, int partition) {
        OffsetCommitRequestTopic topic = new OffsetCommitRequestTopic().setName("a")
                .setPartitions(List.of(new OffsetCommitRequestPartition().setPartitionIndex(partition)));
        return fixture.ask(step -> fixture.groups.consumers().mayCommit(GROUP,
                new Committer(memberId, null, epoch, List.of(topic)), step));
    }

    @Test
    void offsetsAreAcceptedFromWhoHasHadThePartitionSince() {
        begin();
        fixture.send(joining("two", "a"));
        fixture.send(staying("one", 2, 0, 1, 2, 3));
        assertThat(commit("one", 2, 3)).isEqualTo(Errors.NONE);
        fixture.send(staying("one", 2, 0, 1));

        assertThat(commit("one", 3, 0)).isEqualTo(Errors.NONE);
        assertThat(commit("one", 2, 0)).isEqualTo(Errors.NONE);
        assertThat(commit("one", 2, 3)).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        assertThat(commit("one", 4, 0)).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        assertThat(commit("", -1, 0)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void anEmptyGroupIsDeletedWithItsRecords() {
        begin();
        fixture.send(staying("one", -1));
        List<GroupRecord> tombstones = fixture.machine.newest().tombstones(GROUP);
        fixture.machine.step(step -> step.append(tombstones, (_, _) -> {}));

        assertThat(fixture.machine.committed().groupIds()).isEmpty();
        assertThat(Errors.forCode(fixture.describe().errorCode())).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
    }

    @Test
    void aStaticMemberThatLeavesReleasesWhatItHadToGiveUp() {
        fixture.topic("a", 4);
        fixture.send(joining("one", "a").setInstanceId("s"));
        fixture.send(joining("two", "a"));
        fixture.send(staying("one", 2, 0, 1, 2, 3));

        fixture.send(staying("one", -2).setInstanceId("s"));

        assertThat(assigned(fixture.send(staying("two", 3)))).isEqualTo(Map.of(id("a"), List.of(2, 3)));
    }

    @Test
    void anotherPreferredAssignorBeginsAnEpoch() {
        begin();

        assertThat(fixture.send(staying("one", 2).setServerAssignor("uniform")).memberEpoch()).isEqualTo(2);
        assertThat(fixture.send(staying("one", 2).setServerAssignor("range")).memberEpoch()).isEqualTo(3);
    }
}
