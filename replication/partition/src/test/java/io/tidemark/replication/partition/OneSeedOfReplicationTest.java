package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.QuietLogging;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The quick tests' sample of {@link ReplicationSimulationTest}. */
@ExtendWith(QuietLogging.class)
class OneSeedOfReplicationTest {
    @Test
    void acknowledgedOrReadRecordsAreNeverLostOrChanged() {
        ReplicationSimulation simulation = new ReplicationSimulation(0);
        simulation.run();
        assertThat(simulation.history.acknowledged()).isNotEmpty();
    }
}
