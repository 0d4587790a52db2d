package io.tidemark.replication.partition;

import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.tier.LeaderTier;
import org.jspecify.annotations.Nullable;

/**
 * What a replica takes along to another shard. No thread uses it on the way.
 *
 * @param registration may be newer than the image, since a leader learns its ISR from the controller's response
 * @param tier null unless it leads a partition with remote storage
 * @param leaderHighWatermark what the leader has last reported, if it follows
 * @param companions null unless a feature has had state beside it
 */
public record DetachedReplica(PartitionLog log, LogDirectory directory, PartitionRegistration registration,
        LeaderTier.@Nullable RemoteState tier, long leaderHighWatermark, @Nullable ReplicaShard companions) {
    /** Called instead of {@link Partition#continueFrom} if no replica continues. */
    public void abandon() {
        if (companions != null)
            companions.turnBack();
    }
}
