package io.tidemark.replication.partition;

/** Schedules fetches for this broker's followers. Called on the shard. */
public interface FetchSchedule {
    /**
     * Called when {@link ReplicaFetching#nextFetch} returns a new position: the replica follows another leader, has been
     * truncated, or has flushed what it received.
     */
    void readyToFetch(Partition partition);

    /** Called when a replica has left the shard. Its leader keeps serving it, so no error would end its fetches. */
    default void forget(Partition partition) {}
}
