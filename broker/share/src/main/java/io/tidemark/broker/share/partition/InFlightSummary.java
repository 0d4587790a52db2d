package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.order.BlockedKey;
import io.tidemark.broker.share.partition.RecordCondition.Phase;
import io.tidemark.common.status.NodeStatusApi;
import java.util.ArrayList;
import java.util.EnumMap;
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

    static InFlightSummary of(InFlightRecords records, RecordRuns runs, long nowMs, DeliveryRules rules) {
        Map<Phase, Long> counts = new EnumMap<>(Phase.class);
        List<Long> deliveries = new ArrayList<>();
        long oldestMs = -1;
        for (RecordRun run : runs.all()) {
            RecordCondition condition = run.condition();
            counts.merge(condition.phase(), run.count(), Long::sum);
            if (condition.phase() == Phase.ACQUIRED)
                oldestMs = Math.max(oldestMs, nowMs - condition.sinceMs());
            else if (condition.phase() != Phase.AVAILABLE && condition.phase() != Phase.BACKING_OFF)
                continue;
            add(deliveries, Math.min(condition.deliveryCount(), NodeStatusApi.MAX_DELIVERIES), run.count());
        }
        return new InFlightSummary(records.startOffset(), records.endOffset(), counts, records.backlog(rules),
                oldestMs < 0 ? OptionalLong.empty() : OptionalLong.of(oldestMs), deliveries,
                records.admission().mostBlocked().stream().map(each -> waitOf(each, runs, nowMs)).toList(),
                DetachedLocks.RecentUse.NONE);
    }

    InFlightSummary with(DetachedLocks.RecentUse use) {
        return new InFlightSummary(startOffset, endOffset, counts, backlog, oldestMs, deliveries, blockedKeys,
                use);
    }

    private static KeyWait waitOf(BlockedKey key, RecordRuns runs, long nowMs) {
        RecordRun first = runs.at(key.offset());
        RecordCondition condition = first == null ? RecordCondition.DECIDED : first.condition();
        return new KeyWait(key, nowMs - key.sinceMs(), condition.deliveryCount(),
                condition.phase() == Phase.BACKING_OFF);
    }

    private static void add(List<Long> deliveries, int times, long records) {
        if (times == 0)
            return;
        while (deliveries.size() < times)
            deliveries.add(0L);
        deliveries.set(times - 1, deliveries.get(times - 1) + records);
    }
}
