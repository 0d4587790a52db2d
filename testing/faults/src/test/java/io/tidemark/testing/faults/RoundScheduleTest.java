package io.tidemark.testing.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.faults.RoundSchedule.Planned;
import io.tidemark.testing.faults.RoundSchedule.Round;
import io.tidemark.testing.faults.injection.FaultKind;
import io.tidemark.testing.faults.machine.ClusterLayout;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the rounds that a seed determines. */
class RoundScheduleTest {
    private static final List<FaultKind> ALL = List.of(FaultKind.values());
    private static final List<FaultKind> WITHOUT_RACKS = ALL.stream().filter(each -> !each.losesRack())
            .toList();
    private static final int ROUNDS = 200;

    private static List<Round> rounds(long seed, int nodes) {
        return rounds(seed, WITHOUT_RACKS, ClusterLayout.of(nodes));
    }

    private static List<Round> rounds(long seed, List<FaultKind> kinds, ClusterLayout layout) {
        RoundSchedule schedule = new RoundSchedule(seed, kinds, layout, 2);
        return Stream.generate(schedule::next).limit(ROUNDS).toList();
    }

    @Test
    void aSeedGivesTheSameRoundsEachTime() {
        assertThat(rounds(1, 3)).isEqualTo(rounds(1, 3)).isNotEqualTo(rounds(2, 3));
    }

    /** Published commands name seeds. A new kind of fault must not change what they do, unless it is a usual one. */
    @Test
    void aSeedKeepsItsRounds() {
        List<FaultKind> kinds = new ArrayList<>(RunOptions.usualFaults(ClusterLayout.of(3)));
        assertThat(rounds(42, kinds.stream().filter(each -> !each.cutsPower()).toList(), ClusterLayout.of(3))
                .toString().hashCode()).isEqualTo(-125_900_193);
        kinds.add(FaultKind.UPGRADE);
        assertThat(rounds(42, kinds, ClusterLayout.of(5)).toString().hashCode()).isEqualTo(-830_164_969);
    }

    @Test
    void theLossOfARackHasARoundToItself() {
        assertThat(rounds(5, ALL, ClusterLayout.RACKS))
                .filteredOn(round -> round.faults().stream().anyMatch(each -> each.kind().losesRack()))
                .isNotEmpty().allSatisfy(round -> assertThat(round.faults()).hasSize(1));
    }

    @Test
    void aBlackoutAfterWhichANodeStaysDownHasARoundToItself() {
        assertThat(rounds(5, 3)).filteredOn(
                round -> round.faults().stream().anyMatch(each -> each.kind() == FaultKind.BLACKOUT_ONE_DOWN))
                .isNotEmpty().allSatisfy(round -> assertThat(round.faults()).hasSize(1));
    }

    @Test
    void aBlackoutTakesAllNodesAndAPowerFailureAlsoOneOrAMajority() {
        assertThat(nodesWithoutPower(FaultKind.BLACKOUT)).containsOnly(5);
        assertThat(nodesWithoutPower(FaultKind.POWER)).containsOnly(1, 3, 5);
    }

    private static List<Integer> nodesWithoutPower(FaultKind kind) {
        return rounds(6, List.of(kind), ClusterLayout.of(5)).stream()
                .flatMap(round -> round.faults().stream())
                .map(each -> each.fault().toString().replaceAll("\\D", "").length()).toList();
    }

    @Test
    void eachRackIsLostWithItsControllerAndItsThreeBrokers() {
        assertThat(textsInRacks(FaultKind.KILL_RACK)).containsOnly(
                "loss of rack a by a kill -9 of nodes 1, 4, 7 and 10",
                "loss of rack b by a kill -9 of nodes 2, 5, 8 and 11",
                "loss of rack c by a kill -9 of nodes 3, 6, 9 and 12");
    }

    @Test
    void inRacksAFaultOfOneRoleChoosesNodesOfThatRole() {
        assertThat(textsInRacks(FaultKind.VOTERS)).allMatch(each -> each.matches(".* controller [123] .*"));
        assertThat(textsInRacks(FaultKind.FLIP)).noneMatch(each -> each.matches(".* node [123]"));
        assertThat(textsInRacks(FaultKind.CUT_CLIENTS)).noneMatch(each -> each.matches(".* node [123]"));
    }

    private static List<String> textsInRacks(FaultKind kind) {
        return rounds(6, List.of(kind), ClusterLayout.RACKS).stream()
                .flatMap(round -> round.faults().stream())
                .map(each -> each.fault().toString()).toList();
    }

    @Test
    void theUpgradeComesWithinTheFirstFiveRounds() {
        for (long seed = 0; seed < 50; seed++)
            assertThat(rounds(seed, 3).subList(0, 5)).as("seed %d", seed).flatMap(Round::faults)
                    .map(Planned::kind).contains(FaultKind.UPGRADE);
    }

    @Test
    void atMostOneFaultOfARoundDamagesData() {
        for (Round each : rounds(3, 5))
            assertThat(each.faults().stream().filter(fault -> fault.kind().damagesData()).count())
                    .as(each.toString()).isLessThanOrEqualTo(1);
    }

    @Test
    void eachKindComesOnceBeforeAnyComesAgain() {
        List<FaultKind> order = new ArrayList<>();
        for (Round each : rounds(4, ALL, ClusterLayout.RACKS))
            each.faults().stream().map(Planned::kind).forEach(order::add);
        for (int first = 0; first + ALL.size() <= order.size(); first += ALL.size())
            assertThat(EnumSet.copyOf(order.subList(first, first + ALL.size()))).hasSameSizeAs(ALL);
    }
}
