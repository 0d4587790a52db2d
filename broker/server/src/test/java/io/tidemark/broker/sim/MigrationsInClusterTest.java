package io.tidemark.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Shard;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import io.tidemark.sim.SimulatedScheduler;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The cluster's invariants hold while replicas keep changing their shards. The campaign is {@code cluster}. */
@ExtendWith(QuietLogging.class)
class MigrationsInClusterTest {
    private static final int SEEDS = 10;
    private static final int MAX_PAUSE_MS = 100;

    private final Set<ClusterBroker.Incarnation> processes = new HashSet<>();
    private long migrations;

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

    private void run(Supplier<Workload> clients) {
        Seeds.forEach("cluster", SEEDS, 1_000, seed -> {
            ClusterWorld world = new ClusterWorld(ClusterSeed.of(seed, 3).withShards(3),
                    new SimulatedScheduler(seed), clients.get(), null);
            migrateNowAndThen(world, world.scheduler.shard("migrations"), world.random.fork("migrations"));
            world.run();
            migrations += processes.stream().mapToLong(each -> each.replicas.migrations().count()).sum();
            processes.clear();
        });
        System.err.println("migrations in clusters: " + migrations);
        assertThat(migrations).isPositive();
    }

    private void migrateNowAndThen(ClusterWorld world, Shard timer, SeededRandomness random) {
        timer.schedule(random.nextInt(MAX_PAUSE_MS), () -> migrateNowAndThen(world, timer, random));
        ClusterBroker.Incarnation process = world.broker(random.nextInt(world.brokers().size()))
                .incarnation();
        if (process == null || world.partitions.isEmpty())
            return;
        TopicIdPartition partition = world.partitions.get(random.nextInt(world.partitions.size())).id();
        int target = random.nextInt(process.shards.size());
        processes.add(process);
        process.first().execute(() -> process.replicas.migrations().begin(partition, target));
    }
}
