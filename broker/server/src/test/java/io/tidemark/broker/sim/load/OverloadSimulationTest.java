package io.tidemark.broker.sim.load;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Under overload, fast writers are slowed down, and nothing else happens. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class OverloadSimulationTest {
    @Test
    void saturatingWritersAreSlowedDownAndNothingElseHappens() {
        Seeds.forEach(4, 500, new OverloadScenario.Saturation()::accept);
    }

    @Test
    void severalShardsDoNotOverloadOneSlowLink() {
        for (long seed : new long[] {35, 37})
            new OverloadScenario.Saturation().accept(seed);
    }

    @Test
    void lightWriterOfAnotherTopicStaysFast() {
        Seeds.forEach(3, 100, new OverloadScenario.LightWriter()::accept);
    }

    @Test
    void lightWriterOfAFloodedPartitionWaitsOnlyForTheWindow() {
        Seeds.forEach(2, 20, new OverloadScenario.SharedPartition()::accept);
    }

    @Test
    void steadyWriterWaitsForAboutOneRoundTrip() {
        Seeds.forEach(2, 100, new OverloadScenario.SteadyWriter()::accept);
    }

    @Test
    void slowFollowerLeavesAndTheWritersSpeedUpAgain() {
        Seeds.forEach(2, 100, new OverloadScenario.SlowFollower()::accept);
    }

    @Test
    void slowFollowerLeavesAlthoughItHasFewResponsesToMeasure() {
        new OverloadScenario.SlowFollower().accept(16);
    }

    @Test
    void slowFollowerLeavesAlthoughRoundTripsHideTheSpeedOfTheOther() {
        new OverloadScenario.SlowFollower().accept(20);
    }

    @Test
    void distantFollowerOfALightPartitionIsNotSlowBecauseOfOneDelay() {
        new OverloadScenario.Saturation().accept(92);
    }

    @Test
    void slowFollowerLeavesAllOfManyPartitions() {
        for (long seed : new long[] {11, 12, 28})
            new OverloadScenario.SlowFollower().accept(seed);
    }

    @Test
    void pausedDistantFollowerRejoinsUnderLoad() {
        Seeds.forEach(1, 100, new OverloadScenario.PausedFollower()::accept);
    }

    @Test
    void followerCatchesUpAlthoughWritersFillItsLink() {
        Seeds.forEach(2, 100, new OverloadScenario.CatchUp()::accept);
    }

    @Test
    void slowFollowerIsNotTakenForDistantBecauseItsFetchesHaveGrown() {
        new OverloadScenario.SlowFollower().accept(81);
    }

    @Test
    void followerIsNotTakenForSlowBecauseItHasCaughtUp() {
        new OverloadScenario.CatchUp().accept(41);
    }

    @Test
    void followersThatRejoinAfterALongOutageStay() {
        Seeds.forEach(2, 100, new OverloadScenario.LongOutage()::accept);
    }
}
