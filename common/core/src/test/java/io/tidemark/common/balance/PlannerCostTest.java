package io.tidemark.common.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.LevelCost;
import io.tidemark.sim.SeededRandomness;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A move costs the planner no more among many partitions than among few. */
class PlannerCostTest {
    private static final int RACKS = 3;
    private static final int FILLED_BROKERS = 12;
    private static final int FEW = 500;

    @LevelCost.Check
    void replicasMoveToNewBrokersWithoutASearchForOnesThatMayChangeRacks() {
        requireLevelCost(FILLED_BROKERS + RACKS, true);
    }

    @LevelCost.Check
    void leadersMoveWithoutAPassOverTheirBrokersPartitions() {
        requireLevelCost(FILLED_BROKERS, false);
    }

    private static void requireLevelCost(int brokers, boolean hasEvenLeaders) {
        assertThat(callsPerMove(cluster(brokers, 10 * FEW, hasEvenLeaders)))
                .isLessThan(1.5 * callsPerMove(cluster(brokers, FEW, hasEvenLeaders)));
    }

    private static double callsPerMove(BalanceInput input) {
        long before = LevelCost.calls();
        int moves = BalancePlanner.plan(input).moves().size();
        assertThat(moves).isGreaterThan(input.partitions().size() / 10);
        return (double) (LevelCost.calls() - before) / moves;
    }

    /** Each partition has a replica in each rack. Unless leaders are even, one rack has them all. */
    private static BalanceInput cluster(int brokers, int partitions, boolean hasEvenLeaders) {
        SeededRandomness random = new SeededRandomness(1);
        List<BalancePartition> all = new ArrayList<>();
        for (int number = 0; number < partitions; number++) {
            int firstRack = hasEvenLeaders ? number : 0;
            all.add(new BalancePartition("topic", number, IntStream.range(firstRack, firstRack + RACKS)
                    .mapToObj(rack -> rack % RACKS + RACKS * random.nextInt(FILLED_BROKERS / RACKS)).toList(),
                    0, 0, true));
        }
        return new BalanceInput(IntStream.range(0, brokers)
                .mapToObj(
                        id -> new BalanceBroker(id, "rack-" + id % RACKS, BrokerRole.ACTIVE, Long.MAX_VALUE))
                .toList(), all);
    }
}
