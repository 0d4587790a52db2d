package io.tidemark.broker.group.lag;

import io.tidemark.replication.record.NextRecordTime;
import io.tidemark.replication.record.RecordBatch;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/**
 * The ends of a partition, and the times of the records at which groups will continue. Immutable.
 *
 * <p>The lag in records counts up to the high watermark, as that of Kafka's tools. The lag in seconds ignores records
 * from the last stable offset on: a group that reads only committed ones cannot have read them, however long their
 * transaction stays open.
 *
 * @param times by the first offset of their ranges
 */
record PartitionEnds(TopicIdPartition partition, long logStartOffset, long highWatermark,
        long lastStableOffset,
        NavigableMap<Long, NextRecordTime> times) {
    private static final double MS_PER_SECOND = 1_000;

    /** Creates a state without times. */
    PartitionEnds(TopicIdPartition partition, long logStartOffset, long highWatermark,
            long lastStableOffset) {
        this(partition, logStartOffset, highWatermark, lastStableOffset, Collections.emptyNavigableMap());
    }

    /** Returns these ends with the times of an earlier state that are still needed for the committed offsets. */
    PartitionEnds withTimesOf(@Nullable PartitionEnds before, NavigableSet<Long> committed) {
        if (before == null || before.times.isEmpty() || !before.partition.equals(partition))
            return this;
        NavigableMap<Long, NextRecordTime> needed = new TreeMap<>();
        for (long each : committed) {
            Map.Entry<Long, NextRecordTime> known = before.times.floorEntry(next(each));
            if (known != null)
                needed.put(known.getKey(), known.getValue());
        }
        return with(needed);
    }

    /** Adds the results of searches. */
    PartitionEnds with(Collection<NextRecordTime> found) {
        if (found.isEmpty())
            return this;
        NavigableMap<Long, NextRecordTime> more = new TreeMap<>(times);
        for (NextRecordTime each : found) {
            Map.Entry<Long, NextRecordTime> before = times.lowerEntry(each.from());
            boolean isContinued = before != null && !before.getValue().hasRecord()
                    && before.getValue().to() == each.from();
            long from = before != null && isContinued ? before.getKey() : each.from();
            more.put(from, new NextRecordTime(from, each.to(), each.timestampMs()));
        }
        return with(more);
    }

    private PartitionEnds with(NavigableMap<Long, NextRecordTime> newTimes) {
        return new PartitionEnds(partition, logStartOffset, highWatermark, lastStableOffset, newTimes);
    }

    /** Returns from which offset on to search for the next record of a group; empty if its lag in seconds is known. */
    OptionalLong searchFrom(long committed) {
        long next = next(committed);
        if (next >= lastStableOffset)
            return OptionalLong.empty();
        Map.Entry<Long, NextRecordTime> known = times.floorEntry(next);
        if (known == null || !known.getValue().covers(next))
            return OptionalLong.of(next);
        boolean isKnown = known.getValue().hasRecord() || known.getValue().to() >= lastStableOffset;
        return isKnown ? OptionalLong.empty() : OptionalLong.of(known.getValue().to());
    }

    /** Returns how many offsets from this one on the log still has. */
    long retained(long offset) {
        return records(next(offset));
    }

    /** Returns how many offsets a group is behind the high watermark. */
    long records(long committed) {
        return Math.max(0, highWatermark - committed);
    }

    /**
     * Returns the age of the next record of a group; 0 if there is none. While it has not been looked up, it is that of
     * an earlier record if one is known.
     *
     * @return empty if no time is known
     */
    OptionalDouble seconds(long committed, long nowMs) {
        long next = next(committed);
        if (next >= lastStableOffset)
            return OptionalDouble.of(0);
        Map.Entry<Long, NextRecordTime> known = times.floorEntry(next);
        if (known == null)
            return OptionalDouble.empty();
        NextRecordTime time = known.getValue();
        if (!time.hasRecord())
            return time.to() >= lastStableOffset ? OptionalDouble.of(0) : OptionalDouble.empty();
        return time.timestampMs() == RecordBatch.NO_TIMESTAMP ? OptionalDouble.empty()
                : OptionalDouble.of(Math.max(0, nowMs - time.timestampMs()) / MS_PER_SECOND);
    }

    /** Returns the first offset that a group can still read. */
    private long next(long committed) {
        return Math.max(committed, logStartOffset);
    }
}
