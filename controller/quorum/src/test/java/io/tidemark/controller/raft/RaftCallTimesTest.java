package io.tidemark.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.google.protobuf.ByteString;
import io.tidemark.controller.rpc.RaftCallMonitor.MonitoredCall;
import io.tidemark.sim.SimulatedScheduler;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests which responses a candidate waits for, and for how long, in virtual time. */
class RaftCallTimesTest {
    private static final RequestVoteResponse GRANTED = RequestVoteResponse.newBuilder().setTerm(1)
            .setGranted(true).build();
    private static final RequestVoteResponse REFUSED = GRANTED.toBuilder().setGranted(false).build();

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final Timer timer = new SimulatedTimer(scheduler.shard("timers"));
    private final ElectionTimers timers = new ElectionTimers(timer, timer, scheduler.clock(),
            ModelVoter.ELECTIONS, new ElectionOrder(1), () -> 0);
    private final RaftCallTimes calls = new RaftCallTimes(scheduler.clock(), timers);

    private MonitoredCall ask(String voter, boolean isPreVote) {
        return calls.onSend(
                RequestVoteRequest.newBuilder().setPeerId(voter).setPreVote(isPreVote).buildPartial(), 0);
    }

    private void pass(long ms) {
        scheduler.runForMs(ms, 10_000);
    }

    private long timeOut(MonitoredCall call) {
        pass(call.timeoutMs());
        call.onEnd().apply(null);
        return call.timeoutMs();
    }

    @Test
    void anElectionIsNotGivenUpWhileItWaitsForADisk() {
        AtomicBoolean isGivenUp = new AtomicBoolean();
        timers.voteTimer().newTimeout(_ -> isGivenUp.set(true), 0, TimeUnit.MILLISECONDS);
        Runnable endWrite = timers.votes().beginLocalStep();
        pass(20_000);
        endWrite.run();
        MonitoredCall vote = ask("slow", false);
        pass(20_000);
        vote.onEnd().apply(REFUSED);
        assertThat(isGivenUp).isFalse();
        pass(ModelVoter.ELECTIONS.voteTimeoutMs() + 1);
        assertThat(isGivenUp).isTrue();
    }

    @Test
    void noVoteIsAwaitedFromASilentVoterNorAfterARefusal() {
        ask("silent", true);
        ask("silent", false);
        assertThat(timers.votes().isUnderWay()).isFalse();
        ask("slow", false);
        assertThat(timers.votes().isUnderWay()).isTrue();
        ask("rival", false).onEnd().apply(REFUSED);
        assertThat(timers.votes().isUnderWay()).isFalse();
    }

    @Test
    void aPreVoteThatArrivesAfterTheLeaderIsBackDoesNotCount() {
        assertThat(ask("voter", true).onEnd().apply(GRANTED)).isEqualTo(GRANTED);
        MonitoredCall late = ask("voter", true);
        timers.onLeaderContact();
        assertThat(late.onEnd().apply(GRANTED)).isEqualTo(REFUSED);
    }

    @Test
    void eachTimeoutGivesTheNextRequestLongerUpToABound() {
        assertThat(LongStream.range(0, 5).map(_ -> timeOut(ask("slow", false))))
                .containsExactly(5_000L, 15_000L, 35_000L, 65_000L, 65_000L);
        assertThat(timers.votes().patienceMs()).isEqualTo(VoteProgress.MAX_PATIENCE_MS);
        AppendEntriesRequest append = AppendEntriesRequest.newBuilder().setData(ByteString.EMPTY)
                .buildPartial();
        assertThat(LongStream.range(0, 4).map(_ -> timeOut(calls.onSend(append, 2_000))))
                .containsExactly(2_000L, 6_000L, 12_000L, 12_000L);
    }
}
