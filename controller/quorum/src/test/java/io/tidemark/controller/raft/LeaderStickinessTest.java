package io.tidemark.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.util.timer.Timer;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedScheduler;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests which requests for votes are refused before JRaft handles them. */
class LeaderStickinessTest {
    private static final int VOTER = 2;
    private static final int REMOVED = 9;

    /** The maximum silence of a leader. */
    private static final int LONG_MS = ModelVoter.ELECTIONS.timeoutMs()
            * (1 + QuorumSlowness.MAX_LAG_TIMEOUTS);

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedClock clock = scheduler.clock();
    private final Timer timer = new SimulatedTimer(scheduler.shard("timers"));
    private final ElectionOrder order = new ElectionOrder(1);
    private final ElectionTimers timers = new ElectionTimers(timer, timer, clock, ModelVoter.ELECTIONS,
            order, () -> 0);
    private final AtomicBoolean leads = new AtomicBoolean();
    private final LeaderStickiness stickiness = new LeaderStickiness(leads::get, timers, order, _ -> {});

    private boolean refuses(int candidate, boolean isPre) {
        return stickiness.refuses(RequestVoteRequest.newBuilder().setGroupId("group").setPeerId("any")
                .setServerId(new PeerId("127.0.0.1", 9093, candidate).toString()).setTerm(7)
                .setLastLogTerm(1).setLastLogIndex(1).setPreVote(isPre).build());
    }

    private void setVoters(int... voters) {
        order.onImage(ModelVoter.imageOf(IntStream.of(voters)));
    }

    @Test
    void aLeaderGrantsNoPreVoteEvenWithoutContactToFollowers() {
        leads.set(true);
        clock.advanceMs(60_000);
        assertThat(refuses(VOTER, true)).isTrue();
        leads.set(false);
        assertThat(refuses(VOTER, true)).isFalse();
    }

    @Test
    void aFollowerGrantsAPreVoteOnlyWhenItsLeaderIsSilent() {
        timers.onLeaderContact();
        assertThat(refuses(VOTER, true)).isTrue();
        clock.advanceMs(LONG_MS);
        assertThat(refuses(VOTER, true)).isFalse();
    }

    /** The candidate's term has begun, and the leader will see it; or the leader is transferring its leadership. */
    @Test
    void aVotersCandidacyIsLeftToRaftButARemovedNodesIsNot() {
        setVoters(1, 2, 3);
        timers.onLeaderContact();
        assertThat(refuses(VOTER, false)).isFalse();
        assertThat(refuses(REMOVED, false)).isTrue();
        clock.advanceMs(LONG_MS);
        assertThat(refuses(REMOVED, false)).isFalse();
    }

    @Test
    void anyNodeMayBeAVoterWhileNoVotersAreKnown() {
        timers.onLeaderContact();
        assertThat(refuses(REMOVED, false)).isFalse();
    }
}
