package io.tidemark.broker.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedScheduler;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class DamageTrackingTest {
    private static final TopicIdPartition ONE = new TopicIdPartition(new Uuid(1, 1), 0, "a");
    private static final TopicIdPartition OTHER = new TopicIdPartition(new Uuid(1, 1), 1, "a");

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final DamagedReplicas damaged = new DamagedReplicas(scheduler.clock());

    @Test
    void damageThatIsRepairedWithinAMomentMovesNoLeadership() {
        damaged.onDamage(ONE, true);
        damaged.onDamage(OTHER, true);
        scheduler.runForMs(DamagedReplicas.GRACE_MS - 1, 1);
        assertThat(damaged.lasting()).isEmpty();
        assertThat(damaged.sinceMs()).containsOnlyKeys(ONE, OTHER);
        damaged.onDamage(ONE, false);
        scheduler.runForMs(1, 1);
        assertThat(damaged.lasting()).containsExactly(OTHER);
        damaged.retain(ONE::equals);
        assertThat(damaged.lasting()).isEmpty();
    }

    @Test
    void aReplicaThatWasDamagedBeforeTheStartCountsAsDamagedUntilItWasRead() {
        damaged.addUnread(ONE);
        damaged.addUnread(OTHER);
        assertThat(damaged.lasting()).containsExactlyInAnyOrder(ONE, OTHER);
        assertThat(damaged.sinceMs()).isEmpty();
        damaged.onDamage(ONE, true);
        damaged.markRead(ONE);
        damaged.markRead(OTHER);
        assertThat(damaged.lasting()).as("without another moment of grace").containsExactly(ONE);
    }
}
