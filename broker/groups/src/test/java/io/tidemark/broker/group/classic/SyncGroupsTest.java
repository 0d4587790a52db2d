package io.tidemark.broker.group.classic;

import static io.tidemark.broker.group.classic.ClassicGroupsFixture.GROUP;
import static io.tidemark.broker.group.classic.ClassicGroupsFixture.REBALANCE_MS;
import static io.tidemark.broker.group.classic.ClassicGroupsFixture.SETTINGS;
import static io.tidemark.broker.group.classic.ClassicGroupsFixture.share;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.coordinator.SteppedMachine.Log;
import io.tidemark.broker.group.state.StoredGroup;
import java.util.Objects;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class SyncGroupsTest {
    private final ClassicGroupsFixture fixture = new ClassicGroupsFixture(SETTINGS);

    private static Errors error(ResponseHolder<SyncGroupResponseData> responseHolder) {
        return Errors.forCode(responseHolder.get().errorCode());
    }

    /** Two members of generation 2 that have not sent SyncGroup. */
    private Pair joined() {
        String leader = fixture.stable().memberId();
        ResponseHolder<JoinGroupResponseData> second = fixture.joinAsNewMember("range");
        fixture.joinAgain(leader);
        return new Pair(leader, second.get().memberId());
    }

    private record Pair(String leader, String other) {}

    private StoredGroup stored() {
        return Objects.requireNonNull(fixture.machine.committed().group(GROUP));
    }

    @Test
    void assignmentsAreReturnedOnceTheyAreCommitted() {
        Pair pair = joined();
        fixture.machine.log(Log.WAITS);
        ResponseHolder<SyncGroupResponseData> others = fixture.sync(2, pair.other());
        ResponseHolder<SyncGroupResponseData> leaders = fixture.sync(2, pair.leader(), pair.leader(),
                pair.other());
        assertThat(leaders.isPresent()).isFalse();
        assertThat(fixture.describe().groupState()).isEqualTo("CompletingRebalance");
        fixture.machine.commit();
        assertThat(leaders.get().assignment()).isEqualTo(share(pair.leader()).toByteArray());
        assertThat(others.get().assignment()).isEqualTo(share(pair.other()).toByteArray());
        assertThat(others.get().protocolName()).isEqualTo("range");
        assertThat(fixture.describe().groupState()).isEqualTo("Stable");
        assertThat(stored().generation()).isEqualTo(2);
        assertThat(stored().members()).hasSize(2);
    }

    @Test
    void failedAppendOfAssignmentsFailsAllRequestsAndCausesARebalance() {
        Pair pair = joined();
        ResponseHolder<SyncGroupResponseData> others = fixture.sync(2, pair.other());
        fixture.machine.refuseWith(Errors.MESSAGE_TOO_LARGE);
        ResponseHolder<SyncGroupResponseData> leaders = fixture.sync(2, pair.leader(), pair.leader(),
                pair.other());
        assertThat(error(leaders)).isEqualTo(Errors.UNKNOWN_SERVER_ERROR);
        assertThat(error(others)).isEqualTo(Errors.UNKNOWN_SERVER_ERROR);
        assertThat(fixture.heartbeat(2, pair.other())).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
        fixture.joinAgain(pair.other());
        assertThat(fixture.joinAgain(pair.leader()).get().generationId()).isEqualTo(3);
    }

    @Test
    void assignmentsCommittedAfterTheNextRebalanceBeganAreDropped() {
        Pair pair = joined();
        fixture.machine.log(Log.WAITS);
        ResponseHolder<SyncGroupResponseData> leaders = fixture.sync(2, pair.leader(), pair.leader(),
                pair.other());
        fixture.leave(pair.other());
        assertThat(error(leaders)).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
        JoinGroupResponseData again = fixture.joinAgain(pair.leader()).get();
        fixture.machine.commit();
        assertThat(fixture.describe().groupState()).isEqualTo("CompletingRebalance");
        assertThat(fixture.sync(again.generationId(), pair.leader()).isPresent()).isFalse();
        fixture.machine.commit();
        assertThat(fixture.describe().groupState()).isEqualTo("Stable");
    }

    @Test
    void leaderThatNeverSyncsIsRemovedAfterTheRebalanceTimeout() {
        Pair pair = joined();
        ResponseHolder<SyncGroupResponseData> others = fixture.sync(2, pair.other());
        for (int ms = 0; ms < REBALANCE_MS; ms += 5_000) {
            assertThat(others.isPresent()).isFalse();
            assertThat(fixture.heartbeat(2, pair.leader())).isEqualTo(Errors.NONE);
            fixture.machine.passMs(5_000);
        }
        assertThat(error(others)).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
        assertThat(fixture.joinAgain(pair.other()).get().leader()).isEqualTo(pair.other());
    }

    @Test
    void expiredLeaderCausesARebalance() {
        Pair pair = joined();
        ResponseHolder<SyncGroupResponseData> others = fixture.sync(2, pair.other());
        fixture.machine.passMs(ClassicGroupsFixture.SESSION_MS);
        assertThat(error(others)).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
        assertThat(fixture.joinAgain(pair.other()).get().members()).hasSize(1);
    }

    @Test
    void memberThatNeverSyncsIsRemovedFromAStableGroup() {
        Pair pair = joined();
        fixture.sync(2, pair.leader(), pair.leader(), pair.other());
        for (int ms = 0; ms < REBALANCE_MS; ms += 5_000) {
            assertThat(fixture.heartbeat(2, pair.leader())).isEqualTo(Errors.NONE);
            assertThat(fixture.heartbeat(2, pair.other())).isEqualTo(Errors.NONE);
            fixture.machine.passMs(5_000);
        }
        assertThat(fixture.heartbeat(2, pair.other())).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(fixture.heartbeat(2, pair.leader())).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
    }

    @Test
    void timersOfEarlierGenerationsAreIgnored() {
        Pair pair = joined();
        fixture.machine.passMs(5_000);
        fixture.joinAgain(pair.other());
        ResponseHolder<JoinGroupResponseData> changed = fixture.join(
                ClassicGroupsFixture.joining(pair.leader(), "range", "sticky"),
                9);
        fixture.joinAgain(pair.other());
        assertThat(changed.get().generationId()).isEqualTo(3);
        fixture.machine.step(step -> {
            fixture.groups.onTimer(new GroupTimer.SyncDeadline(GROUP, 2), step);
            fixture.groups.onTimer(new GroupTimer.JoinDeadline(GROUP, 1), step);
            fixture.groups.onTimer(new GroupTimer.StoreAgain(GROUP, 2), step);
        });
        assertThat(fixture.describe().members()).hasSize(2);
    }

    @Test
    void invalidRequestsGetKafkasErrors() {
        JoinGroupResponseData joined = fixture.joinAsNewMember("range").get();
        String member = joined.memberId();
        assertThat(error(fixture.sync(9, member))).isEqualTo(Errors.ILLEGAL_GENERATION);
        assertThat(error(fixture.sync(1, "who"))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        SyncGroupRequestData request = new SyncGroupRequestData().setGroupId(GROUP).setGenerationId(1)
                .setMemberId(member);
        assertThat(error(fixture.sync(request.setProtocolType("connect"))))
                .isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(error(fixture.sync(request.setProtocolType(null).setProtocolName("x"))))
                .isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(error(fixture.sync(request.setProtocolName(null).setGroupId(""))))
                .isEqualTo(Errors.INVALID_GROUP_ID);
        assertThat(error(fixture.sync(request.setGroupId("none")))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(fixture.sync(request.setGroupId(GROUP)).get().assignment()).isEmpty();
    }

    @Test
    void assignmentCanBeRequestedAgain() {
        JoinGroupResponseData joined = fixture.stable();
        assertThat(fixture.sync(1, joined.memberId()).get().assignment())
                .isEqualTo(share(joined.memberId()).toByteArray());
    }
}
