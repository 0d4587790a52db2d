package io.tidemark.broker.group.consumer;

import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.GROUP;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.joining;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.staying;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.broker.coordinator.SteppedMachine.Log;
import io.tidemark.broker.group.state.ConsumerGroupRecord;
import io.tidemark.broker.group.state.ConsumerMember;
import io.tidemark.broker.group.state.GroupMembers.Committer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Classic members of a consumer group are checked and limited as those of a classic group are. */
class ClassicMembersTest {
    private final ConsumerGroupsFixture fixture = new ConsumerGroupsFixture("group.consumer.max.size=3");

    @BeforeEach
    void formConsumerGroup() {
        fixture.topic("a", 4);
        fixture.send(joining("new", "a"));
    }

    private ClassicClient member(@Nullable String instanceId) {
        ClassicClient member = new ClassicClient(fixture, instanceId, "range");
        assertThat(member.join()).isEqualTo(Errors.NONE);
        return member;
    }

    private List<Errors> remove(MemberIdentity... members) {
        List<LeaveGroupResponseData> responses = new ArrayList<>();
        fixture.machine.step(step -> fixture.groups.leave(
                new LeaveGroupRequestData().setGroupId(GROUP).setMembers(List.of(members)),
                (short) 5, responses::add, step));
        return responses.getFirst().members().stream().map(each -> Errors.forCode(each.errorCode())).toList();
    }

    private static MemberIdentity identity(String memberId, @Nullable String instanceId) {
        return new MemberIdentity().setMemberId(memberId).setGroupInstanceId(instanceId);
    }

    @ParameterizedTest
    @ValueSource(ints = {5_999, 1_800_001})
    void theSessionTimeoutIsBounded(int timeoutMs) {
        ClassicClient member = new ClassicClient(fixture, null, "range");
        member.request.setSessionTimeoutMs(timeoutMs);

        assertThat(member.join()).isEqualTo(Errors.INVALID_SESSION_TIMEOUT);
    }

    @Test
    void aMemberNeedsAnAssignorInCommonWithTheOtherClassicOnes() {
        member(null);

        assertThat(new ClassicClient(fixture, null, "sticky").join())
                .isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(new ClassicClient(fixture, null, "sticky", "range").join()).isEqualTo(Errors.NONE);
    }

    @Test
    void aStoredMemberWithoutACommonAssignorMayJoinAgain() {
        ClassicClient member = member(null);
        ConsumerMember other = new ConsumerMember(null, null, "client", "/host", List.of("a"), "", 1_000,
                null,
                new ConsumerMember.Classic(10_000,
                        List.of(new ConsumerMember.Protocol("sticky", ByteString.EMPTY))));
        fixture.machine.step(step -> step
                .append(List.of(new ConsumerGroupRecord.MemberChanged(GROUP, "other", other)), (_, _) -> {}));

        assertThat(member.join()).isEqualTo(Errors.NONE);
    }

    @Test
    void aFullGroupTakesOnlyItsOwnMembers() {
        ClassicClient known = member(null);
        member("x");
        ClassicClient withOwnId = new ClassicClient(fixture, null, "range");
        withOwnId.request.setMemberId("chosen");

        assertThat(new ClassicClient(fixture, null, "range").join()).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
        assertThat(new ClassicClient(fixture, "y", "range").join()).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
        assertThat(withOwnId.join()).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
        assertThat(known.join()).isEqualTo(Errors.NONE);
        assertThat(new ClassicClient(fixture, "x", "range").join()).isEqualTo(Errors.NONE);
    }

    @Test
    void idsThatDoNotFitIntoTheLogAreRefused() {
        String tooLong = "\uFFFD".repeat(Short.MAX_VALUE);
        ClassicClient ofOtherGroup = new ClassicClient(fixture, null, "range");
        ofOtherGroup.request.setGroupId(tooLong);

        assertThat(ofOtherGroup.join()).isEqualTo(Errors.INVALID_GROUP_ID);
        assertThat(new ClassicClient(fixture, tooLong, "range").join()).isEqualTo(Errors.INVALID_REQUEST);
    }

    @Test
    void allMembersAreRemovedInOneRequest() {
        assertThat(remove(identity("new", null), identity(member(null).id(), null),
                identity(member("x").id(), "x")))
                .containsExactly(Errors.NONE, Errors.NONE, Errors.NONE);
        assertThat(fixture.describe().groupState()).isEqualTo("Empty");
    }

    @Test
    void aReplacedStaticMemberIsFencedInEveryRequest() {
        ClassicClient old = member("x");
        member("x");

        assertThat(old.heartbeat()).isEqualTo(Errors.FENCED_INSTANCE_ID);
        assertThat(old.sync().errorCode()).isEqualTo(Errors.FENCED_INSTANCE_ID.code());
        assertThat(old.join()).isEqualTo(Errors.FENCED_INSTANCE_ID);
        assertThat(remove(identity(old.id(), "x"), identity("new", "y"), identity("", "x")))
                .containsExactly(Errors.FENCED_INSTANCE_ID, Errors.UNKNOWN_MEMBER_ID, Errors.NONE);
        assertThat(old.join()).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aMemberThatNeverSyncsIsRemoved() {
        ClassicClient synced = member(null);
        ClassicClient unsynced = member(null);
        assertThat(synced.sync().errorCode()).isEqualTo(Errors.REBALANCE_IN_PROGRESS.code());
        synced.join();
        synced.partitions();

        for (int waitedMs = 0; waitedMs < ClassicClient.REBALANCE_MS; waitedMs += 5_000) {
            assertThat(List.of(synced.heartbeat(), unsynced.heartbeat())).containsOnly(Errors.NONE);
            fixture.machine.passMs(5_000);
        }

        assertThat(unsynced.heartbeat()).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(synced.heartbeat()).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
    }

    @Test
    void versionZeroHasItsSessionTimeoutToJoinAgain() {
        ClassicClient old = new ClassicClient(fixture, null, "range");
        old.version = 0;
        old.request.setRebalanceTimeoutMs(-1);
        old.join();
        member(null);

        assertThat(old.heartbeat()).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
        fixture.machine.passMs(ClassicClient.SESSION_MS - 1);
        assertThat(old.heartbeat()).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
    }

    @Test
    void aRepeatedJoinIsNotAnsweredBeforeTheFirstOneIsCommitted() {
        fixture.machine.log(Log.WAITS);
        ClassicClient member = new ClassicClient(fixture, null, "range");

        assertThat(member.join()).isEqualTo(Errors.REQUEST_TIMED_OUT);
        assertThat(member.join()).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);
    }

    @Test
    void aCommitOfAnEarlierGenerationCountsForPartitionsThatTheMemberHasHadSince() {
        ClassicClient member = member(null);
        fixture.send(staying("new", 2, new int[0]));
        member.join();
        int generation = member.joined().generationId();
        int kept = member.partitions().getFirst();
        member(null);
        member.join();

        assertThat(member.joined().generationId()).isGreaterThan(generation);
        assertThat(commit(member, generation, kept)).isEqualTo(Errors.NONE);
        assertThat(commit(member, generation - 1, kept)).isEqualTo(Errors.ILLEGAL_GENERATION);
    }

    private Errors commit(ClassicClient member, int generation, int partition) {
        OffsetCommitRequestTopic topic = new OffsetCommitRequestTopic().setName("a")
                .setPartitions(List.of(new OffsetCommitRequestPartition().setPartitionIndex(partition)));
        return fixture.ask(step -> fixture.groups.consumers().mayCommit(GROUP,
                new Committer(member.id(), null, generation, List.of(topic)), step));
    }
}
