package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.partition.RecordCondition.Phase;
import io.tidemark.common.status.NodeStatusApi;
import java.util.ArrayList;
import java.util.Collection;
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
 * @param backingOff how many of those that are available wait for their next delivery
 * @param oldestMs for how long a consumer has had a record, at most; empty if none has one
 * @param deliveries how many records that are not decided were delivered once, twice and so on
 */
public record InFlightSummary(long startOffset, long endOffset, Map<Phase, Long> counts, long backingOff,
        OptionalLong oldestMs, List<Long> deliveries, DetachedLocks.RecentUse overHttp) {
    /** Returns how many records are in a phase. */
    public long count(Phase phase) {
        return counts.getOrDefault(phase, 0L);
    }

    static InFlightSummary of(long startOffset, long endOffset, Collection<RecordRun> runs, long nowMs) {
        Map<Phase, Long> counts = new EnumMap<>(Phase.class);
        List<Long> deliveries = new ArrayList<>();
        long backingOff = 0;
        long oldestMs = -1;
        for (RecordRun run : runs) {
            RecordCondition condition = run.condition();
            counts.merge(condition.phase(), run.count(), Long::sum);
            if (condition.phase() == Phase.ACQUIRED)
                oldestMs = Math.max(oldestMs, nowMs - condition.sinceMs());
            else if (condition.phase() != Phase.AVAILABLE)
                continue;
            else if (!condition.isReady(nowMs))
                backingOff += run.count();
            add(deliveries, Math.min(condition.deliveryCount(), NodeStatusApi.MAX_DELIVERIES), run.count());
        }
        return new InFlightSummary(startOffset, endOffset, counts, backingOff,
                oldestMs < 0 ? OptionalLong.empty() : OptionalLong.of(oldestMs), deliveries,
                DetachedLocks.RecentUse.NONE);
    }

    InFlightSummary with(DetachedLocks.RecentUse use) {
        return new InFlightSummary(startOffset, endOffset, counts, backingOff, oldestMs, deliveries, use);
    }

    private static void add(List<Long> deliveries, int times, long records) {
        if (times == 0)
            return;
        while (deliveries.size() < times)
            deliveries.add(0L);
        deliveries.set(times - 1, deliveries.get(times - 1) + records);
    }
}
