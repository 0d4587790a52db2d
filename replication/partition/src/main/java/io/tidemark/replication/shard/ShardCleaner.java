package io.tidemark.replication.shard;

import io.tidemark.common.port.Shard;
import io.tidemark.replication.log.DirtyPart;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.throttle.CleanerConfig;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Compacts the logs of one shard, one at a time and the dirtiest first, within the limits that all shards of the node
 * share. Owned by the shard.
 */
final class ShardCleaner {
    /**
     * How long it waits, in milliseconds, after a turn or when the limit is reached, so that other shards get
     * their turn.
     */
    static final long AGAIN_MS = 200;

    /** While more logs than this are due, a turn continues with the next one. Pauses delay fewer ones only briefly. */
    private static final int FEW_LOGS = 10;

    /** A turn begins no further compaction after this many milliseconds. */
    private static final long TURN_MS = 1_000;

    private record DueLog(Partition partition, boolean isOverdue, double dirtyRatio) {}

    private static final Comparator<DueLog> MOST_URGENT_FIRST = Comparator.comparing(DueLog::isOverdue)
            .thenComparingDouble(DueLog::dirtyRatio).reversed();

    private final ReplicaContext context;
    private final ShardPartitions partitions;
    private final CleanerConfig config;
    private boolean stopped;

    /** The timer of the wait with nothing to compact, which began at {@link #idleSinceMs}. */
    private Shard.@Nullable Timer backoff;

    private long idleSinceMs;

    ShardCleaner(ReplicaContext context, ShardPartitions partitions, CleanerConfig config) {
        this.context = context;
        this.partitions = partitions;
        this.config = config;
    }

    void begin() {
        backOff(context.nowMs(), 1);
    }

    /** Applies a new {@code log.cleaner.backoff.ms} to the current wait. */
    void reconfigured() {
        if (backoff == null)
            return;
        backoff.cancel();
        backOff(idleSinceMs, 1);
    }

    private void backOff(long sinceMs, long minMs) {
        idleSinceMs = sinceMs;
        long remainingMs = config.backoffMs().getAsLong() - (context.nowMs() - sinceMs);
        backoff = context.shard().schedule(Math.max(minMs, remainingMs), this::check);
    }

    void stop() {
        stopped = true;
    }

    private void checkAgain() {
        context.shard().schedule(AGAIN_MS, this::check);
    }

    private void check() {
        backoff = null;
        if (stopped)
            return;
        List<DueLog> due = new ArrayList<>();
        partitions.sweep(partition -> {
            DirtyPart found = partition.cleaning().dirtyPart();
            if (found != null)
                due.add(new DueLog(partition, found.isOverdue(), found.ratio()));
        }, () -> {
            due.sort(MOST_URGENT_FIRST);
            clean(new ArrayDeque<>(due), context.nowMs() + TURN_MS);
        });
    }

    private void clean(Queue<DueLog> due, long turnEndMs) {
        if (stopped)
            return;
        DueLog next = due.poll();
        if (next == null)
            backOff(context.nowMs(), AGAIN_MS);
        else if (!config.threads().tryAcquire())
            checkAgain();
        else
            next.partition().cleaning().begin(config, () -> {
                config.threads().release();
                next.partition().applyRetention(); // it had to wait
                if (due.size() > FEW_LOGS && context.nowMs() < turnEndMs)
                    context.shard().execute(() -> clean(due, turnEndMs));
                else
                    checkAgain();
            });
    }
}
