package io.tidemark.replication.partition;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.isr.IsrTracker;
import io.tidemark.replication.pages.ReadPriority;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;

/**
 * A leader's reads for its followers. Writers wait for the members of the ISR, so their records are loaded before those of
 * backfills, and a member is not silent while it waits for this broker's disk. Owned by the shard.
 */
final class FollowerReads {
    private final LocalReplica local;
    private final IsrTracker isr;
    private final Runnable onLoaded;

    /** The members whose records are being loaded. */
    private BrokerIds waiting = BrokerIds.NONE;

    FollowerReads(LocalReplica local, IsrTracker isr, PendingFetches fetches) {
        this.local = local;
        this.isr = isr;
        this.onLoaded = () -> {
            excuseWaiting();
            waiting = BrokerIds.NONE;
            fetches.wake();
        };
    }

    FetchedPartition read(PartitionFetch fetch, int brokerId, boolean atLeastOneBatch) {
        if (!isr.isMember(brokerId))
            return PartitionReads.read(local, fetch, atLeastOneBatch);
        FetchedPartition read = PartitionReads.read(local, fetch, atLeastOneBatch,
                new ColdReader(brokerId, ReadPriority.LIVE, onLoaded));
        if (read.isLoading() && !waiting.contains(brokerId))
            waiting = waiting.plus(brokerId);
        return read;
    }

    /** Called before the leader looks for silent members. */
    void excuseWaiting() {
        for (int i = 0; i < waiting.size(); i++) isr.passedOver(waiting.get(i));
    }
}
