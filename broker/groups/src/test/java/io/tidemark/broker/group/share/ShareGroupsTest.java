package io.tidemark.broker.group.share;

import static io.tidemark.broker.group.member.TestTopics.createPartitions;
import static io.tidemark.broker.group.member.TestTopics.delete;
import static io.tidemark.broker.group.member.TestTopics.id;
import static io.tidemark.broker.group.share.ShareGroupsFixture.GROUP;
import static io.tidemark.broker.group.share.ShareGroupsFixture.SESSION_MS;
import static io.tidemark.broker.group.share.ShareGroupsFixture.assigned;
import static io.tidemark.broker.group.share.ShareGroupsFixture.joining;
import static io.tidemark.broker.group.share.ShareGroupsFixture.staying;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.coordinator.SteppedMachine.Log;
import io.tidemark.broker.group.member.TestTopics;
import io.tidemark.broker.group.session.MemberTimer;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ShareGroupsTest {
    private final ShareGroupsFixture fixture = new ShareGroupsFixture();

    /** Lets one member join that reads the topic {@code a}, and get its partitions in epoch 3. */
    private void begin(int partitions) {
        fixture.topic("a", partitions);
        assertThat(fixture.send(joining("one", "a")).memberEpoch()).isEqualTo(2);
        assertThat(assigned(fixture.send(staying("one", 2)))).isNotNull();
    }

    private static PartitionSet ofA(int... numbers) {
        return PartitionSet.of(Map.of(id("a"), IntStream.of(numbers).boxed().toList()));
    }

    private long startOffset(String topic, int partition) {
        return fixture.states.state(new SharePartitionId(GROUP, id(topic), partition)).startOffset();
    }

    // ---- states

    @Test
    void aMemberGetsPartitionsOnceTheirStatesAreInitialized() {
        fixture.topic("a", 2);
        fixture.states.failWith(Errors.COORDINATOR_NOT_AVAILABLE);
        ShareGroupHeartbeatResponseData joined = fixture.send(joining("one", "a"));
        assertThat(joined.memberEpoch()).isEqualTo(2);
        assertThat(assigned(joined)).isEqualTo(PartitionSet.EMPTY);
        assertThat(assigned(fixture.send(staying("one", 2)))).isNull();

        fixture.states.failWith(Errors.NONE);
        fixture.machine.passMs(PartitionStates.RETRY_MS);
        assertThat(assigned(fixture.send(staying("one", 2)))).isEqualTo(PartitionSet.EMPTY);
        assertThat(assigned(fixture.send(staying("one", 3)))).isEqualTo(ofA(0, 1));
        assertThat(startOffset("a", 1)).isEqualTo(ShareState.UNDECIDED);
        assertThat(fixture.describe().groupState()).isEqualTo("Stable");
    }

    @Test
    void membersAskMoreOftenWhileStatesAreInitialized() {
        fixture.topic("a", 1);
        fixture.holdsResults = true;
        assertThat(fixture.send(joining("one", "a")).heartbeatIntervalMs()).isEqualTo(250);
        assertThat(fixture.send(staying("one", 2)).heartbeatIntervalMs()).isEqualTo(250);
        fixture.deliverAll();
        assertThat(fixture.send(staying("one", 2)).heartbeatIntervalMs()).isEqualTo(5_000);
    }

    @Test
    void anEpochIsUsedForOneInitializationOnly() {
        fixture.topic("a", 1);
        fixture.holdsResults = true;
        fixture.send(joining("one", "a"));
        ShareGroupsFixture next = new ShareGroupsFixture(fixture.metadata, fixture.machine.committed(),
                fixture.machine.nowMs(), null);
        next.send(staying("one", 2));

        assertThat(next.states.state(new SharePartitionId(GROUP, id("a"), 0)).stateEpoch()).isEqualTo(3);
        assertThat(assigned(next.send(staying("one", 3)))).isEqualTo(ofA(0));
        fixture.deliverAll();
    }

    @Test
    void partitionsThatAreAddedToATopicAreReadFromTheirFirstRecord() {
        begin(1);
        createPartitions(fixture.metadata, "a", 1, 2);
        fixture.topic("b", 1);
        fixture.send(joining("one", "a", "b"));
        assertThat(assigned(fixture.send(staying("one", 4))))
                .isEqualTo(ofA(0, 1).plus(PartitionSet.of(Map.of(id("b"), List.of(0)))));
        assertThat(startOffset("a", 0)).isEqualTo(ShareState.UNDECIDED);
        assertThat(startOffset("a", 1)).isZero();
        assertThat(startOffset("b", 0)).isEqualTo(ShareState.UNDECIDED);
    }

    @Test
    void aStateThatADeletedGroupHasLeftBehindIsReplaced() {
        fixture.topic("a", 1);
        fixture.states.initialize(new SharePartitionId(GROUP, id("a"), 0), 50, 7, _ -> {});
        fixture.send(joining("one", "a"));
        fixture.machine.passMs(PartitionStates.RETRY_MS);
        fixture.send(staying("one", 2));
        assertThat(assigned(fixture.send(staying("one", 3)))).isEqualTo(ofA(0));
        assertThat(startOffset("a", 0)).isEqualTo(ShareState.UNDECIDED);
    }

    @Test
    void theStatesOfADeletedTopicAreDeleted() {
        begin(2);
        fixture.topic("b", 1);
        fixture.send(joining("one", "a", "b"));
        fixture.send(staying("one", 4));
        delete(fixture.metadata, "a");
        fixture.cleanUp();

        assertThat(fixture.states.partitions()).containsExactly(new SharePartitionId(GROUP, id("b"), 0));
        assertThat(assigned(fixture.send(staying("one", 5))))
                .isEqualTo(PartitionSet.of(Map.of(id("b"), List.of(0))));
    }

    @Test
    void theStatesOfATopicStayWhileTheImageHasItsIdThoughItHasNoLeaderAndNoSubscriber() {
        begin(1);
        fixture.topic("b", 1);
        fixture.send(joining("one", "b"));
        PartitionImage was = Objects.requireNonNull(fixture.metadata.get().topics().partition(id("a"), 0));
        TestTopics.replay(fixture.metadata, List.of(new PartitionChangeBuilder(id("a"), 0, was)
                .leader(PartitionImage.NO_LEADER).isr(BrokerIds.NONE).toRecord().orElseThrow()));

        fixture.cleanUp();

        assertThat(fixture.states.partitions()).contains(new SharePartitionId(GROUP, id("a"), 0));
    }

    @Test
    void aDeletionThatHasFailedIsRepeatedByTheNextCoordinator() {
        begin(1);
        fixture.states.failWith(Errors.COORDINATOR_NOT_AVAILABLE);
        delete(fixture.metadata, "a");
        fixture.cleanUp();
        assertThat(fixture.states(GROUP).all()).isEqualTo(ofA(0));

        ShareGroupsFixture next = new ShareGroupsFixture(fixture.metadata, fixture.machine.committed(),
                fixture.machine.nowMs(), null);
        assertThat(next.states(GROUP).all()).isEqualTo(PartitionSet.EMPTY);
    }

    @Test
    void offsetsCreateNoGroupWhoseIdIsTooLongForTheLog() {
        fixture.topic("a", 1);
        AlterShareGroupOffsetsRequestData request = new AlterShareGroupOffsetsRequestData()
                .setGroupId("g".repeat(Short.MAX_VALUE + 1));
        request.topics().add(new AlterShareGroupOffsetsRequestTopic().setTopicName("a")
                .setPartitions(List.of(new AlterShareGroupOffsetsRequestPartition())));
        AlterShareGroupOffsetsResponseData response = fixture
                .ask((callback, step) -> fixture.groups.shares().alterOffsets(request, callback, step));
        assertThat(response.errorCode()).isEqualTo(Errors.INVALID_GROUP_ID.code());
    }

    private Errors setOffset(String topic, boolean isRestore) {
        AlterShareGroupOffsetsRequestData request = new AlterShareGroupOffsetsRequestData().setGroupId(GROUP);
        request.topics().add(new AlterShareGroupOffsetsRequestTopic().setTopicName(topic)
                .setPartitions(List.of(new AlterShareGroupOffsetsRequestPartition().setStartOffset(7))));
        AlterShareGroupOffsetsResponseData response = fixture.ask((callback, step) -> {
            if (isRestore)
                fixture.groups.shares().restoreOffsets(request, callback, step);
            else
                fixture.groups.shares().alterOffsets(request, callback, step);
        });
        return Errors.forCode(response.errorCode());
    }

    @Test
    void aRestoreSetsTheOffsetsOfATopicThatNoMemberReads() {
        begin(1);
        fixture.topic("b", 1);
        assertThat(setOffset("b", false)).isEqualTo(Errors.NON_EMPTY_GROUP);
        assertThat(setOffset("a", true)).isEqualTo(Errors.NON_EMPTY_GROUP);
        assertThat(setOffset("b", true)).isEqualTo(Errors.NONE);
        assertThat(fixture.error(staying("one", 3))).isEqualTo(Errors.NONE);

        fixture.send(joining("two", "b"));
        assertThat(startOffset("b", 0)).isEqualTo(7);
        assertThat(startOffset("a", 0)).isEqualTo(ShareState.UNDECIDED);
    }

    // ---- members

    @Test
    void membersSharePartitions() {
        begin(1);
        assertThat(assigned(fixture.send(joining("two", "a")))).isEqualTo(ofA(0));
        assertThat(assigned(fixture.send(staying("one", 3)))).isEqualTo(ofA(0));
        assertThat(fixture.machine.committed().memberCount(GROUP)).isEqualTo(2);

        assertThat(fixture.send(staying("two", -1)).memberEpoch()).isEqualTo(-1);
        assertThat(fixture.error(staying("two", 4))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(fixture.error(staying("two", -1))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void thePreviousEpochIsValidAndOthersAreFenced() {
        begin(1);
        assertThat(assigned(fixture.send(staying("one", 2)))).isEqualTo(ofA(0));
        assertThat(assigned(fixture.send(staying("one", 3)))).isNull();
        assertThat(fixture.error(staying("one", 1))).isEqualTo(Errors.FENCED_MEMBER_EPOCH);
        assertThat(fixture.error(staying("one", 4))).isEqualTo(Errors.FENCED_MEMBER_EPOCH);
        assertThat(assigned(fixture.send(joining("one", "a")))).isEqualTo(ofA(0));
    }

    @Test
    void aSilentMemberIsRemoved() {
        begin(2);
        fixture.send(joining("two", "a"));
        fixture.machine.passMs(SESSION_MS - 1);
        assertThat(assigned(fixture.send(staying("two", 4)))).isNull();
        fixture.machine.passMs(1);
        assertThat(fixture.error(staying("one", 4))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(assigned(fixture.send(staying("two", 4)))).isEqualTo(ofA(0, 1));

        fixture.machine.passMs(SESSION_MS);
        assertThat(fixture.describe().groupState()).isEqualTo("Empty");
        assertThat(fixture.machine.timers(MemberTimer.Session.class)).isZero();
    }

    @Test
    void aFullGroupTakesNobodyElse() {
        ShareGroupsFixture small = new ShareGroupsFixture("group.share.max.size=1");
        small.topic("a", 1);
        small.send(joining("one", "a"));
        assertThat(small.error(joining("two", "a"))).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
        assertThat(small.error(joining("one", "a"))).isEqualTo(Errors.NONE);
    }

    @Test
    void nothingIsToldBeforeItIsCommitted() {
        begin(1);
        fixture.machine.log(Log.WAITS);
        fixture.machine.step(step -> fixture.groups.shares().heartbeat(
                new ShareHeartbeat(ShareGroupsFixture.CLIENT, joining("two", "a"), _ -> {
                    throw new AssertionError("answered");
                }), step));
        assertThat(fixture.error(staying("two", 4))).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);
    }

    @Test
    void aDepartureThatIsNotStoredLeavesTheMemberItsSession() {
        begin(1);
        fixture.machine.refuseWith(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(fixture.error(staying("one", -1))).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        fixture.machine.log(Log.COMMITS);
        fixture.machine.passMs(SESSION_MS);
        assertThat(fixture.describe().groupState()).isEqualTo("Empty");
    }

    @Test
    void theStatesOfATopicThatUnconfirmedMetadataLacksStay() {
        begin(1);
        delete(fixture.metadata, "a");
        TestTopics.replay(fixture.metadata, Events.recovered(1));

        fixture.cleanUp();

        assertThat(fixture.states.partitions()).contains(new SharePartitionId(GROUP, id("a"), 0));
    }

    @Test
    void distributionsHaveTheIntervalOfTheGroup() {
        ShareGroupsFixture slow = new ShareGroupsFixture("group.share.assignment.interval.ms=10000");
        slow.topic("a", 1);
        slow.send(joining("one", "a"));
        assertThat(assigned(slow.send(staying("one", 2)))).isEqualTo(ofA(0));
        assertThat(assigned(slow.send(joining("two", "a")))).isEqualTo(PartitionSet.EMPTY);
        slow.machine.passMs(10_000);
        assertThat(assigned(slow.send(staying("two", 3)))).isEqualTo(ofA(0));
    }
}
