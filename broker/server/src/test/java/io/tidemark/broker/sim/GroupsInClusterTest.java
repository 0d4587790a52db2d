package io.tidemark.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The group coordinators of a cluster lose nothing that they have acknowledged, while their partitions move between
 * brokers.
 */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class GroupsInClusterTest {
    private long crashes;
    private long acknowledged;
    private long fetched;

    @Test
    void committedOffsetsAreNeverLostOrReset() {
        Seeds.forEach(60, 5_000, this::run);
        System.err.println("groups in clusters: " + crashes + " crashes, " + acknowledged
                + " commits acknowledged, " + fetched + " read");
        assertThat(fetched).isPositive();
    }

    private void run(long seed) {
        OffsetCommitters committers = new OffsetCommitters();
        ClusterWorld world = new ClusterWorld(seed, committers);
        world.run();
        crashes += world.crashes();
        acknowledged += committers.acknowledged();
        fetched += committers.fetched();
    }
}
