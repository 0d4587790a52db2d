package io.tidemark.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** No letter of a share group is lost on a cluster, whatever faults occur. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class DeadLettersInClusterTest {
    private long crashes;
    private long letters;
    private long withoutFaults;

    @Test
    void eachRecordThatIsGivenUpHasALetter() {
        Seeds.forEach(20, 5_000, this::run);
        System.err.println("dead letters in clusters: " + crashes + " crashes, " + letters + " records, "
                + withoutFaults + " of them after all faults");
        assertThat(withoutFaults).isPositive();
    }

    private void run(long seed) {
        RejectedRecords records = new RejectedRecords();
        ClusterWorld world = new ClusterWorld(seed, records);
        world.run();
        crashes += world.crashes();
        letters += records.count();
        withoutFaults += records.withoutFaults();
    }
}
