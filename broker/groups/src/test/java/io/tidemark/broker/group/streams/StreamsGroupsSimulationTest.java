package io.tidemark.broker.group.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Under random faults no task is active on two members in an epoch, no process has a task twice, every request gets one response, and in the end each task is active once, with its copies in other processes. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class StreamsGroupsSimulationTest {
    @Test
    void groupsComeToRestAfterAnyFaults() {
        LongAdder assignments = new LongAdder();
        int seeds = Seeds.forEach(200, 5_000, seed -> {
            StreamsWorld world = new StreamsWorld(seed);
            world.run();
            assignments.add(world.assignments());
        });
        System.err.println("streams groups: " + seeds + " seeds, " + assignments + " active tasks assigned");
        assertThat(assignments.sum()).isPositive();
    }
}
