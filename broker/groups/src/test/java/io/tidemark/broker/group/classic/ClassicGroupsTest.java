package io.tidemark.broker.group.classic;

import static io.tidemark.broker.group.classic.ClassicGroupsFixture.GROUP;
import static io.tidemark.broker.group.classic.ClassicGroupsFixture.SESSION_MS;
import static io.tidemark.broker.group.classic.ClassicGroupsFixture.SETTINGS;
import static io.tidemark.broker.group.classic.ClassicGroupsFixture.joining;
import static io.tidemark.broker.group.classic.ClassicGroupsFixture.reading;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tidemark.broker.coordinator.SteppedMachine;
import io.tidemark.broker.coordinator.SteppedMachine.Log;
import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.state.GroupMembers.Committer;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupReplay;
import io.tidemark.broker.group.state.GroupSettings;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredGroup;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Sessions, descriptions, the checks for offset commits, and coordinator failovers. */
class ClassicGroupsTest {
    private final ClassicGroupsFixture fixture = new ClassicGroupsFixture(SETTINGS);

    private StoredGroup stored(ClassicGroupsFixture of) {
        return Objects.requireNonNull(of.machine.committed().group(GROUP));
    }

    private Errors mayCommit(String group, int generation, String memberId) {
        return fixture
                .ask(step -> fixture.groups.mayCommit(group,
                        new Committer(memberId, null, generation), step));
    }

    @Test
    void heartbeatsKeepAMemberUntilItsSessionExpires() {
        String member = fixture.stable().memberId();
        for (int i = 0; i < 10; i++) {
            fixture.machine.passMs(SESSION_MS - 1);
            assertThat(fixture.heartbeat(1, member)).isEqualTo(Errors.NONE);
        }
        fixture.machine.passMs(SESSION_MS - 1);
        assertThat(fixture.describe().members()).hasSize(1);
        fixture.machine.passMs(1);
        assertThat(fixture.heartbeat(1, member)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void emptyGroupIsStoredAndRemovedFromMemory() {
        String member = fixture.stable().memberId();
        fixture.machine.passMs(1_000);
        assertThat(fixture.leave(member).members()).extracting(each -> each.errorCode())
                .containsExactly((short) 0);
        assertThat(stored(fixture).members()).isEmpty();
        assertThat(stored(fixture).generation()).isEqualTo(2);
        assertThat(fixture.describe().groupState()).isEqualTo("Empty");
        assertThat(fixture.describe().protocolType()).isEqualTo("consumer");
        assertThat(fixture.groups.isInUse(GROUP)).isFalse();
        assertThat(fixture.groups.emptySinceMs(GROUP, fixture.machine.committed()))
                .isEqualTo(OptionalLong.of(SteppedMachine.WALL_MS + 1_000));
        assertThat(fixture.machine.timers(GroupTimer.class)).isZero();
        assertThat(fixture.stable().generationId()).isEqualTo(3);
    }

    @Test
    void emptyGroupIsStoredAgainAfterAFailedAppend() {
        String member = fixture.stable().memberId();
        fixture.machine.log(Log.REFUSES);
        fixture.leave(member);
        assertThat(stored(fixture).members()).hasSize(1);
        fixture.machine.passMs(2 * EmptyGroups.RETRY_MS);
        fixture.machine.log(Log.COMMITS);
        fixture.machine.passMs(EmptyGroups.RETRY_MS);
        assertThat(stored(fixture).members()).isEmpty();
        assertThat(fixture.machine.timers(GroupTimer.class)).isZero();
    }

    @Test
    void deletedGroupIsNotStoredAgain() {
        String member = fixture.stable().memberId();
        fixture.machine.log(Log.REFUSES);
        fixture.leave(member);
        fixture.machine.log(Log.COMMITS);
        fixture.machine.step(step -> step
                .append(List.of(new GroupRecord.GroupDeleted(GROUP)), (_, _) -> {}));
        fixture.machine.passMs(EmptyGroups.RETRY_MS);
        assertThat(fixture.machine.committed().groupIds()).isEmpty();
        assertThat(fixture.describe().groupState()).isEqualTo("Dead");
    }

    @Test
    void pendingAppendOfARemovedGroupDoesNotAffectItsSuccessor() {
        String member = fixture.stable().memberId();
        fixture.machine.log(Log.WAITS);
        fixture.leave(member);
        fixture.groups.removeGroup(GROUP);
        ResponseHolder<JoinGroupResponseData> again = fixture.joinAsNewMember("range");
        fixture.machine.commit();
        assertThat(again.isPresent()).isTrue();
        assertThat(fixture.groups.isInUse(GROUP)).isTrue();
    }

    @Test
    void nextCoordinatorRestoresTheGroupWithoutARebalance() {
        String member = fixture.stable().memberId();
        fixture.machine.passMs(SESSION_MS - 1);
        fixture.machine.end(Errors.NOT_COORDINATOR);
        ClassicGroupsFixture next = new ClassicGroupsFixture(SETTINGS, fixture.machine.committed(),
                fixture.machine.nowMs());
        next.machine.passMs(SESSION_MS - 1);
        assertThat(next.heartbeat(1, member)).isEqualTo(Errors.NONE);
        assertThat(next.sync(1, member).get().assignment())
                .isEqualTo(ClassicGroupsFixture.share(member).toByteArray());
        next.machine.passMs(SESSION_MS);
        assertThat(next.describe().groupState()).isEqualTo("Empty");
    }

    @Test
    void pendingRequestsFailWhenTheCoordinatorEnds() {
        fixture.stable();
        ResponseHolder<JoinGroupResponseData> second = fixture.joinAsNewMember("range");
        fixture.machine.end(Errors.NOT_COORDINATOR);
        assertThat(Errors.forCode(second.get().errorCode())).isEqualTo(Errors.NOT_COORDINATOR);
    }

    @Test
    void groupAboveTheMaximumSizeShrinks() {
        String first = fixture.stable().memberId();
        ResponseHolder<JoinGroupResponseData> second = fixture.joinAsNewMember("range");
        fixture.joinAgain(first);
        fixture.sync(2, first, first, second.get().memberId()).get();
        GroupSettings smaller = ClassicGroupsFixture.settings(0, 1);
        ClassicGroupsFixture next = new ClassicGroupsFixture(smaller, fixture.machine.committed(), 0);
        assertThat(next.heartbeat(2, first)).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
        ResponseHolder<JoinGroupResponseData> joined = next.joinAgain(second.get().memberId());
        assertThat(Errors.forCode(next.joinAgain(first).get().errorCode()))
                .isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
        assertThat(joined.get().members()).hasSize(1);
    }

    @Test
    void commitsNeedAMemberOfTheGenerationOrAnEmptyGroup() {
        assertThat(mayCommit(GROUP, -1, "")).isEqualTo(Errors.NONE);
        assertThat(mayCommit(GROUP, 1, "who")).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
        String member = fixture.joinAsNewMember("range").get().memberId();
        assertThat(mayCommit(GROUP, 1, member)).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
        fixture.sync(1, member, member);
        assertThat(mayCommit(GROUP, 1, member)).isEqualTo(Errors.NONE);
        assertThat(mayCommit(GROUP, 0, member)).isEqualTo(Errors.ILLEGAL_GENERATION);
        assertThat(mayCommit(GROUP, 7, member)).isEqualTo(Errors.ILLEGAL_GENERATION);
        assertThat(mayCommit(GROUP, 1, "who")).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(mayCommit(GROUP, -1, "")).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        fixture.joinAsNewMember("range");
        assertThat(mayCommit(GROUP, 1, member)).isEqualTo(Errors.NONE);
    }

    @Test
    void onlyReadableSubscriptionsLimitTheTopics() {
        assertThat(fixture.groups.isSubscribed(GROUP, "a")).isFalse();
        String member = fixture.join(reading("a"), 3).get().memberId();
        assertThat(fixture.groups.isSubscribed(GROUP, "a")).isTrue();
        assertThat(fixture.groups.isSubscribed(GROUP, "b")).isFalse();
        // Its subscription is unreadable now.
        fixture.joinAgain(member);
        fixture.machine.passMs(0);
        fixture.join(joining(member, "range", "sticky"), 9);
        assertThat(fixture.groups.isSubscribed(GROUP, "b")).isTrue();
    }

    @Test
    void groupsInEveryStateAreDescribedAndListed() {
        GroupsState offsets = GroupReplay.of(GroupsState.EMPTY,
                List.of(new GroupRecord.OffsetCommitted("offsets",
                        new TopicPartition("t", 0),
                        new CommittedOffset(1, -1, "", 0, -1, Uuid.ZERO_UUID, CommittedOffset.NOT_ON_COPY))));
        ClassicGroupsFixture next = new ClassicGroupsFixture(SETTINGS, offsets, 0);
        next.joinAsNewMember("range").get();
        List<ListedGroup> listed = next.ask(next.groups::list).get();
        assertThat(listed)
                .extracting(ListedGroup::groupId, ListedGroup::groupState, ListedGroup::protocolType)
                .containsExactlyInAnyOrder(tuple("offsets", "Empty", ""),
                        tuple(GROUP, "CompletingRebalance", "consumer"));
        DescribedGroup described = next.describe();
        assertThat(described.protocolData()).isEmpty();
        assertThat(described.members().getFirst().memberMetadata()).isEmpty();
        assertThat(next.ask(step -> next.groups.describe("offsets", (short) 6, step))
                .groupState())
                .isEqualTo("Empty");
        DescribedGroup none = next
                .ask(step -> next.groups.describe("none", (short) 6, step));
        assertThat(none.groupState()).isEqualTo("Dead");
        assertThat(none.errorMessage()).isEqualTo("Group none not found.");
        assertThat(next.ask(step -> next.groups.describe("none", (short) 5, step))
                .errorCode()).isZero();
    }

    @Test
    void memberThatWaitsForItsFirstGenerationTimesOut() {
        String first = fixture.stable().memberId();
        ResponseHolder<JoinGroupResponseData> second = fixture
                .join(joining("", "range").setRebalanceTimeoutMs(1_000_000), 3);
        for (int ms = 0; ms < Member.FIRST_JOIN_TIMEOUT_MS; ms += 5_000) {
            assertThat(second.isPresent()).isFalse();
            fixture.heartbeat(1, first);
            fixture.machine.passMs(5_000);
        }
        assertThat(Errors.forCode(second.get().errorCode())).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }
}
