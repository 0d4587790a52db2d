package io.tidemark.replication.tier;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.StoreHealth;
import io.tidemark.replication.objectstore.StoreWriter;
import io.tidemark.replication.objectstore.Transfers;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import java.util.function.LongSupplier;

/**
 * What the replicas of a shard need for remote storage.
 *
 * @param writer identifies this broker in the store
 * @param transfers runs uploads, compactions and deletions
 * @param copies limits the uploads of the node
 * @param compactions limits how many compactions in the store the node runs at once; they share the rate of uploads
 * @param keyTableBytes how much memory the table of keys of one compaction may take
 * @param intervalMs how often each leader looks for segments to upload or to delete
 */
public record ShardTier(Clock clock, Randomness randomness, ObjectStore store, StoreWriter writer,
        Transfers transfers,
        BackgroundCopyThrottle copies, BackgroundCopyThrottle compactions, LongSupplier keyTableBytes,
        RemoteReads reads, long intervalMs) {
    public Shard shard() {
        return transfers.shard();
    }

    StoreHealth health() {
        return transfers.health();
    }
}
