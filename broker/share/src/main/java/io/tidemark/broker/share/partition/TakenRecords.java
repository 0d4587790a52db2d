package io.tidemark.broker.share.partition;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/**
 * What a session gets of one share partition.
 *
 * @param error NONE, or why there is nothing
 * @param bytes whole batches, which may have more records than the session has got
 * @param acquired the records that it has got, in order
 * @param isIsolated whether the response must not have records of other partitions; see {@link Delivery}
 */
public record TakenRecords(Errors error, ByteBuffer bytes, List<AcquiredRange> acquired, boolean isIsolated) {
    static TakenRecords failed(Errors error) {
        return new TakenRecords(error, ByteBuffer.allocate(0), List.of(), false);
    }

    /** Stands for a last delivery that has to wait until the session is known to hold no records. */
    static TakenRecords deferred() {
        return new TakenRecords(Errors.NONE, ByteBuffer.allocate(0), List.of(), true);
    }

    /** Whether it is {@link #deferred}, and so no part of a response. */
    public boolean isDeferred() {
        return isIsolated && acquired.isEmpty();
    }
}
