package io.tidemark.broker.group.budget;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.sim.LevelCost;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class GroupBudgetsTest {
    private static final long LIMIT = 100_000;

    private final MemoryBudget budget = new MemoryBudget(LIMIT);
    private final GroupBudgets budgets = new GroupBudgets(MemoryBudget.unlimited(), budget);

    @ParameterizedTest
    @EnumSource(GroupKind.class)
    void aFullBudgetRefusesNewGroupsFirstAndKnownMembersNever(GroupKind kind) {
        JoiningMembers members = new JoiningMembers(kind, budgets, GroupsState.EMPTY);
        members.join("old", "first");
        members.settle();

        budget.add(LIMIT);
        assertThat(members.join("new", "first")).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
        assertThat(members.coordinator.machine().newest().groupIds()).containsExactly("old");
        assertThat(members.join("old", "second")).isEqualTo(Errors.NONE);

        budget.add(LIMIT / 2);
        assertThat(members.join("old", "third")).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
        assertThat(members.join("old", "first")).isEqualTo(Errors.NONE);
    }

    @ParameterizedTest
    @EnumSource(GroupKind.class)
    void theMembersOfAnEmptyGroupComeBackAtAFullBudget(GroupKind kind) {
        JoiningMembers members = new JoiningMembers(kind, budgets, GroupsState.EMPTY);
        members.join("old", "first");
        members.settle();
        members.coordinator.machine().passMs(2 * JoiningMembers.TIMEOUT_MS);
        assertThat(members.coordinator.machine().newest().memberCount("old")).isZero();

        budget.add(LIMIT);
        assertThat(members.join("old", "restarted")).isEqualTo(Errors.NONE);
    }

    @ParameterizedTest
    @EnumSource(GroupKind.class)
    void aDeletedGroupReturnsAllItsMemory(GroupKind kind) {
        JoiningMembers members = new JoiningMembers(kind, budgets, GroupsState.EMPTY);
        for (int round = 0; round < 3; round++) {
            members.join("g", "first");
            members.join("g", "second");
            members.settle();
        }
        assertThat(members.coordinator.machine().newest().groupBytes()).isGreaterThan(2_000);

        members.coordinator.machine().passMs(2 * JoiningMembers.TIMEOUT_MS);
        members.coordinator.machine()
                .step(step -> members.coordinator.groups().deleteGroup("g", _ -> {}, step));
        members.settle();
        assertThat(members.coordinator.machine().newest().groupBytes()).isZero();
        assertThat(budget.usedBytes()).isZero();
    }

    @Test
    void classicMembersCountBeforeTheyAreStored() {
        JoiningMembers members = new JoiningMembers(GroupKind.CLASSIC, budgets, GroupsState.EMPTY);
        members.join("stored", "first");
        assertThat(budget.usedBytes()).isPositive();
        members.settle();
        assertThat(budget.usedBytes()).as("the state in the log has them now").isZero();

        int groups = 0;
        while (groups < 1_000 && members.join("g" + groups, "first") == Errors.NONE)
            groups++;
        assertThat(budget.usedBytes()).isBetween(LIMIT * 9 / 10, LIMIT * 11 / 10);
        members.coordinator.machine().end(Errors.NOT_COORDINATOR);
        assertThat(budget.usedBytes()).isZero();
    }

    @Test
    void unusedMemberIdsCountUntilTheyExpire() {
        JoiningMembers members = new JoiningMembers(GroupKind.CLASSIC, budgets, GroupsState.EMPTY);
        List<Short> errors = new ArrayList<>();
        for (int i = 0; i < 1_000; i++)
            members.coordinator.machine()
                    .step(step -> members.joinClassic(JoiningMembers.classicJoin("g"), errors::add, step));
        assertThat(errors).startsWith(Errors.MEMBER_ID_REQUIRED.code())
                .endsWith(Errors.GROUP_MAX_SIZE_REACHED.code());
        members.coordinator.machine().passMs(JoiningMembers.TIMEOUT_MS);
        assertThat(budget.usedBytes()).isZero();
    }

    /** A consumer that is closed while it joins leaves such an id behind, and an operator cannot remove it. */
    @Test
    void anUnusedMemberIdDoesNotPreventTheDeletionOfAnEmptyGroup() {
        JoiningMembers members = new JoiningMembers(GroupKind.CLASSIC, budgets, GroupsState.EMPTY);
        members.join("g", "member");
        members.settle();
        members.coordinator.machine().passMs(2 * JoiningMembers.TIMEOUT_MS);
        List<Errors> errors = new ArrayList<>();
        members.coordinator.machine().step(step -> members.joinClassic(JoiningMembers.classicJoin("g"),
                code -> errors.add(Errors.forCode(code)), step));

        members.coordinator.machine()
                .step(step -> members.coordinator.groups().deleteGroup("g", errors::add, step));
        members.settle();

        assertThat(errors).containsExactly(Errors.MEMBER_ID_REQUIRED, Errors.NONE);
        assertThat(members.coordinator.machine().newest().exists("g")).isFalse();
    }

    @Test
    void aKnownMemberIsRefusedOnlyIfItBecomesLarge() {
        budget.add(2 * LIMIT);
        long ordinary = GroupBudgets.ORDINARY_MEMBER_BYTES;
        assertThat(budgets.admitsMember(1_000, ordinary, true)).isTrue();
        assertThat(budgets.admitsMember(1_000, ordinary + 1, true)).isFalse();
        assertThat(budgets.admitsMember(2 * ordinary, 2 * ordinary, true)).isTrue();
    }

    @LevelCost.Check
    void theCostOfANewGroupStaysLevel() {
        for (GroupKind kind : GroupKind.values()) {
            MemoryBudget ofGroups = new MemoryBudget(1 << 30);
            JoiningMembers joining = new JoiningMembers(kind,
                    new GroupBudgets(MemoryBudget.unlimited(), ofGroups), GroupsState.EMPTY);
            LevelCost.require(4_000, i -> {
                if (i == 4_000)
                    ofGroups.add(ofGroups.limitBytes());
                assertThat(joining.join("g" + i, "member") == Errors.NONE).isEqualTo(i < 4_000);
            });
        }
    }
}
