package io.tidemark.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The share coordinators of a cluster lose nothing that they have acknowledged, and no write takes effect after a later
 * one, while brokers crash, hang and lose power.
 */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class ShareStatesInClusterTest {
    private long crashes;
    private long acknowledged;
    private long reads;
    private long deleted;

    @Test
    void acknowledgedWritesAreNeverLostOrUndone() {
        Seeds.forEach(100, 5_000, this::run);
        System.err.println("share states in clusters: " + crashes + " crashes, " + acknowledged
                + " writes acknowledged, " + reads + " states read, " + deleted
                + " obsolete records deleted");
        assertThat(reads).isPositive();
        assertThat(deleted).isPositive();
    }

    private void run(long seed) {
        ShareStateWriters writers = new ShareStateWriters();
        ClusterWorld world = new ClusterWorld(seed, writers);
        world.run();
        crashes += world.crashes();
        acknowledged += writers.sum(ShareStateWriter::acknowledged);
        reads += writers.sum(ShareStateWriter::reads);
        deleted += writers.deleted();
    }
}
