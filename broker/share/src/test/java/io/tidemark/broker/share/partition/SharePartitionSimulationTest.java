package io.tidemark.broker.share.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.Seeds;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Under random faults no two consumers have a record at once, one that was accepted or rejected never comes again, and in
 * the end each record has been accepted or is in the dead letters. Pauses outlast their leaders, and an ordered group keeps
 * its {@link KeysInOrder}.
 */
@Tag(Campaign.SIMULATIONS)
class SharePartitionSimulationTest {
    @Test
    void everyRecordIsAcceptedOrGivenUpOnce() {
        AtomicLong deliveries = new AtomicLong();
        int count = Seeds.forEach(150, 5_000, seed -> {
            SharePartitionWorld world = new SharePartitionWorld(seed);
            world.run();
            deliveries.addAndGet(world.deliveries());
        });
        System.err.println("share partitions: " + count + " seeds, " + deliveries + " deliveries");
        assertThat(deliveries.get()).isPositive();
    }
}
