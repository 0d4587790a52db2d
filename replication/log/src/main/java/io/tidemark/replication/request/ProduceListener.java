package io.tidemark.replication.request;

import java.nio.ByteBuffer;

/** Callback of a produce request to one partition. Called on the shard, each notification exactly once. */
public interface ProduceListener {
    /** Whether the batch is in memory that no limit covers. It is then written at once, and not kept. */
    default boolean isUnbudgeted(ByteBuffer records) {
        return false;
    }

    /**
     * Whether a retry would store the batch again. Once appended, it then keeps waiting while the ISR is too small or
     * the leader is isolated, since it is committed when the followers return.
     */
    default boolean isDuplicatedByRetry() {
        return false;
    }

    /** Called when the partition no longer uses the batch's buffer, before {@link #answered}. */
    default void recordsDone() {}

    /** Called with the result as soon as it is known, at the latest when the request times out. */
    void answered(ProduceResult produceResult);

    /** Called instead of {@link #answered} if the request fails after its batch was appended. */
    default void failedAfterAppend(ProduceResult failure, UncommittedBatch batch) {
        answered(failure);
    }
}
