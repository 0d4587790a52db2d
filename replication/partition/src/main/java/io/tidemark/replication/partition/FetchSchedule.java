package io.tidemark.replication.partition;

/** Schedules fetches for this broker's followers. Called on the shard. */
public interface FetchSchedule {
    /**
     * Called when a follower may have a new position: it follows another leader, has been truncated, or has written or
     * flushed records.
     */
    void readyToFetch(Partition partition);

    /** Called when a replica has left the shard. Its leader keeps serving it, so no error would end its fetches. */
    default void forget(Partition partition) {}
}
