package io.tidemark.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.peer.TimerLag;
import io.tidemark.sim.SimulatedClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class QuorumSlownessTest {
    private static final int USUAL_MS = 250;

    private final SimulatedClock clock = new SimulatedClock();
    private int congestionMs;
    private final QuorumSlowness slowness = new QuorumSlowness(clock, ModelVoter.ELECTIONS, USUAL_MS,
            () -> congestionMs);

    @BeforeEach
    void runForAWhile() {
        expire(TimerLag.SAMPLES, 1);
        slowness.onLeaderMessage(1);
    }

    private void expire(int timers, long lateMs) {
        for (int i = 0; i < timers; i++) slowness.onTimerExpired(lateMs);
    }

    private int extensionAfter(long silenceMs, long term) {
        clock.advanceMs(silenceMs);
        slowness.onLeaderMessage(term);
        return slowness.leaderExtensionMs();
    }

    @Test
    void aFalseAlarmGivesTheNextOneLongerForAWhile() {
        assertThat(extensionAfter(USUAL_MS, 1)).isEqualTo(2);
        assertThat(extensionAfter(USUAL_MS + 400, 1)).isEqualTo(800);
        clock.advanceMs(QuorumSlowness.HALF_LIFE_MS);
        assertThat(slowness.leaderExtensionMs()).isEqualTo(400);
        slowness.onLeaderMessage(1);
        assertThat(extensionAfter(USUAL_MS + QuorumSlowness.MAX_FALSE_ALARM_MS, 1))
                .isEqualTo(QuorumSlowness.MAX_ALLOWANCE_MS);
    }

    @Test
    void anElectionWasAFalseAlarmOnlyIfTheReplacedLeaderReturnsSoon() {
        assertThat(extensionAfter(USUAL_MS + 200, 2)).isEqualTo(2);
        assertThat(extensionAfter(200, 1)).isEqualTo(800);
    }

    @Test
    void neitherAnOutageNorAPauseOfThisProcessIsAFalseAlarm() {
        assertThat(extensionAfter(USUAL_MS + QuorumSlowness.MAX_FALSE_ALARM_MS + 1, 1)).isEqualTo(2);
        slowness.onOwnPause();
        assertThat(extensionAfter(1_000, 1)).isEqualTo(2);
    }

    @Test
    void timersThatOftenWaitForAProcessorGiveTheLeaderManyTimesTheirDelay() {
        expire(TimerLag.FREQUENT - 1, 30);
        assertThat(slowness.leaderExtensionMs()).isEqualTo(60);
        expire(1, 30);
        assertThat(slowness.leaderExtensionMs()).isEqualTo(2_000);
        expire(TimerLag.SAMPLES, 60_000);
        assertThat(slowness.leaderExtensionMs()).isEqualTo(QuorumSlowness.MAX_ALLOWANCE_MS);
    }

    @Test
    void congestionGivesMoreTimeToTheLeaderItsFollowersAndTheBrokers() {
        congestionMs = 5_000;
        assertThat(slowness.leaderExtensionMs()).isEqualTo(5_000);
        assertThat(slowness.leaseExtensionMs()).isEqualTo(5_000);
        assertThat(slowness.messageDelayMs()).isEqualTo(5_000);
    }

    @Test
    void slowResponsesExtendOnlyTheLease() {
        slowness.onRoundTrip(700);
        assertThat(slowness.leaderExtensionMs()).isEqualTo(2);
        assertThat(slowness.leaseExtensionMs()).isEqualTo(2 + 1_400);
    }
}
