package io.tidemark.replication.shard;

import io.tidemark.replication.log.DirtyPart;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.throttle.CleanerConfig;
import org.jspecify.annotations.Nullable;

/**
 * Compacts the logs of one shard, one at a time and the dirtiest first, within the limits that all shards of the node
 * share. Owned by the shard.
 */
final class ShardCleaner {
    /**
     * How long it waits, in milliseconds, after a compaction or when the limit is reached, so that other shards get
     * their turn.
     */
    static final long AGAIN_MS = 200;

    private final ReplicaContext context;
    private final ShardPartitions partitions;
    private final CleanerConfig config;
    private @Nullable Partition dirtiest;
    private @Nullable DirtyPart dirt;
    private boolean stopped;

    ShardCleaner(ReplicaContext context, ShardPartitions partitions, CleanerConfig config) {
        this.context = context;
        this.partitions = partitions;
        this.config = config;
    }

    void begin() {
        scheduleCheck(config.backoffMs().getAsLong());
    }

    void stop() {
        stopped = true;
    }

    private void scheduleCheck(long ms) {
        context.shard().schedule(Math.max(1, ms), this::check);
    }

    private void check() {
        if (stopped)
            return;
        dirtiest = null;
        dirt = null;
        partitions.sweep(this::compare, this::clean);
    }

    private void compare(Partition partition) {
        DirtyPart found = partition.cleaning().dirtyPart();
        if (found == null || (dirt != null && !isBefore(found, dirt)))
            return;
        dirtiest = partition;
        dirt = found;
    }

    private static boolean isBefore(DirtyPart one, DirtyPart other) {
        return one.isOverdue() == other.isOverdue() ? one.ratio() > other.ratio() : one.isOverdue();
    }

    private void clean() {
        Partition found = dirtiest;
        dirtiest = null;
        if (stopped)
            return;
        if (found == null)
            scheduleCheck(Math.max(AGAIN_MS, config.backoffMs().getAsLong()));
        else if (!config.threads().tryAcquire())
            scheduleCheck(AGAIN_MS);
        else
            found.cleaning().begin(config, () -> {
                config.threads().release();
                found.applyRetention(); // it had to wait
                scheduleCheck(AGAIN_MS);
            });
    }
}
