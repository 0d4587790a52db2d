package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Brokers keep all acknowledged records through crashes, pauses, power failures and network partitions.
 */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class ReplicationSimulationTest {
    private long crashes;
    private long acknowledged;
    private long reads;
    private long deletions;
    private long damages;
    private long fullDisks;

    @Test
    void acknowledgedOrReadRecordsAreNeverLostOrChanged() {
        int seeds = Seeds.forEach(150, 5_000, this::run);
        System.err.println("replication: " + crashes + " crashes, " + acknowledged + " records acknowledged, "
                + reads + " read, " + deletions + " deletions answered, " + damages + " damages repaired, "
                + fullDisks + " full disks");
        assertThat(acknowledged).isPositive();
        if (seeds > 50) {
            assertThat(deletions).isPositive();
            assertThat(damages).isPositive();
            assertThat(fullDisks).isPositive();
        }
    }

    @Test
    void noRecordIsLostOrChangedWhilePagesAreEvicted() {
        Seeds.forEach(25, 1_000, seed -> new ReplicationSimulation(seed, true).run());
    }

    @Test
    void aSegmentThatIsShortenedAgainDuringItsRepairLeavesTheReplicaOnline() {
        new ReplicationSimulation(486, true).run();
    }

    private void run(long seed) {
        ReplicationSimulation simulation = new ReplicationSimulation(seed);
        simulation.run();
        crashes += simulation.crashes();
        acknowledged += simulation.history.acknowledged().size();
        reads += simulation.history.reads();
        damages += simulation.damages();
        fullDisks += simulation.fullDisks();
        deletions += simulation.history.deletions();
    }
}
