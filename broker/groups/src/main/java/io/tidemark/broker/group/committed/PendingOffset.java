package io.tidemark.broker.group.committed;

import io.tidemark.broker.group.budget.TextSize;

/**
 * An offset that takes effect once its producer's transaction commits.
 *
 * @param producerId of the transaction's producer
 */
public record PendingOffset(long producerId, CommittedOffset offset) {
    /** The offset, its key, and their entries in the tables of its group and its transaction. */
    private static final int OVERHEAD_BYTES = 380;

    /** Returns the heap that an offset takes while it is pending. */
    public static long bytes(CommittedOffset offset) {
        return OVERHEAD_BYTES + TextSize.of(offset.metadata());
    }
}
