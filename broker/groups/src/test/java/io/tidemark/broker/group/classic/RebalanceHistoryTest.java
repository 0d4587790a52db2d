package io.tidemark.broker.group.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.LevelCost;

class RebalanceHistoryTest {
    @LevelCost.Check
    void theCostOfAnEventStaysLevel() {
        RebalanceHistory history = new RebalanceHistory();
        LevelCost.require(RebalanceHistory.MAX_EVENTS,
                i -> history.add("g" + i, new RebalanceReason("joined"), i));
        assertThat(history.of("g0")).isEmpty();
    }
}
