package io.tidemark.replication.partition;

import io.tidemark.replication.repair.FetchedBatches;
import io.tidemark.replication.repair.RepairRequest;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import org.jspecify.annotations.Nullable;

/** Reads from a replica for the repair of another one, as the broker does. */
public final class RepairReads {
    private RepairReads() {}

    /** Returns the batches of the range, or null if the replica does not have them intact. */
    public static @Nullable FetchedBatches read(Partition other, RepairRequest request) {
        FetchedPartition found = fetch(other, request);
        return found.records() == null ? null
                : FetchedBatches.copyOf(History.bytes(found.records()), request.endOffset());
    }

    /** Returns whether a broker's fetch would wait for the disk. */
    static boolean isLoading(Partition other, RepairRequest request) {
        FetchedPartition found = fetch(other, request);
        found.release();
        return found.isLoading();
    }

    private static FetchedPartition fetch(Partition other, RepairRequest request) {
        return other.fetch(new PartitionFetch(new FetchReader.Repair(), request.firstOffset(),
                PartitionFetch.NO_EPOCH, PartitionFetch.NO_EPOCH, request.maxBytes()), true);
    }
}
