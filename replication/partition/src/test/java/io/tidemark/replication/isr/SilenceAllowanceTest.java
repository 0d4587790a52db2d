package io.tidemark.replication.isr;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.peer.Allowance;
import io.tidemark.common.peer.TimerLag;
import io.tidemark.replication.replica.ReplicationLimits;
import io.tidemark.sim.SimulatedClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SilenceAllowanceTest {
    private static final ReplicationLimits LIMITS = ReplicationLimits.DEFAULT;

    private final SimulatedClock clock = new SimulatedClock();
    private int nodeAllowanceMs;
    private final SilenceAllowance allowance = new SilenceAllowance(LIMITS, () -> nodeAllowanceMs);

    private void fireTimers(int count, long lateMs) {
        for (int i = 0; i < count; i++) {
            clock.advanceMs(100 + lateMs);
            allowance.timerFired(lateMs, false, clock.monotonicMs());
        }
    }

    private long allowedMs() {
        return allowance.allowedMs(new ReplicaProgress(2, 0), false, clock.monotonicMs());
    }

    @BeforeEach
    void warmUp() {
        fireTimers(100, 0);
    }

    @Test
    void followersGetMoreTimeWhenTheFirstWritersWaitHoweverLongTheShardWasIdle() {
        SilenceAllowance first = new SilenceAllowance(LIMITS, () -> 0);
        ReplicaProgress follower = new ReplicaProgress(2, 0);
        clock.advanceMs(3_600_000);

        first.timerFired(0, false, clock.monotonicMs());
        clock.advanceMs(LIMITS.stallMs());
        assertThat(first.allowedMs(follower, false, clock.monotonicMs())).isEqualTo(LIMITS.stallMs());

        clock.advanceMs(LIMITS.replicaLagTimeMaxMs() - LIMITS.stallMs());
        first.timerFired(0, false, clock.monotonicMs());
        assertThat(first.allowedMs(follower, false, clock.monotonicMs())).isEqualTo(LIMITS.quickLagMs());
    }

    @Test
    void lateTimerIsASignOfLoad() {
        fireTimers(1, 100);
        assertThat(allowedMs()).isEqualTo(LIMITS.stallMs());
        fireTimers(100, 0);
        assertThat(allowedMs()).isEqualTo(LIMITS.quickLagMs());
    }

    @Test
    void allowanceOfTheNodeGivesAFollowerMoreTimeUpToTheLagTime() {
        nodeAllowanceMs = 4_000;
        assertThat(allowedMs()).isEqualTo(LIMITS.quickLagMs() + 4_000);
        nodeAllowanceMs = Allowance.MAX_MS;
        fireTimers(1, 100);
        assertThat(allowedMs()).isEqualTo(LIMITS.replicaLagTimeMaxMs());
    }

    @Test
    void aMachineThatIsMerelyBusyFailsOverAsFastAsAnIdleOne() {
        fireTimers(TimerLag.SAMPLES, TimerLag.BUSY_LAG_MS);
        assertThat(allowedMs()).isEqualTo(LIMITS.quickLagMs());
    }

    @Test
    void onePauseIsNoStarvationHoweverManyTimersItDelays() {
        for (int partition = 0; partition < 1_000; partition++)
            allowance.timerFired(400, true, clock.monotonicMs());
        assertThat(allowedMs()).isEqualTo(LIMITS.quickLagMs());
    }

    @Test
    void aSlowFetchIsASignOfLoadButTheEndOfAnOutageIsNot() {
        allowance.acknowledged(LIMITS.stallMs() + 1, clock.monotonicMs());
        assertThat(allowedMs()).isEqualTo(LIMITS.quickLagMs());
        allowance.acknowledged(LIMITS.stallMs(), clock.monotonicMs());
        assertThat(allowedMs()).isEqualTo(LIMITS.stallMs());
    }
}
