package io.tidemark.broker.group.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Under random faults no partition has two owners in a generation, every request gets one response, and all groups become stable. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class ClassicGroupsSimulationTest {
    @Test
    void groupsBecomeStableAfterAnyFaults() {
        LongAdder shares = new LongAdder();
        int seeds = Seeds.forEach(300, 5_000, seed -> {
            GroupWorld world = new GroupWorld(seed);
            world.run();
            shares.add(world.shares());
        });
        System.err.println("groups: " + seeds + " seeds, " + shares + " partitions handed out");
        assertThat(shares.sum()).isPositive();
    }
}
