package io.tidemark.broker.sim.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Under load, each value of {@code acks} keeps its promise for any mix of clients. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class WriteContractSimulationTest {
    @Test
    void withMinAcksTheBacklogOfAnyClientsIsBounded() {
        Seeds.forEach(4, 300, new ContractScenarios.MixedClients()::accept);
    }

    @Test
    void followerStaysWhileAnotherShardFillsItsLinkInTwoLanes() {
        new ContractScenarios.MixedClients().accept(248);
    }

    @Test
    void shortTimeoutLeavesEnoughTimeForASlowLink() {
        new ContractScenarios.MixedClients().accept(66);
    }

    @Test
    void followersThatTakeTurnsAtBeingSlowerStay() {
        new ContractScenarios.MixedClients().accept(9);
    }

    @Test
    void withMinAcksALeadersCrashLosesNothingAcknowledged() {
        Seeds.forEach(4, 100, new ContractScenarios.LeaderCrash()::accept);
    }

    @Test
    void bytesInDoubtAreLimitedWhileTheFirstWriteOfAConnectionWaits() {
        new ContractScenarios.LeaderCrash().accept(92);
    }

    @Test
    void handoverStoresNoBatchTwice() {
        Seeds.forEach(3, 100, new ContractScenarios.Handover()::accept);
    }

    @Test
    void withoutMinAcksWritersThatOutrunTheFollowersAreNotHeldBack() {
        Seeds.forEach(2, 100, new ContractScenarios.OutrunFollowers()::accept);
    }

    @Test
    void aPartitionThatAFollowersFetchPassedOverIsServedNext() {
        new ContractScenarios.SteadilyOutrun().accept(9);
    }

    @Test
    void aWriteDoesNotJoinABacklogThatWouldOutlastItsTimeout() {
        Seeds.forEach(2, new ContractScenarios.SteadilyOutrun()::accept);
    }

    @Test
    void behindABacklogAWriteWithAcksAllSucceedsOrFailsBeforeItsAppend() {
        Seeds.forEach(2, 100, new ContractScenarios.BehindBacklog()::accept);
    }

    @Test
    void orderlyStopLosesNoBacklog() {
        Seeds.forEach(1, 100, new ContractScenarios.StopWithBacklog()::accept);
    }

    @Test
    void waitingWritesOfAClientThatHasLeftAreNotStored() {
        Seeds.forEach(1, 100, new ContractScenarios.AbandonedWrites()::accept);
    }

    @Test
    void writesWaitForTheLogsOfANewTopic() {
        Seeds.forEach(2, 100, new ContractScenarios.NewTopic()::accept);
    }

    @Test
    void connectionsShareASlowDiskByBytes() {
        Seeds.forEach(4, 100, new SlowDisks()::accept);
    }

    @Test
    void seedRepeatsItsRun() {
        for (OverloadScenario each : List.of(new ContractScenarios.LeaderCrash(), new SlowDisks()))
            assertThat(each.fingerprintOf(1)).isEqualTo(each.fingerprintOf(1));
    }
}
