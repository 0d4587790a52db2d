package io.tidemark.replication.request;

/** Callback of a produce request to one partition. Called on the shard, each method exactly once. */
public interface ProduceListener {
    /** Called when the partition no longer uses the batch's buffer, before {@link #answered}. */
    default void recordsDone() {}

    /** Called with the result as soon as it is known, at the latest when the request times out. */
    void answered(ProduceResult produceResult);
}
