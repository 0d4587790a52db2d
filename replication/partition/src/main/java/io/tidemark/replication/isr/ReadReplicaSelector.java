package io.tidemark.replication.isr;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.request.ConsumerLocation;
import io.tidemark.replication.request.FetchedPartition;
import org.jspecify.annotations.Nullable;

/**
 * Selects the follower that a consumer is to read from instead of the leader (KIP-392): one in the consumer's rack
 * that is in the ISR and has the consumer's fetch offset. Of several, it selects the one with the greatest log end
 * offset, then the one that was caught up last; none if the leader itself is in that rack. Owned by the shard;
 * stateless.
 */
final class ReadReplicaSelector {
    private final ClusterMetadata cluster;
    private final int leaderId;
    private final Followers followers;

    ReadReplicaSelector(ClusterMetadata cluster, int leaderId, Followers followers) {
        this.cluster = cluster;
        this.leaderId = leaderId;
        this.followers = followers;
    }

    /** Returns the follower's broker id, or {@link FetchedPartition#NO_REPLICA}. */
    int select(BrokerIds isr, ConsumerLocation location, long fetchOffset) {
        if (location.rack().isEmpty() || cluster.isNear(leaderId, location))
            return FetchedPartition.NO_REPLICA;
        ReplicaProgress chosen = null;
        for (int i = 0; i < followers.count(); i++) {
            ReplicaProgress each = followers.get(i);
            boolean has = each.logEndOffset() != ReplicaProgress.UNKNOWN
                    && each.logStartOffset() <= fetchOffset && each.logEndOffset() >= fetchOffset;
            if (has && isr.contains(each.brokerId()) && cluster.isNear(each.brokerId(), location)
                    && isBetter(each, chosen))
                chosen = each;
        }
        return chosen == null ? FetchedPartition.NO_REPLICA : chosen.brokerId();
    }

    private static boolean isBetter(ReplicaProgress one, @Nullable ReplicaProgress other) {
        if (other == null)
            return true;
        if (one.logEndOffset() != other.logEndOffset())
            return one.logEndOffset() > other.logEndOffset();
        if (one.lastCaughtUpMs() != other.lastCaughtUpMs())
            return one.lastCaughtUpMs() > other.lastCaughtUpMs();
        return one.brokerId() > other.brokerId();
    }
}
