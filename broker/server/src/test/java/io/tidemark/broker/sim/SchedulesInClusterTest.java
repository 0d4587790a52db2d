package io.tidemark.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Schedules keep their promises on a cluster, whatever faults occur. The campaign is {@code schedules}. */
@ExtendWith(QuietLogging.class)
class SchedulesInClusterTest {
    private long crashes;
    private long delivered;
    private long withdrawn;

    @Test
    void eachScheduleIsDeliveredOnceAndNeitherEarlyNorAfterItsCancellation() {
        Seeds.forEach("schedules", 15, 5_000, this::run);
        System.err.println(
                "schedules in clusters: " + crashes + " crashes, " + delivered + " delivered, " + withdrawn
                        + " withdrawn");
        assertThat(delivered).isPositive();
        assertThat(withdrawn).isPositive();
    }

    private void run(long seed) {
        ScheduledRecords records = new ScheduledRecords();
        ClusterWorld world = new ClusterWorld(seed, records);
        world.run();
        crashes += world.crashes();
        delivered += records.delivered();
        withdrawn += records.withdrawn();
    }
}
