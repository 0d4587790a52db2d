package io.tidemark.broker.group.classic;

import static io.tidemark.broker.group.classic.ClassicGroupsFixture.GROUP;
import static io.tidemark.broker.group.classic.ClassicGroupsFixture.SESSION_MS;
import static io.tidemark.broker.group.classic.ClassicGroupsFixture.SETTINGS;
import static io.tidemark.broker.group.classic.ClassicGroupsFixture.joining;
import static io.tidemark.broker.group.classic.ClassicGroupsFixture.reading;
import static io.tidemark.broker.group.classic.ClassicGroupsFixture.share;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.coordinator.SteppedMachine.Log;
import io.tidemark.broker.group.state.StoredMember;
import java.util.Objects;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Members with a group.instance.id (KIP-345). */
class StaticMembersTest {
    private final ClassicGroupsFixture fixture = new ClassicGroupsFixture(SETTINGS);

    private String stableStatic() {
        ResponseHolder<JoinGroupResponseData> joined = fixture.joinStatic("one");
        fixture.machine.passMs(0);
        String memberId = joined.get().memberId();
        fixture.sync(1, memberId, memberId).get();
        return memberId;
    }

    @Test
    void restartedMemberGetsItsAssignmentWithoutARebalance() {
        String old = stableStatic();
        JoinGroupResponseData replacement = fixture.joinStatic("one").get();
        assertThat(replacement.memberId()).startsWith("one-").isNotEqualTo(old);
        assertThat(replacement.generationId()).isEqualTo(1);
        assertThat(replacement.leader()).isEqualTo(replacement.memberId());
        assertThat(replacement.skipAssignment()).isTrue();
        assertThat(replacement.members()).hasSize(1);
        assertThat(fixture.sync(1, replacement.memberId()).get().assignment())
                .isEqualTo(share(old).toByteArray());
        assertThat(fixture.heartbeat(1, old, "one")).isEqualTo(Errors.FENCED_INSTANCE_ID);
        assertThat(fixture.heartbeat(1, replacement.memberId(), "one")).isEqualTo(Errors.NONE);
        assertThat(Objects.requireNonNull(fixture.machine.committed().group(GROUP)).members())
                .extracting(StoredMember::memberId).containsExactly(replacement.memberId());
    }

    @Test
    void oldClientDoesNotBecomeTheLeader() {
        String old = stableStatic();
        JoinGroupResponseData replacement = fixture.join(joining("", "range").setGroupInstanceId("one"), 5)
                .get();
        assertThat(replacement.leader()).isEqualTo(old);
        assertThat(replacement.members()).isEmpty();
        assertThat(replacement.skipAssignment()).isFalse();
    }

    @Test
    void fencedMemberAndUnknownInstanceIdGetDifferentErrors() {
        String old = stableStatic();
        JoinGroupResponseData replacement = fixture.joinStatic("one").get();
        JoinGroupResponseData fenced = fixture.join(joining(old, "range").setGroupInstanceId("one"), 9).get();
        assertThat(Errors.forCode(fenced.errorCode())).isEqualTo(Errors.FENCED_INSTANCE_ID);
        assertThat(fenced.memberId()).isEqualTo(old);
        JoinGroupResponseData other = fixture
                .join(joining(replacement.memberId(), "range").setGroupInstanceId("two"), 9)
                .get();
        assertThat(Errors.forCode(other.errorCode())).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void pendingRequestsWithTheOldIdAreFenced() {
        String old = stableStatic();
        ResponseHolder<JoinGroupResponseData> second = fixture.joinAsNewMember("range");
        fixture.join(joining(old, "range").setGroupInstanceId("one"), 9);
        ResponseHolder<SyncGroupResponseData> waits = fixture.sync(2, second.get().memberId());
        ResponseHolder<JoinGroupResponseData> replacement = fixture.joinStatic("one");
        assertThat(Errors.forCode(waits.get().errorCode())).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
        ResponseHolder<JoinGroupResponseData> newest = fixture.joinStatic("one");
        assertThat(Errors.forCode(replacement.get().errorCode())).isEqualTo(Errors.FENCED_INSTANCE_ID);
        fixture.joinAgain(second.get().memberId());
        assertThat(newest.get().generationId()).isEqualTo(3);
        assertThat(newest.get().members()).hasSize(2);
    }

    @Test
    void replacementGetsItsResponseOnceItIsStored() {
        stableStatic();
        fixture.machine.log(Log.WAITS);
        ResponseHolder<JoinGroupResponseData> replacement = fixture.joinStatic("one");
        assertThat(replacement.isPresent()).isFalse();
        fixture.machine.timeOut();
        assertThat(Errors.forCode(replacement.get().errorCode())).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        ResponseHolder<JoinGroupResponseData> again = fixture.joinStatic("one");
        fixture.machine.commit();
        assertThat(again.get().generationId()).isEqualTo(1);
    }

    @Test
    void rebalanceDuringTheAppendIncludesTheReplacement() {
        stableStatic();
        fixture.machine.log(Log.WAITS);
        ResponseHolder<JoinGroupResponseData> replacement = fixture.joinStatic("one");
        ResponseHolder<JoinGroupResponseData> second = fixture.joinAsNewMember("range");
        assertThat(replacement.get().generationId()).isEqualTo(2);
        assertThat(second.get().generationId()).isEqualTo(2);
        fixture.machine.commit();
        assertThat(fixture.describe().groupState()).isEqualTo("CompletingRebalance");
    }

    @Test
    void restartedMemberWithOtherTopicsCausesARebalance() {
        ResponseHolder<JoinGroupResponseData> first = fixture.join(reading("a").setGroupInstanceId("one"), 9);
        fixture.machine.passMs(0);
        fixture.sync(1, first.get().memberId(), first.get().memberId()).get();
        assertThat(fixture.join(reading("a").setGroupInstanceId("one"), 9).get().generationId()).isEqualTo(1);
        assertThat(fixture.join(reading("b").setGroupInstanceId("one"), 9).get().generationId()).isEqualTo(2);
    }

    @Test
    void staticMemberStaysUntilItsSessionExpires() {
        String one = stableStatic();
        ResponseHolder<JoinGroupResponseData> second = fixture.join(
                joining(fixture.join(joining("", "range"), 9).get().memberId(), "range")
                        .setRebalanceTimeoutMs(1),
                9);
        fixture.machine.passMs(SESSION_MS - 1);
        assertThat(fixture.describe().members()).hasSize(2);
        fixture.machine.passMs(1);
        assertThat(second.get().members()).hasSize(1);
        assertThat(fixture.heartbeat(2, one, "one")).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void operatorRemovesStaticMembersByInstanceId() {
        stableStatic();
        assertThat(fixture.leave(new MemberIdentity().setGroupInstanceId("one"),
                new MemberIdentity().setGroupInstanceId("other"), new MemberIdentity().setMemberId("who"))
                .members())
                .extracting(each -> Errors.forCode(each.errorCode()))
                .containsExactly(Errors.NONE, Errors.UNKNOWN_MEMBER_ID, Errors.UNKNOWN_MEMBER_ID);
        assertThat(fixture.describe().groupState()).isEqualTo("Empty");
    }
}
