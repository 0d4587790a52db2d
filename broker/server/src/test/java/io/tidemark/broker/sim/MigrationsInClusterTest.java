package io.tidemark.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import io.tidemark.sim.SimulatedScheduler;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The cluster's invariants hold while replicas keep changing their shards. The campaign is {@code cluster}. */
@ExtendWith(QuietLogging.class)
class MigrationsInClusterTest {
    private static final int SEEDS = 10;

    @Test
    void nothingAcknowledgedIsLost() {
        run(ClusterProducers::new);
    }

    @Test
    void transactionsStayAtomic() {
        run(TransactionalClients::new);
    }

    @Test
    void recordsInRemoteStorageStayReadable() {
        run(TieredClients::new);
    }

    @Test
    void committedOffsetsStay() {
        run(OffsetCommitters::new);
    }

    @Test
    void storedShareStatesStay() {
        run(ShareStateWriters::new);
    }

    @Test
    void schedulesAreDeliveredOnce() {
        run(ScheduledRecords::new);
    }

    private void run(Supplier<Workload> clients) {
        Map<String, Integer> leaders = new TreeMap<>();
        Seeds.forEach("cluster", SEEDS, 1_000, seed -> {
            ClusterWorld world = new ClusterWorld(ClusterSeed.of(seed, 3).withShards(3),
                    new SimulatedScheduler(seed), clients.get(), null);
            RandomShardChanges.begin(world, replica -> {
                if (replica.isLeader())
                    leaders.merge(replica.id().topic(), 1, Integer::sum);
            });
            world.run();
        });
        System.err.println("migrations of leaders in clusters: " + leaders);
        assertThat(leaders).containsOnlyKeys(clients.get().topics());
    }
}
