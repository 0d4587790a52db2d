package io.tidemark.controller.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.call.VoterAddress;
import io.tidemark.sim.LevelCost;
import org.junit.jupiter.api.Test;

class ReportedVotersTest {
    private final ReportedVoters voters = new ReportedVoters();

    private void report(int firstId, int count) {
        HelloResponse.Builder response = HelloResponse.newBuilder().setStatus(CallStatus.ANSWERED)
                .setClusterId("cluster");
        for (int id = firstId; id < firstId + count; id++)
            response.addVoters(VoterAddress.newBuilder().setNodeId(id).setHost("controller").setPort(9093));
        voters.update(response.build());
    }

    @Test
    void votersBeyondTheBoundAreIgnored() {
        report(0, 10 * ReportedVoters.MAX_VOTERS);
        assertThat(voters.addresses()).hasSize(ReportedVoters.MAX_VOTERS);
    }

    @LevelCost.Check
    void formerVotersCostNothing() {
        LevelCost.require(ReportedVoters.MAX_VOTERS, i -> report(i, 3));
        assertThat(voters.addresses()).hasSize(3);
    }
}
