package io.tidemark.broker.group.classic;

import static io.tidemark.broker.group.classic.ClassicGroupsFixture.GROUP;
import static io.tidemark.broker.group.classic.ClassicGroupsFixture.NEWEST_JOIN;
import static io.tidemark.broker.group.classic.ClassicGroupsFixture.REBALANCE_MS;
import static io.tidemark.broker.group.classic.ClassicGroupsFixture.SESSION_MS;
import static io.tidemark.broker.group.classic.ClassicGroupsFixture.SETTINGS;
import static io.tidemark.broker.group.classic.ClassicGroupsFixture.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.state.GroupSettings;
import io.tidemark.sim.LevelCost;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class JoinGroupsTest {
    private final ClassicGroupsFixture fixture = new ClassicGroupsFixture(SETTINGS);

    private static GroupSettings delayed(int delayMs) {
        return ClassicGroupsFixture.settings(delayMs, 2);
    }

    private static Errors error(ResponseHolder<JoinGroupResponseData> responseHolder) {
        return Errors.forCode(responseHolder.get().errorCode());
    }

    @Test
    void fromVersionFourOnAMemberGetsItsIdFirst() {
        for (int version = 0; version <= NEWEST_JOIN; version++) {
            JoinGroupRequestData request = joining("", "range").setGroupId("v" + version);
            JoinGroupResponseData first = fixture.join(request, version).get();
            assertThat(first.memberId()).startsWith("test-").hasSize("test-".length() + 36);
            if (version >= 4) {
                assertThat(first.errorCode()).isEqualTo(Errors.MEMBER_ID_REQUIRED.code());
                assertThat(first.generationId()).isEqualTo(-1);
                assertThat(first.protocolName()).isEqualTo(version >= 7 ? null : "");
            }
            fixture.machine.passMs(0);
            JoinGroupResponseData joined = version < 4 ? first
                    : fixture.join(request.setMemberId(first.memberId()), version).get();
            assertThat(joined.generationId()).isEqualTo(1);
        }
    }

    @Test
    void eachNewMemberExtendsTheInitialDelay() {
        ClassicGroupsFixture slow = new ClassicGroupsFixture(delayed(3_000));
        ResponseHolder<JoinGroupResponseData> one = slow.joinAsNewMember("range");
        slow.machine.passMs(2_000);
        ResponseHolder<JoinGroupResponseData> two = slow.joinAsNewMember("range");
        slow.machine.passMs(3_900);
        assertThat(one.isPresent()).isFalse();
        slow.machine.passMs(100);
        assertThat(one.get().members()).extracting(JoinGroupResponseMember::memberId)
                .containsExactly(one.get().memberId(), two.get().memberId());
        assertThat(two.get().members()).isEmpty();
        assertThat(two.get().leader()).isEqualTo(one.get().memberId());
    }

    @Test
    void initialDelayIsBoundedByTheRebalanceTimeout() {
        ClassicGroupsFixture slow = new ClassicGroupsFixture(ClassicGroupsFixture.settings(3_000, 1_000));
        ResponseHolder<JoinGroupResponseData> one = slow.joinAsNewMember("range");
        for (int ms = 0; ms < REBALANCE_MS; ms += 1_000) {
            assertThat(one.isPresent()).isFalse();
            slow.joinAsNewMember("range");
            slow.machine.passMs(1_000);
        }
        assertThat(one.get().members()).hasSize(REBALANCE_MS / 1_000 + 1);
    }

    @Test
    void refusedRequestsLeaveNothingBehind() {
        assertThat(error(fixture.join(joining("", "range").setGroupId(""), 9)))
                .isEqualTo(Errors.INVALID_GROUP_ID);
        assertThat(error(fixture.join(joining("", "range").setSessionTimeoutMs(5_999), 9)))
                .isEqualTo(Errors.INVALID_SESSION_TIMEOUT);
        assertThat(error(fixture.join(joining("", "range").setSessionTimeoutMs(1_800_001), 9)))
                .isEqualTo(Errors.INVALID_SESSION_TIMEOUT);
        assertThat(error(fixture.join(joining(""), 0))).isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(error(fixture.join(joining("", "range").setProtocolType(""), 0)))
                .isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
        ResponseHolder<JoinGroupResponseData> unknown = fixture.join(joining("who", "range"), 0);
        assertThat(error(unknown)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(unknown.get().memberId()).isEqualTo("who");
        assertThat(fixture.groups.isInUse(GROUP)).isFalse();
        assertThat(fixture.machine.timers(GroupTimer.class)).isZero();
    }

    @Test
    void memberNeedsTheTypeAndAProtocolOfAllOthers() {
        fixture.stable();
        assertThat(error(fixture.join(joining("", "range").setProtocolType("connect"), 9)))
                .isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(error(fixture.join(joining("", "sticky"), 9)))
                .isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
    }

    @Test
    void protocolSupportedByAllAndPreferredByMostIsSelected() {
        ClassicGroupsFixture slow = new ClassicGroupsFixture(ClassicGroupsFixture.settings(3_000, 10));
        ResponseHolder<JoinGroupResponseData> one = slow.joinAsNewMember("range", "sticky");
        slow.joinAsNewMember("own", "sticky", "range");
        slow.joinAsNewMember("sticky", "range");
        slow.machine.passMs(60_000);
        assertThat(one.get().protocolName()).isEqualTo("sticky");
    }

    @Test
    void leaderThatJoinsAgainLeadsTheNextGeneration() {
        JoinGroupResponseData first = fixture.stable();
        JoinGroupResponseData again = fixture.joinAgain(first.memberId()).get();
        assertThat(again.generationId()).isEqualTo(2);
        assertThat(again.leader()).isEqualTo(first.memberId());
    }

    @Test
    void newMemberCausesARebalance() {
        JoinGroupResponseData first = fixture.stable();
        ResponseHolder<JoinGroupResponseData> second = fixture.joinAsNewMember("range");
        assertThat(second.isPresent()).isFalse();
        assertThat(fixture.heartbeat(1, first.memberId())).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
        JoinGroupResponseData again = fixture.joinAgain(first.memberId()).get();
        assertThat(again.members()).hasSize(2);
        assertThat(second.get().generationId()).isEqualTo(2);
        assertThat(second.get().leader()).isEqualTo(first.memberId());
    }

    @Test
    void membersThatDoNotJoinAgainAreRemovedAfterTheRebalanceTimeout() {
        JoinGroupResponseData first = fixture.stable();
        ResponseHolder<JoinGroupResponseData> second = fixture.joinAsNewMember("range");
        for (int ms = 0; ms < REBALANCE_MS; ms += 5_000) {
            assertThat(second.isPresent()).isFalse();
            assertThat(fixture.heartbeat(1, first.memberId())).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
            fixture.machine.passMs(5_000);
        }
        assertThat(second.get().leader()).isEqualTo(second.get().memberId());
        assertThat(fixture.heartbeat(1, first.memberId())).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void secondJoinOfAMemberFailsTheFirstOne() {
        JoinGroupResponseData first = fixture.stable();
        ResponseHolder<JoinGroupResponseData> second = fixture.joinAsNewMember("range");
        String memberId = fixture.describe().members().getLast().memberId();
        ResponseHolder<JoinGroupResponseData> again = fixture.joinAgain(memberId);
        assertThat(error(second)).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
        assertThat(again.isPresent()).isFalse();
        fixture.joinAgain(first.memberId());
        assertThat(again.get().generationId()).isEqualTo(2);
    }

    @Test
    void retriedJoinGetsTheSameGeneration() {
        JoinGroupResponseData joined = fixture.joinAsNewMember("range").get();
        assertThat(fixture.joinAgain(joined.memberId()).get()).isEqualTo(joined);
        ResponseHolder<JoinGroupResponseData> changed = fixture
                .join(joining(joined.memberId(), "sticky", "range"), 9);
        assertThat(changed.get().generationId()).isEqualTo(2);
    }

    @Test
    void fullGroupRefusesOnlyNewMembers() {
        ClassicGroupsFixture small = new ClassicGroupsFixture(delayed(0));
        JoinGroupResponseData first = small.stable();
        ResponseHolder<JoinGroupResponseData> second = small.joinAsNewMember("range");
        assertThat(error(small.join(joining("", "range"), 0))).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
        assertThat(small.joinAgain(first.memberId()).get().members()).hasSize(2);
        assertThat(second.get().generationId()).isEqualTo(2);
    }

    @Test
    void unusedMemberIdDelaysARebalanceOnlyUntilItExpires() {
        JoinGroupResponseData first = fixture.stable();
        fixture.join(joining("", "range"), NEWEST_JOIN);
        ResponseHolder<JoinGroupResponseData> again = fixture.joinAgain(first.memberId());
        assertThat(again.isPresent()).isFalse();
        fixture.machine.passMs(SESSION_MS);
        assertThat(again.get().generationId()).isEqualTo(2);
    }

    @Test
    void unusedMemberIdsAreBounded() {
        String oldest = fixture.join(joining("", "range").setGroupId("oldest"), NEWEST_JOIN).get().memberId();
        for (int i = 0; i < PendingMembers.MAX; i++)
            fixture.join(joining("", "range"), NEWEST_JOIN);
        assertThat(fixture.machine.timers(GroupTimer.class)).isEqualTo(PendingMembers.MAX);
        assertThat(error(fixture.join(joining(oldest, "range").setGroupId("oldest"), NEWEST_JOIN)))
                .isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void idOfAClientWithALongNameCanBeEncoded() {
        String name = "\u20ac".repeat(10_000);
        JoinGroupResponseData joined = fixture
                .join(joining("", "range").setGroupInstanceId(name), NEWEST_JOIN)
                .get();
        assertThat(joined.memberId()).startsWith("\u20ac").hasSize(JoinGroups.MAX_NAME_CHARS + 37);
    }

    @Test
    void memoryOfUnusedMemberIdsIsBounded() {
        String name = "g".repeat(30_000);
        int count = 2 * PendingMembers.MAX_CHARS / name.length();
        for (int i = 0; i < count; i++)
            fixture.join(joining("", "range").setGroupId(name + i), NEWEST_JOIN);
        assertThat(fixture.machine.timers(GroupTimer.class)).isBetween(count / 3L, count / 2L);
    }

    @Test
    void memoryOfAGroupsSubscriptionsIsBounded() {
        byte[] huge = new byte[(int) (JoinGroups.MAX_GROUP_BYTES / 2)];
        JoinGroupRequestData request = joining("", "range");
        request.protocols().find("range").setMetadata(huge);
        fixture.join(request, 0);
        fixture.machine.passMs(0);
        assertThat(error(fixture.join(request, 0))).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
    }

    @LevelCost.Check
    void theCostOfAnUnusedMemberIdStaysLevel() {
        LevelCost.require(PendingMembers.MAX, _ -> fixture.join(joining("", "range"), NEWEST_JOIN));
    }
}
