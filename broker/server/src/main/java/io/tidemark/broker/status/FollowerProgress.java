package io.tidemark.broker.status;

import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.common.status.OutOfSyncReplica;
import io.tidemark.common.status.TroubledPartition;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.FollowerView;
import org.apache.kafka.common.TopicIdPartition;

/** Describes how far replicas are behind, as their leader on this broker sees it. Called on the partition's shard. */
final class FollowerProgress {
    private FollowerProgress() {}

    static void addTo(TroubledPartition.Builder status, TopicIdPartition id, ShardReplicas replicas) {
        if (!(replicas.find(id) instanceof PartitionLookup.Hosted(Partition partition)))
            return;
        long logEndOffset = partition.log().logEndOffset();
        for (FollowerView follower : partition.followers()) {
            for (OutOfSyncReplica.Builder replica : status.getOutOfSyncBuilderList()) {
                if (replica.getBrokerId() == follower.brokerId() && follower.logEndOffset() >= 0)
                    replica.setLastFetchMs(follower.silentMs())
                            .setLagRecords(Math.max(0, logEndOffset - follower.logEndOffset()));
            }
        }
    }
}
