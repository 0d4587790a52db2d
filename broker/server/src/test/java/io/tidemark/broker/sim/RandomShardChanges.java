package io.tidemark.broker.sim;

import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.partition.Partition;
import io.tidemark.sim.SeededRandomness;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;

/** Lets the replicas of a simulated cluster migrate to random shards at random moments. */
public final class RandomShardChanges {
    private static final int MAX_PAUSE_MS = 100;

    private final ClusterWorld world;
    private final Consumer<Partition> onMigrated;
    private final Shard timer;
    private final SeededRandomness random;
    private final Set<ClusterBroker.Incarnation> watched = new HashSet<>();
    private boolean isStopped;

    private RandomShardChanges(ClusterWorld world, Consumer<Partition> onMigrated) {
        this.world = world;
        this.onMigrated = onMigrated;
        timer = world.scheduler.shard("migrations");
        random = world.random.fork("migrations");
    }

    /** Starts the migrations, and passes on each replica that has arrived on another shard. */
    public static RandomShardChanges begin(ClusterWorld world, Consumer<Partition> onMigrated) {
        RandomShardChanges changes = new RandomShardChanges(world, onMigrated);
        changes.migrateOne();
        return changes;
    }

    public void stop() {
        isStopped = true;
    }

    private void migrateOne() {
        timer.schedule(random.nextInt(MAX_PAUSE_MS), this::migrateOne);
        ClusterBroker.Incarnation process = world.broker(random.nextInt(world.brokers().size()))
                .incarnation();
        if (isStopped || process == null || world.partitions.isEmpty())
            return;
        TopicIdPartition partition = world.partitions.get(random.nextInt(world.partitions.size())).id();
        int target = random.nextInt(process.shards.size());
        if (watched.add(process))
            process.replicas.migrations().addListener(each -> report(process, each));
        process.first().execute(() -> process.replicas.migrations().begin(partition, target));
    }

    private void report(ClusterBroker.Incarnation process, TopicIdPartition partition) {
        process.replicas.migrations().dispatch(partition.topicPartition(), on -> {
            if (on.find(partition) instanceof ShardReplicas.PartitionLookup.Hosted(Partition replica))
                onMigrated.accept(replica);
        }, () -> {});
    }
}
