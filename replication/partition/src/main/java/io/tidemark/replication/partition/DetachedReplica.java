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
 */
public record DetachedReplica(PartitionLog log, LogDirectory directory, PartitionRegistration registration,
        LeaderTier.@Nullable RemoteState tier) {}
