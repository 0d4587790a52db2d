package io.tidemark.broker.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedScheduler;
import org.junit.jupiter.api.Test;

class SlicePacerTest {
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SlicePacer pacer = new SlicePacer(scheduler.clock());

    @Test
    void theNextSliceWaitsAsLongAsTheLastOneTook() {
        assertThat(pacer.remainingPauseMs()).isZero();
        pacer.run(() -> scheduler.runForMs(30, 1));
        assertThat(pacer.remainingPauseMs()).isEqualTo(30);
        scheduler.runForMs(30, 1);
        assertThat(pacer.remainingPauseMs()).isZero();
    }
}
