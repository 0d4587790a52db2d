package io.tidemark.testing.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.faults.RoundSchedule.Planned;
import io.tidemark.testing.faults.RoundSchedule.Round;
import io.tidemark.testing.faults.injection.FaultKind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the rounds that a seed determines. */
class RoundScheduleTest {
    private static final List<FaultKind> ALL = List.of(FaultKind.values());
    private static final int ROUNDS = 200;

    private static List<Round> rounds(long seed, int nodes) {
        RoundSchedule schedule = new RoundSchedule(seed, ALL, nodes, 2);
        return Stream.generate(schedule::next).limit(ROUNDS).toList();
    }

    @Test
    void aSeedGivesTheSameRoundsEachTime() {
        assertThat(rounds(1, 3)).isEqualTo(rounds(1, 3)).isNotEqualTo(rounds(2, 3));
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
        for (Round each : rounds(4, 3))
            each.faults().stream().map(Planned::kind).forEach(order::add);
        for (int first = 0; first + ALL.size() <= order.size(); first += ALL.size())
            assertThat(EnumSet.copyOf(order.subList(first, first + ALL.size()))).hasSameSizeAs(ALL);
    }
}
