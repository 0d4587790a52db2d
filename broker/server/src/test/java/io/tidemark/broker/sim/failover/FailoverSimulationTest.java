package io.tidemark.broker.sim.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Leaders are replaced when the contract says so, and not otherwise. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class FailoverSimulationTest {
    @Test
    void killedLeaderIsReplacedAtOnceWhoeverWrites() {
        Seeds.forEach(5, 100, new FailoverScenario.Killed()::accept);
    }

    @Test
    void cutOffLeaderIsReplacedAfterTheSessionAndTheDelayWhoeverWrites() {
        Seeds.forEach(5, 100, new FailoverScenario.CutOff()::accept);
    }

    @Test
    void pausedLeaderIsReplacedAfterTheSessionWhoeverWrites() {
        Seeds.forEach(5, 100, new FailoverScenario.Paused()::accept);
    }

    @Test
    void replacedLeaderReportsNoErrorOfSequences() {
        Seeds.forEach(2, 100, new FailoverScenario.OutdatedProducers()::accept);
    }

    @Test
    void sessionOnTheControllersBoundsTheLease() {
        Seeds.forEach(4, 100, new FailoverScenario.SessionOnControllers()::accept);
    }

    @Test
    void followersConfirmAReplacedLeaderOnlyBriefly() {
        Seeds.forEach(1, 100, new FailoverScenario.CutFromControllers()::accept);
    }

    @Test
    void failureShorterThanTheDelayMovesAndLosesNothing() {
        Seeds.forEach(3, 100, new FailoverScenario.ShorterThanDelay()::accept);
    }

    @Test
    void stalledLeaderIsReplacedAfterTheSessionAndTheDelayWhoeverWrites() {
        Seeds.forEach(5, 100, new StallScenarios.StalledDisk()::accept);
    }

    @Test
    void eachDirectoryIsJudgedByItself() {
        Seeds.forEach(2, 100, new StallScenarios.TwoDirectories()::accept);
    }

    @Test
    void hungDirectoryDoesNotStopTheOthers() {
        Seeds.forEach(3, 100, new StallScenarios.HealthyDirectory()::accept);
    }

    @Test
    void stuckBrokerSendsItsClientsToItsSuccessor() {
        Seeds.forEach(4, 100, new ClientScenarios.StuckBroker()::accept);
    }

    @Test
    void cutOffLeaderNamesItsSuccessor() {
        Seeds.forEach(2, 100, new ClientScenarios.CutOffReferral()::accept);
    }

    @Test
    void pausedLeaderDoesNotNameItself() {
        Seeds.forEach(2, 100, new ClientScenarios.PausedReferral()::accept);
    }

    @Test
    void requestsOfAWriterThatHasGivenUpAreDropped() {
        Seeds.forEach(4, 100, new ClientScenarios.RepeatedWrites()::accept);
    }

    @Test
    void requestsOfAWriterThatHasLeftStayInItsSocket() {
        Seeds.forEach(2, 100, new ClientScenarios.UnreadWrites()::accept);
    }

    @Test
    void nothingMovesWhenAllDisksAreSlow() {
        Seeds.forEach(3, 100, new StallScenarios.AllDisksSlow()::accept);
    }

    @Test
    void disksThatAreSlowTogetherCostNoReplica() {
        Seeds.forEach(2, 100, new StallScenarios.SlowSyncs()::accept);
    }

    @Test
    void followerOfANewPartitionMayStartSlowly() {
        Seeds.forEach(2, 100, new StallScenarios.SlowStart()::accept);
    }

    @Test
    void lateHeartbeatsExtendTheSessionUpToTheCap() {
        Seeds.forEach(2, 100, new FailoverScenario.LateHeartbeats()::accept);
    }

    @Test
    void pauseOfTheActiveControllerGivesNoAllowance() {
        Seeds.forEach(3, 100, new FailoverScenario.PausedController()::accept);
    }

    @Test
    void congestedLinksExtendTheSessionForAWhile() {
        Seeds.forEach(1, 100, new FailoverScenario.CongestedLinks()::accept);
    }

    @Test
    void silentFollowerDelaysWritersForHalfASecond() {
        Seeds.forEach(2, 100, new FailoverScenario.SilentFollower()::accept);
    }

    @Test
    void followerThatNoWriteWaitsForLeavesAfterTheLagTime() {
        Seeds.forEach(1, 100, new FailoverScenario.LaggingFollower()::accept);
    }

    @Test
    void byDefaultNoFailureLosesAWriteWithAcksOne() {
        Seeds.forEach(4, 300, new FailoverScenario.RandomFailures()::runWithDefaultAcks);
    }

    @Test
    void writersContinueWithoutControllers() {
        Seeds.forEach(2, 100, new FailoverScenario.ControllersAway()::accept);
    }

    @Test
    void slowElectionOfAControllerDuplicatesNothing() {
        Seeds.forEach(2, 100, new FailoverScenario.SlowElection()::accept);
    }

    @Test
    void randomFailuresLoseNothingThatWasCommitted() {
        Seeds.forEach(3, 300, new FailoverScenario.RandomFailures()::accept);
    }

    @Test
    void seedRepeatsItsHistory() {
        FailoverScenario scenario = new FailoverScenario.RandomFailures();
        assertThat(scenario.fingerprintOf(3)).isEqualTo(scenario.fingerprintOf(3));
    }
}
