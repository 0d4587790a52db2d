package io.tidemark.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.timer.Timeout;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.alipay.sofa.jraft.util.timer.TimerTask;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.config.Voter;
import io.tidemark.common.peer.TimerLag;
import io.tidemark.sim.SimulatedClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests when voters start elections, in virtual time. */
class ElectionTimersTest {
    private static final int TIMEOUT_MS = 300;
    private static final int DELAY_MS = 150;
    private static final int TURN_MS = 100;

    /** JRaft's election timeout, without its random part. */
    private static final int JRAFT_MS = ElectionTimers.JRAFT_TIMEOUTS * TIMEOUT_MS;
    private static final PeerId LEADER = new PeerId("127.0.0.1", 9093, 2);

    /** Records the delays, and runs tasks only when the test requests it. */
    private static final class RecordingTimer implements Timer {
        final List<Long> delays = new ArrayList<>();
        private TimerTask last = _ -> {};

        void expireLast() {
            try {
                last.run(new PendingTimeout(this, last));
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public Timeout newTimeout(TimerTask task, long delay, TimeUnit unit) {
            delays.add(unit.toMillis(delay));
            last = task;
            return new PendingTimeout(this, task);
        }

        @Override
        public Set<Timeout> stop() {
            return Set.of();
        }
    }

    private record PendingTimeout(Timer timer, TimerTask task) implements Timeout {
        @Override
        public boolean isExpired() {
            return false;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public boolean cancel() {
            return true;
        }
    }

    private final SimulatedClock clock = new SimulatedClock();
    private final RecordingTimer recorder = new RecordingTimer();

    /** Creates the timers of a node that has run for a while. */
    private ElectionTimers timersOf(int nodeId) {
        return timersOf(nodeId, new RaftSettings.Elections(TIMEOUT_MS, TIMEOUT_MS, DELAY_MS));
    }

    private ElectionTimers timersOf(int nodeId, RaftSettings.Elections elections) {
        ElectionTimers timers = newTimersOf(nodeId, elections);
        for (int i = 0; i < TimerLag.SAMPLES; i++) {
            timers.stepDownTimer().newTimeout(_ -> {}, 1, TimeUnit.MILLISECONDS);
            clock.advanceMs(1);
            recorder.expireLast();
        }
        return timers;
    }

    private ElectionTimers newTimersOf(int nodeId, RaftSettings.Elections elections) {
        ElectionOrder order = new ElectionOrder(nodeId);
        order.onImage(ModelVoter.imageOf(IntStream.of(1, 2, 3)));
        order.onFollowing(LEADER, 1);
        return new ElectionTimers(recorder, recorder, clock, elections, order, () -> 0);
    }

    /** Schedules a task with JRaft's delay, and returns the actual delay. */
    private long delayMs(Timer timer, long jraftMs) {
        timer.newTimeout(_ -> {}, jraftMs, TimeUnit.MILLISECONDS);
        return recorder.delays.getLast();
    }

    @Test
    void theFirstVoterStartsSoonAfterTheElectionTimeoutAndTheNextOneATurnLater() {
        for (int node : List.of(1, 3)) {
            ElectionTimers timers = timersOf(node);
            timers.onLeaderContact();
            assertThat(delayMs(timers.electionTimer(), 1_234))
                    .isEqualTo(TIMEOUT_MS + DELAY_MS / 2 + (node == 1 ? 0 : TURN_MS));
        }
    }

    @Test
    void theLastContactCounts() {
        ElectionTimers timers = timersOf(1);
        timers.onLeaderContact();
        clock.advanceMs(200);
        assertThat(delayMs(timers.electionTimer(), 1_234)).isEqualTo(TIMEOUT_MS + DELAY_MS / 2 - 200);
        timers.onLeaderContact();
        assertThat(delayMs(timers.electionTimer(), 1_234)).isEqualTo(TIMEOUT_MS + DELAY_MS / 2);
    }

    @Test
    void aFailedPreVoteIsRetriedATurnLaterAFewTimes() {
        ElectionTimers timers = timersOf(3);
        timers.onLeaderContact();
        clock.advanceMs(1_000);
        for (int i = 0; i < 4; i++)
            assertThat(delayMs(timers.electionTimer(), JRAFT_MS + 10_000)).isEqualTo(TURN_MS);
        assertThat(delayMs(timers.electionTimer(), JRAFT_MS + 10_000)).isEqualTo(TIMEOUT_MS + DELAY_MS);
        assertThat(delayMs(timers.electionTimer(), JRAFT_MS)).isEqualTo(TIMEOUT_MS);
        timers.onLeaderContact();
        assertThat(delayMs(timers.electionTimer(), JRAFT_MS)).isEqualTo(TIMEOUT_MS + DELAY_MS / 2 + TURN_MS);
        clock.advanceMs(1_000);
        assertThat(delayMs(timers.electionTimer(), JRAFT_MS)).isEqualTo(TURN_MS);
    }

    @Test
    void withoutALeaderOrAVoteTheDelayIsRandom() {
        assertThat(delayMs(timersOf(1).electionTimer(), JRAFT_MS + 5_000))
                .isEqualTo(TIMEOUT_MS + DELAY_MS / 2);
        ElectionTimers observer = timersOf(9);
        observer.onLeaderContact();
        assertThat(delayMs(observer.electionTimer(), JRAFT_MS + 10_000)).isEqualTo(TIMEOUT_MS + DELAY_MS);
    }

    @Test
    void aCandidateGivesUpAfterARandomDelay() {
        ElectionTimers timers = timersOf(1);
        timers.onLeaderContact();
        assertThat(delayMs(timers.voteTimer(), JRAFT_MS)).isEqualTo(TIMEOUT_MS);
        assertThat(delayMs(timers.voteTimer(), JRAFT_MS + 9_999)).isBetween((long) TIMEOUT_MS,
                TIMEOUT_MS + 150L);
    }

    /** JRaft's own heartbeats are rarer than one per election timeout. */
    @Test
    void aFollowerInContactWithItsLeaderDoesNotNeedJraftsOwnHeartbeats() {
        ElectionTimers timers = timersOf(1);
        IntSupplier maxSilenceMs = timers.heartbeatSettings(() -> false).maxSilenceMs();
        assertThat(maxSilenceMs.getAsInt()).isEqualTo(TIMEOUT_MS);
        timers.onLeaderContact();
        clock.advanceMs(TIMEOUT_MS - 1);
        assertThat(maxSilenceMs.getAsInt()).isEqualTo(5 * TIMEOUT_MS);
        clock.advanceMs(1);
        assertThat(maxSilenceMs.getAsInt()).isEqualTo(TIMEOUT_MS);
    }

    /**
     * JRaft waits for the response until the next heartbeat would be due, and then as long again before it sends one.
     */
    @Test
    void theLeaseOutlastsOneLostResponse() {
        int everyMs = JRAFT_MS / RaftNode.HEARTBEATS_PER_TIMEOUT;
        assertThat(timersOf(1).heartbeatSettings(() -> true).leaseMs().getAsInt()).isGreaterThan(3 * everyMs);
    }

    private void expireLate(ElectionTimers timers, long lateMs) {
        timers.electionTimer().newTimeout(_ -> {}, JRAFT_MS, TimeUnit.MILLISECONDS);
        clock.advanceMs(recorder.delays.getLast() + lateMs);
        timers.onLeaderContact();
        recorder.expireLast();
    }

    @Test
    void repeatedlyLateTimersExtendTheLeadersTimeoutUntilTheyAreOnTime() {
        ElectionTimers timers = timersOf(1);
        timers.onLeaderContact();
        expireLate(timers, 200);
        assertThat(silenceAllowedMs(timers)).as("after one that was late").isEqualTo(TIMEOUT_MS);
        expireLate(timers, 300);
        assertThat(silenceAllowedMs(timers)).as("after two").isEqualTo(TIMEOUT_MS + 2 * 200);
        for (int i = 0; i < TimerLag.SAMPLES; i++) expireLate(timers, 0);
        expireLate(timers, 60_000);
        expireLate(timers, 60_000);
        assertThat(silenceAllowedMs(timers)).as("at most")
                .isEqualTo(TIMEOUT_MS + QuorumSlowness.MAX_LAG_TIMEOUTS * TIMEOUT_MS);
        for (int i = 0; i < TimerLag.SAMPLES - 1; i++) expireLate(timers, 0);
        assertThat(silenceAllowedMs(timers)).as("once they are in time").isEqualTo(TIMEOUT_MS);
    }

    /** Measures for how long after the last contact the leader is considered alive. */
    private long silenceAllowedMs(ElectionTimers timers) {
        timers.onLeaderContact();
        long ms = 0;
        for (; timers.hasLeader(); ms++) clock.advanceMs(1);
        timers.onLeaderContact();
        return ms;
    }

    @Test
    void aNodeThatHasJustStartedGivesItsLeaderTheMaximumTime() {
        ElectionTimers timers = newTimersOf(1, new RaftSettings.Elections(TIMEOUT_MS, TIMEOUT_MS, DELAY_MS));
        assertThat(silenceAllowedMs(timers))
                .isEqualTo(TIMEOUT_MS + QuorumSlowness.MAX_LAG_TIMEOUTS * TIMEOUT_MS);
        assertThat(delayMs(timersOf(1).electionTimer(), JRAFT_MS)).as("with no leader yet")
                .isEqualTo(TIMEOUT_MS);
    }

    @Test
    void aVoteOrTheEndOfTheLeadersProcessChangesWhetherThereIsALeader() {
        ElectionTimers timers = timersOf(1);
        assertThat(timers.hasLeader()).as("before anything was heard").isFalse();
        timers.onLeaderContact();
        timers.onLeaderGone();
        assertThat(timers.hasLeader()).as("gone").isFalse();
        assertThat(timers.heartbeatSettings(() -> false).maxSilenceMs().getAsInt()).isZero();
        timers.onVoted();
        assertThat(timers.hasLeader()).as("whoever it has voted for").isTrue();
        clock.advanceMs(TIMEOUT_MS);
        assertThat(timers.hasLeader()).isFalse();
    }

    @Test
    void failedElectionsGetMoreTimeUpToALimit() {
        ElectionTimers timers = timersOf(1);
        assertThat(LongStream.range(0, 7).map(_ -> delayMs(timers.voteTimer(), JRAFT_MS)))
                .containsExactly(300L, 300L, 600L, 1_200L, 2_400L, 2_400L, 2_400L);
        timers.onLeaderContact();
        delayMs(timers.electionTimer(), JRAFT_MS);
        assertThat(delayMs(timers.voteTimer(), JRAFT_MS)).as("after there was a leader")
                .isEqualTo(TIMEOUT_MS);
    }

    @Test
    void aVoteThatIsSplitAfterTheEndOfTheLeadersProcessIsRepeatedSoon() {
        for (int node : List.of(1, 3)) {
            ElectionTimers timers = timersOf(node, new RaftSettings.Elections(30_000, 30_000, 10_000));
            timers.onLeaderContact();
            timers.onLeaderGone();
            timers.startElection();
            long place = node == 1 ? 1 : 2;
            assertThat(LongStream.range(0, 5).map(_ -> delayMs(timers.voteTimer(), 90_000)))
                    .containsExactly(200 * place, 400 * place, 800 * place, 1_600 * place, 1_600 * place);
        }
    }

    @Test
    void anElectionAfterTheEndOfTheLeadersProcessWaitsForACandidateWithAPreVote() {
        ElectionTimers timers = timersOf(3);
        timers.onLeaderContact();
        timers.electionTimer().newTimeout(_ -> {}, JRAFT_MS, TimeUnit.MILLISECONDS);
        timers.onLeaderGone();
        timers.onPreVoteGranted();
        clock.advanceMs(50);
        timers.startElection();
        assertThat(recorder.delays.getLast()).isEqualTo(150);
        clock.advanceMs(100);
        assertThat(delayMs(timers.electionTimer(), JRAFT_MS)).as("after a failed pre-vote").isEqualTo(50);
        clock.advanceMs(50);
        assertThat(delayMs(timers.electionTimer(), JRAFT_MS)).isEqualTo(40);
    }

    @Test
    void eachOfKafkasTwoTimeoutKeysTakesEffectAlone() {
        ElectionTimers patient = timersWith("controller.quorum.fetch.timeout.ms=2000");
        assertThat(silenceAllowedMs(patient)).isEqualTo(2_000);
        assertThat(delayMs(patient.voteTimer(), 0)).isEqualTo(TIMEOUT_MS);
        ElectionTimers slow = timersWith("controller.quorum.election.timeout.ms=1000");
        assertThat(silenceAllowedMs(slow)).isEqualTo(TIMEOUT_MS);
        assertThat(delayMs(slow.voteTimer(), 0)).isEqualTo(1_000);
    }

    private ElectionTimers timersWith(String setting) {
        return timersOf(1, RaftSettings.of(NodeConfigs.of(setting), new Voter(1, "host", 9093)).elections());
    }
}
