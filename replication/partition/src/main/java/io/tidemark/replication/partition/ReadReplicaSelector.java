package io.tidemark.replication.partition;

import io.tidemark.common.metadata.image.BrokerIds;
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
    private final LocalReplica local;
    private final Followers followers;

    ReadReplicaSelector(LocalReplica local, Followers followers) {
        this.local = local;
        this.followers = followers;
    }

    /** Returns the follower's broker id, or {@link FetchedPartition#NO_REPLICA}. */
    int select(BrokerIds isr, ConsumerLocation location, long fetchOffset) {
        if (location.rack().isEmpty() || isNear(local.context.brokerId(), location))
            return FetchedPartition.NO_REPLICA;
        ReplicaProgress chosen = null;
        for (int i = 0; i < followers.count(); i++) {
            ReplicaProgress each = followers.get(i);
            boolean has = each.logEndOffset() != ReplicaProgress.UNKNOWN
                    && each.logStartOffset() <= fetchOffset && each.logEndOffset() >= fetchOffset;
            if (has && isr.contains(each.brokerId) && isNear(each.brokerId, location)
                    && isBetter(each, chosen))
                chosen = each;
        }
        return chosen == null ? FetchedPartition.NO_REPLICA : chosen.brokerId;
    }

    private boolean isNear(int brokerId, ConsumerLocation location) {
        return local.context.cluster().isNear(brokerId, location);
    }

    private static boolean isBetter(ReplicaProgress one, @Nullable ReplicaProgress other) {
        if (other == null)
            return true;
        if (one.logEndOffset() != other.logEndOffset())
            return one.logEndOffset() > other.logEndOffset();
        if (one.lastCaughtUpMs() != other.lastCaughtUpMs())
            return one.lastCaughtUpMs() > other.lastCaughtUpMs();
        return one.brokerId > other.brokerId;
    }
}
