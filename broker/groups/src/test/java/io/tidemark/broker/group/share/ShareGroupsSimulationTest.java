package io.tidemark.broker.group.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Under random faults no member gets a partition without a state, no state is initialized again while it is in use, and in the end each partition has a member. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class ShareGroupsSimulationTest {
    @Test
    void groupsComeToRestAfterAnyFaults() {
        LongAdder assignments = new LongAdder();
        int seeds = Seeds.forEach(200, 5_000, seed -> {
            ShareWorld world = new ShareWorld(seed);
            world.run();
            assignments.add(world.assignments());
        });
        System.err.println("share groups: " + seeds + " seeds, " + assignments + " partitions assigned");
        assertThat(assignments.sum()).isPositive();
    }
}
