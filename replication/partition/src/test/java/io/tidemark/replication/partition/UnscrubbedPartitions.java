package io.tidemark.replication.partition;

import io.tidemark.replication.shard.ShardPartitions;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.throttle.CleanerConfig;
import org.jspecify.annotations.Nullable;

/** Creates the partitions of a shard that scrubs its logs only on demand. */
public final class UnscrubbedPartitions {
    private UnscrubbedPartitions() {}

    /** Creates them; without a cleaner nothing is compacted. */
    public static ShardPartitions of(ReplicaContext context, long retentionCheckMs,
            @Nullable CleanerConfig cleaner) {
        return new ShardPartitions(context, retentionCheckMs, cleaner,
                new BackgroundCopyThrottle(1, () -> 0, context.clock().monotonicNanos()));
    }
}
