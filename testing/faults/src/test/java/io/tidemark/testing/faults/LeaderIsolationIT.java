package io.tidemark.testing.faults;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.faults.injection.Faults;
import io.tidemark.testing.faults.machine.Equipment;
import io.tidemark.testing.faults.machine.FaultWorkload;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The example in testing.md of a test that chooses its own faults. */
@Tag(Campaign.PROCESSES)
@Campaign.Only
class LeaderIsolationIT {
    @Test
    void noAcknowledgedRecordIsLostWhenAnIsolatedLeaderIsReplaced() throws Exception {
        try (FaultCluster cluster = FaultCluster.start(List.of(FaultWorkload.IDEMPOTENT),
                Equipment.PACKET_FILTER)) {
            int leader = cluster.awaitLeader(FaultWorkload.TOPIC, 0, 1, 2, 3);
            Integer[] others = {leader % 3 + 1, (leader + 1) % 3 + 1};

            cluster.during(Faults.cut(leader, others),
                    () -> cluster.awaitLeader(FaultWorkload.TOPIC, 0, others));

            cluster.assertNoAnomaly();
        }
    }
}
