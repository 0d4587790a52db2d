package io.tidemark.replication.request;

/** A fetch that found too few bytes and waits for more in one or several partitions. Called on the shard. */
public interface PendingFetch {
    /**
     * Called when the records, the high watermark or the leader of a partition have changed. The fetch stays
     * registered until it is removed. It must not be added to or removed from a partition during this call; it
     * schedules a task on its shard for that.
     */
    void wake();
}
