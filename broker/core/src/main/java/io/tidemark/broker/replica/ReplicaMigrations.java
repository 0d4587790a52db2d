package io.tidemark.broker.replica;

import io.tidemark.broker.placement.ShardPlacement;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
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
    private final List<Consumer<TopicIdPartition>> listeners = new ArrayList<>();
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

    /** Adds a listener for replicas that have changed their shard; it runs on any thread. Called at the start. */
    public void addListener(Consumer<TopicIdPartition> listener) {
        listeners.add(listener);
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
                        onPlaced(partition);
                }, clock);
        latest = migration;
        migration.begin(routers);
    }

    private void onPlaced(TopicIdPartition partition) {
        count.incrementAndGet();
        listeners.forEach(each -> each.accept(partition));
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

    private @Nullable ReplicaMigration of(TopicPartition partition) {
        ReplicaMigration migration = running();
        return migration != null && migration.partition().topicPartition().equals(partition) ? migration
                : null;
    }

    /**
     * Runs a task on the shard of a replica, and so of the state beside it; during a migration, after that. The tasks of a
     * thread that routes writes keep their order.
     *
     * @param rejected as for {@link Shard#dispatch}
     */
    public void dispatch(TopicPartition partition, Consumer<ShardReplicas> task, Runnable rejected) {
        ReplicaMigration migration = of(partition);
        if (migration != null && migration.defer(task))
            return;
        ShardReplicas on = placeOf(partition);
        on.shard().dispatch(() -> {
            if (hasLeft(on, partition))
                dispatch(partition, task, rejected);
            else
                task.accept(on);
        }, rejected);
    }

    /** As {@link #dispatch}, in a task of its own: a migration lasts until its deferred tasks have run. */
    public void afterMigration(TopicPartition partition, Runnable task, Runnable rejected) {
        dispatch(partition, on -> on.shard().execute(task), rejected);
    }

    /** Returns whether a shard lacks a replica that is migrating, or that another shard has. Called on that shard. */
    public boolean hasLeft(ShardReplicas asked, TopicPartition partition) {
        return asked.lifecycle().slot(partition) == null
                && (of(partition) != null || !placeOf(partition).equals(asked));
    }

    /** Returns a test whether {@link #dispatch} may have deferred a task for a partition since this call. */
    @SuppressWarnings("ReferenceEquality")
    public BooleanSupplier watch(TopicPartition partition) {
        ReplicaMigration before = latest;
        boolean wasMigrating = of(partition) != null;
        return () -> wasMigrating || latest != before;
    }

    /**
     * Returns where to repeat a read that has not found its replica on a shard, or null if no other shard has it. The
     * read must be queued there, also by that shard itself, which may not have attached the replica yet.
     */
    public @Nullable ShardReplicas successorOf(ShardReplicas asked, TopicIdPartition partition) {
        ReplicaMigration migration = of(partition);
        ShardReplicas owner = migration == null ? placeOf(partition.topicPartition()) : migration.owner();
        return owner.equals(asked) ? null : owner;
    }

    /** Returns how many replicas have changed their shards. */
    public long count() {
        return count.get();
    }

    private ShardReplicas placeOf(TopicPartition partition) {
        return shards.get(placement.shardOf(partition));
    }

    private @Nullable ReplicaMigration running() {
        ReplicaMigration migration = latest;
        return migration == null || migration.isOver() ? null : migration;
    }
}
