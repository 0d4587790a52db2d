package io.tidemark.broker.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ShardDelaysTest {
    @Test
    void tasksThatStillWaitCountWithTheirAge() {
        SimulatedScheduler scheduler = new SimulatedScheduler(1);
        SimulatedShard owner = scheduler.shard("metadata");
        SimulatedShard slow = scheduler.shard("slow");
        ShardDelays delays = new ShardDelays(owner, scheduler.clock(),
                List.of(new ShardDelays.Measured(slow, () -> 0)));
        owner.run(delays::start);
        scheduler.runForMs(5_000, 1_000);
        assertThat(delays.medianNanos()).isLessThan(TimeUnit.MILLISECONDS.toNanos(10));
        slow.pause();
        scheduler.runForMs(5_000, 1_000);
        assertThat(delays.medianNanos()).isGreaterThan(TimeUnit.SECONDS.toNanos(1));
    }
}
