package io.tidemark.replication.partition;

/** Schedules fetches for this broker's followers. Called on the shard. */
public interface FetchSchedule {
    /**
     * Called when a follower may have a new position: it follows another leader, has been truncated, or has written or
     * flushed records.
     */
    void readyToFetch(Partition partition);
}
