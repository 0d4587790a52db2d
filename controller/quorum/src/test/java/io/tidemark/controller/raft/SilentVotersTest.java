package io.tidemark.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import io.tidemark.common.config.Voter;
import io.tidemark.sim.LoggedLines;
import io.tidemark.sim.SimulatedClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SilentVotersTest {
    private static final PeerId PEER = RaftSettings.peer(new Voter(3, "somewhere", 7));
    private static final int HEARTBEAT_MS = 250;
    private static final Status FAILED = new Status(RaftError.EINTERNAL, "connection refused");

    @RegisterExtension
    final LoggedLines lines = new LoggedLines(SilentVoters.class);

    private final SimulatedClock clock = new SimulatedClock();
    private final SilentVoters voters = new SilentVoters(clock, name -> name);

    private void failFor(int ms) {
        for (int passed = 0; passed < ms; passed += HEARTBEAT_MS) {
            voters.onError(PEER, FAILED);
            clock.advanceMs(HEARTBEAT_MS);
        }
    }

    @Test
    void aSilentVoterIsLoggedOnceAndOnceMoreWhenItResponds() {
        failFor(SilentVoters.SILENT_MS);
        voters.onResponse(PEER);
        assertThat(lines.messages()).as("a short silence").isEmpty();

        failFor(3_600_000);
        voters.onResponse(PEER);
        voters.onResponse(PEER);
        assertThat(lines.messages()).containsExactly(
                "Controller 3 at somewhere:7 is not responding",
                "Controller 3 at somewhere:7 is responding again after 3600000 ms");
    }
}
