package io.tidemark.controller.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.status.StallVerdict;
import io.tidemark.sim.LevelCost;

class StallVerdictsTest {
    @LevelCost.Check
    void theCostOfAVerdictStaysLevel() {
        StallVerdicts verdicts = new StallVerdicts();
        LevelCost.require(StallVerdicts.MAX_VERDICTS,
                i -> verdicts.add(StallVerdict.newBuilder().setTopic("t" + i).build(), 0));
        assertThat(verdicts.toList()).hasSize(StallVerdicts.MAX_VERDICTS);
    }
}
