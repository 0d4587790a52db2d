package io.tidemark.replication.partition;

/** Schedules fetches for this broker's followers. Called on the shard. */
public interface FetchSchedule {
    /**
     * Called when {@link ReplicaFetching#nextFetch} returns a new position: the replica follows another leader, has been
     * truncated, or has flushed what it received.
     */
    void readyToFetch(Partition partition);
}
