package io.tidemark.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sim.ScheduledRecords.Disturbance;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Schedules keep their promises on a cluster, whatever faults occur. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class SchedulesInClusterTest {
    private long crashes;
    private long delivered;
    private long withdrawn;

    @Test
    void eachScheduleIsDeliveredOnceAndNeitherEarlyNorAfterItsCancellation() {
        Seeds.forEach(15, 5_000, this::run);
        System.err.println(
                "schedules in clusters: " + crashes + " crashes, " + delivered + " delivered, " + withdrawn
                        + " withdrawn");
        assertThat(delivered).isPositive();
        assertThat(withdrawn).isPositive();
    }

    @Test
    void aReaderOfUncommittedRecordsGetsEachScheduleOnceWhileLeadersMove() {
        Seeds.forEach(6, 500, new ScheduledRecords.MovesRunner()::accept);
    }

    @Test
    void aReaderOfUncommittedRecordsGetsEachScheduleOnceWhileATargetRefusesOthers() {
        Seeds.forEach(3, 200,
                seed -> new ClusterWorld(seed, new ScheduledRecords(Disturbance.REFUSALS)).runUndisturbed());
    }

    private void run(long seed) {
        ScheduledRecords records = new ScheduledRecords(Disturbance.FAILURES);
        ClusterWorld world = new ClusterWorld(seed, records);
        world.run();
        crashes += world.crashes();
        delivered += records.delivered();
        withdrawn += records.withdrawn();
    }
}
