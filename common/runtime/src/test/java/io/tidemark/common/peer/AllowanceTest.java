package io.tidemark.common.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import org.junit.jupiter.api.Test;

class AllowanceTest {
    private static final long STEPS = 100_000;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("metadata");
    private int congestionMs;
    private final Allowance allowance = new Allowance(scheduler.clock(), () -> congestionMs);

    @Test
    void calmNodeAndSlightlyLateHeartbeatsAddNothing() {
        shard.run(() -> allowance.watchTimers(shard));
        scheduler.runForMs(10_000, STEPS);
        allowance.onHeartbeat(125);
        assertThat(allowance.ms()).isZero();
    }

    @Test
    void lateHeartbeatRaisesItUpToTheCapAndItDecays() {
        allowance.onHeartbeat(500);
        assertThat(allowance.ms()).isEqualTo(3_000);
        allowance.onHeartbeat(60_000);
        assertThat(allowance.ms()).isEqualTo(Allowance.MAX_MS);
        scheduler.runForMs(Congestion.HALF_LIFE_MS, STEPS);
        assertThat(allowance.ms()).isEqualTo(Allowance.MAX_MS / 2);
    }

    @Test
    void largestMeasurementCountsAndNotTheirSum() {
        allowance.onHeartbeat(500);
        congestionMs = 2_000;
        assertThat(allowance.ms()).isEqualTo(3_000);
        congestionMs = 4_000;
        assertThat(allowance.ms()).isEqualTo(4_000);
    }

    @Test
    void singlePauseAddsNothing() {
        shard.run(() -> allowance.watchTimers(shard));
        pause(5_000);
        scheduler.runForMs(1_000, STEPS);
        assertThat(allowance.ms()).isZero();
    }

    @Test
    void repeatedlyLateTimersRaiseItUntilTheyAreOnTimeAgain() {
        shard.run(() -> allowance.watchTimers(shard));
        for (int i = 0; i < TimerLag.FREQUENT; i++)
            pause(230);
        assertThat(allowance.ms()).isBetween(2_500, 3_500);
        scheduler.runForMs(40_000, STEPS);
        assertThat(allowance.ms()).isZero();
    }

    private void pause(long ms) {
        shard.pause();
        scheduler.runForMs(ms, STEPS);
        shard.resume();
        scheduler.runForMs(0, STEPS);
    }
}
