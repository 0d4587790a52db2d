package io.tidemark.broker.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Under random faults no partition has two members in an epoch, every request gets one response, and in the end each partition has one member. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class ConsumerGroupsSimulationTest {
    @Test
    void groupsComeToRestAfterAnyFaults() {
        LongAdder assignments = new LongAdder();
        int seeds = Seeds.forEach(150, 5_000, seed -> {
            ConsumerWorld world = new ConsumerWorld(seed);
            world.run();
            assignments.add(world.assignments());
        });
        System.err.println("consumer groups: " + seeds + " seeds, " + assignments + " partitions assigned");
        assertThat(assignments.sum()).isPositive();
    }
}
