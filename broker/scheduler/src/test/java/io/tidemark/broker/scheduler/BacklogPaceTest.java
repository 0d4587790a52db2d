package io.tidemark.broker.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Shard;
import io.tidemark.sim.SimulatedScheduler;
import org.junit.jupiter.api.Test;

class BacklogPaceTest {
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final BacklogPace pace = new BacklogPace();

    @Test
    void theLanesOfAShardRestOneAfterTheOther() {
        Shard shard = scheduler.shard("one");
        long restMs = 10L * BacklogPace.REST_FACTOR;

        assertThat(pace.nextRoundMs(shard, 90, 100)).isEqualTo(100 + restMs);
        assertThat(pace.nextRoundMs(shard, 95, 105)).isEqualTo(100 + 2 * restMs);
        assertThat(pace.nextRoundMs(scheduler.shard("other"), 95, 105)).isEqualTo(105 + restMs);
        assertThat(pace.nextRoundMs(shard, 9_990, 10_000)).isEqualTo(10_000 + restMs);
    }

    @Test
    void aRoundThatHasWaitedForAFailoverCausesNoLongRest() {
        assertThat(pace.nextRoundMs(scheduler.shard("one"), 0, 3_000))
                .isEqualTo(3_000 + BacklogPace.MAX_ROUND_MS * BacklogPace.REST_FACTOR);
    }
}
