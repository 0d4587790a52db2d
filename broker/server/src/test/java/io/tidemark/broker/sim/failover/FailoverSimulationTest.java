package io.tidemark.broker.sim.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Leaders are replaced when the contract says so, and not otherwise. The campaign is {@code failover}. */
@ExtendWith(QuietLogging.class)
class FailoverSimulationTest {
    @Test
    void killedLeaderIsReplacedAtOnceWhoeverWrites() {
        Seeds.forEach("failover", 5, 100, new FailoverScenario.Killed()::accept);
    }

    @Test
    void cutOffLeaderIsReplacedAfterTheSessionAndTheDelayWhoeverWrites() {
        Seeds.forEach("failover", 5, 100, new FailoverScenario.CutOff()::accept);
    }

    @Test
    void pausedLeaderIsReplacedAfterTheSessionWhoeverWrites() {
        Seeds.forEach("failover", 5, 100, new FailoverScenario.Paused()::accept);
    }

    @Test
    void replacedLeaderReportsNoErrorOfSequences() {
        Seeds.forEach("failover", 2, 100, new FailoverScenario.OutdatedProducers()::accept);
    }

    @Test
    void sessionOnTheControllersBoundsTheLease() {
        Seeds.forEach("failover", 4, 100, new FailoverScenario.SessionOnControllers()::accept);
    }

    @Test
    void followersConfirmAReplacedLeaderOnlyBriefly() {
        Seeds.forEach("failover", 1, 100, new FailoverScenario.CutFromControllers()::accept);
    }

    @Test
    void failureShorterThanTheDelayMovesAndLosesNothing() {
        Seeds.forEach("failover", 3, 100, new FailoverScenario.ShorterThanDelay()::accept);
    }

    @Test
    void stalledLeaderIsReplacedAfterTheSessionAndTheDelayWhoeverWrites() {
        Seeds.forEach("failover", 5, 100, new StallScenarios.StalledDisk()::accept);
    }

    @Test
    void eachDirectoryIsJudgedByItself() {
        Seeds.forEach("failover", 2, 100, new StallScenarios.TwoDirectories()::accept);
    }

    @Test
    void hungDirectoryDoesNotStopTheOthers() {
        Seeds.forEach("failover", 3, 100, new StallScenarios.HealthyDirectory()::accept);
    }

    @Test
    void stuckBrokerSendsItsClientsToItsSuccessor() {
        Seeds.forEach("failover", 4, 100, new ClientScenarios.StuckBroker()::accept);
    }

    @Test
    void cutOffLeaderNamesItsSuccessor() {
        Seeds.forEach("failover", 2, 100, new ClientScenarios.CutOffReferral()::accept);
    }

    @Test
    void pausedLeaderDoesNotNameItself() {
        Seeds.forEach("failover", 2, 100, new ClientScenarios.PausedReferral()::accept);
    }

    @Test
    void requestsOfAWriterThatHasGivenUpAreDropped() {
        Seeds.forEach("failover", 4, 100, new ClientScenarios.RepeatedWrites()::accept);
    }

    @Test
    void requestsOfAWriterThatHasLeftStayInItsSocket() {
        Seeds.forEach("failover", 2, 100, new ClientScenarios.UnreadWrites()::accept);
    }

    @Test
    void nothingMovesWhenAllDisksAreSlow() {
        Seeds.forEach("failover", 3, 100, new StallScenarios.AllDisksSlow()::accept);
    }

    @Test
    void lateHeartbeatsExtendTheSessionUpToTheCap() {
        Seeds.forEach("failover", 2, 100, new FailoverScenario.LateHeartbeats()::accept);
    }

    @Test
    void pauseOfTheActiveControllerGivesNoAllowance() {
        Seeds.forEach("failover", 3, 100, new FailoverScenario.PausedController()::accept);
    }

    @Test
    void congestedLinksExtendTheSessionForAWhile() {
        Seeds.forEach("failover", 1, 100, new FailoverScenario.CongestedLinks()::accept);
    }

    @Test
    void silentFollowerDelaysWritersForHalfASecond() {
        Seeds.forEach("failover", 2, 100, new FailoverScenario.SilentFollower()::accept);
    }

    @Test
    void followerThatNoWriteWaitsForLeavesAfterTheLagTime() {
        Seeds.forEach("failover", 1, 100, new FailoverScenario.LaggingFollower()::accept);
    }

    @Test
    void byDefaultNoFailureLosesAWriteWithAcksOne() {
        Seeds.forEach("failover", 4, 300, new FailoverScenario.RandomFailures()::runWithDefaultAcks);
    }

    @Test
    void writersContinueWithoutControllers() {
        Seeds.forEach("failover", 2, 100, new FailoverScenario.ControllersAway()::accept);
    }

    @Test
    void slowElectionOfAControllerDuplicatesNothing() {
        Seeds.forEach("failover", 2, 100, new FailoverScenario.SlowElection()::accept);
    }

    @Test
    void randomFailuresLoseNothingThatWasCommitted() {
        Seeds.forEach("failover", 3, 300, new FailoverScenario.RandomFailures()::accept);
    }

    @Test
    void seedRepeatsItsHistory() {
        FailoverScenario scenario = new FailoverScenario.RandomFailures();
        assertThat(scenario.fingerprintOf(3)).isEqualTo(scenario.fingerprintOf(3));
    }
}
