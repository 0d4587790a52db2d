package io.tidemark.broker.share.partition;

import io.tidemark.replication.record.LogRegion;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * What a session gets of one share partition.
 *
 * @param error NONE, or why there is nothing
 * @param region whole batches, which may have more records than the session has got; must be sent or released
 * @param acquired the records that it has got, in order
 * @param isIsolated whether the response must not have records of other partitions; see {@link Delivery}
 */
public record TakenRecords(Errors error, @Nullable LogRegion region, List<AcquiredRange> acquired,
        boolean isIsolated) {
    static TakenRecords failed(Errors error) {
        return new TakenRecords(error, null, List.of(), false);
    }

    /** Stands for a last delivery that has to wait until the session is known to hold no records. */
    static TakenRecords deferred() {
        return new TakenRecords(Errors.NONE, null, List.of(), true);
    }

    /** Whether it is {@link #deferred}, and so no part of a response. */
    public boolean isDeferred() {
        return isIsolated && acquired.isEmpty();
    }

    public int bytes() {
        return region == null ? 0 : region.bytes();
    }

    /** Releases the batches, which will not be sent. */
    public void release() {
        if (region != null)
            region.release();
    }
}
