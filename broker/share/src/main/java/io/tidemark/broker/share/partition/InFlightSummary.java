package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.order.BlockedKey;
import io.tidemark.broker.share.partition.RecordCondition.Phase;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * What a share partition has in flight.
 *
 * @param startOffset the first record that may still be delivered
 * @param endOffset the offset after the last record that was read
 * @param counts how many records from the one to the other are in each phase
 * @param backlog those that cannot be delivered yet
 * @param oldestMs for how long a consumer has had a record, at most; empty if none has one
 * @param deliveries how many records that are not decided were delivered once, twice and so on
 * @param blockedKeys the keys that hold up the most records, or for the longest time
 */
public record InFlightSummary(long startOffset, long endOffset, Map<Phase, Long> counts, Backlog backlog,
        OptionalLong oldestMs, List<Long> deliveries, List<KeyWait> blockedKeys,
        DetachedLocks.RecentUse overHttp) {
    /**
     * What the records of a key wait for.
     *
     * @param waitedMs for how long the record that they wait for has been the first of the key
     * @param deliveryCount how often that record was delivered
     * @param isBackingOff whether it waits for a retry
     */
    public record KeyWait(BlockedKey key, long waitedMs, int deliveryCount, boolean isBackingOff) {}

    /** Returns how many records are in a phase. */
    public long count(Phase phase) {
        return counts.getOrDefault(phase, 0L);
    }
}
