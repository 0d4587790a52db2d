package io.tidemark.broker.replica;

import io.tidemark.broker.placement.ShardPlacement;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link ReplicaMigration} at a time, and tells requests where its replica is. {@link #begin} and
 * {@link #settle} are called on the shard that applies the metadata; the rest is safe on any thread.
 */
public final class ReplicaMigrations {
    private final ShardPlacement placement;
    private final List<ShardReplicas> shards;
    private final Clock clock;
    /** The threads that route clients' writes. */
    private final List<Shard> routers = new ArrayList<>();
    private final AtomicLong count = new AtomicLong();
    private volatile @Nullable ReplicaMigration latest;

    ReplicaMigrations(ShardPlacement placement, List<ShardReplicas> shards, Clock clock) {
        this.placement = placement;
        this.shards = shards;
        this.clock = clock;
        shards.forEach(each -> routers.add(each.shard()));
    }

    /** Adds a thread that routes writes although it has no replicas. Called before the first migration. */
    public void addRouter(Shard router) {
        routers.add(router);
    }

    /** Tries to take a replica to the shard with this index, unless another migration is running. */
    public void begin(TopicIdPartition partition, int target) {
        int source = placement.shardOf(partition.topicPartition());
        BooleanSupplier change = placement.prepareChange(partition.topicPartition(), target);
        if (running() != null || change == null || source == target)
            return;
        ReplicaMigration migration = new ReplicaMigration(partition, shards.get(source), shards.get(target),
                () -> {
                    if (change.getAsBoolean())
                        count.incrementAndGet();
                }, clock);
        latest = migration;
        migration.begin(routers);
    }

    /** Called before metadata is applied, which must reach each replica in its order and without delay. */
    void settle() {
        ReplicaMigration migration = running();
        if (migration != null)
            migration.settle();
    }

    /** Returns the migration for which a partition's writes must wait. To be asked before the placement. */
    public @Nullable ReplicaMigration of(TopicIdPartition partition) {
        ReplicaMigration migration = running();
        return migration != null && migration.partition().equals(partition) ? migration : null;
    }

    /**
     * Returns where to repeat a read that has not found its replica on a shard, or null if no other shard has it. The
     * read must be queued there, also by that shard itself, which may not have attached the replica yet.
     */
    public @Nullable ShardReplicas successorOf(ShardReplicas asked, TopicIdPartition partition) {
        ReplicaMigration migration = of(partition);
        ShardReplicas owner = migration == null ? shards.get(placement.shardOf(partition.topicPartition()))
                : migration.owner();
        return owner.equals(asked) ? null : owner;
    }

    /** Returns how many replicas have changed their shards. */
    public long count() {
        return count.get();
    }

    private @Nullable ReplicaMigration running() {
        ReplicaMigration migration = latest;
        return migration == null || migration.isOver() ? null : migration;
    }
}
