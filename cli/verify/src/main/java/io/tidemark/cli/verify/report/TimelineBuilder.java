package io.tidemark.cli.verify.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.IntCountsHistogram;

/**
 * Collects the figures of a run from its operations, in any order. Its memory depends on the length of the run and the
 * number of partitions, not on the number of operations.
 */
final class TimelineBuilder {
    /** Operations that end later than this after the run's beginning are left out. */
    static final int MAX_SECONDS = (int) TimeUnit.HOURS.toSeconds(24);

    /** Further partitions are left out. */
    static final int MAX_PARTITIONS = 500;

    /** Further faults are only counted. */
    static final int MAX_FAULTS = 5_000;

    /** The number of intervals that are drawn, at most. */
    static final int MAX_POINTS = 300;

    /** A write that takes longer is waiting for a partition that is not available. */
    static final int HEALTHY_WRITE_MS = 500;

    /** Likewise for a transaction, which does more than to write. */
    static final int HEALTHY_TRANSACTION_MS = 2_000;

    private static final long MAX_MICROS = TimeUnit.MINUTES.toMicros(10);

    private final long startNanos;
    private final List<IntCountsHistogram> latencies = new ArrayList<>();
    private final SortedMap<String, PartitionOutages> partitions = new TreeMap<>();
    private final List<FaultSpan> faults = new ArrayList<>();
    private long droppedFaults;
    private double endSeconds;

    /** @param startNanos the run's beginning, by the clock of the history */
    TimelineBuilder(long startNanos) {
        this.startNanos = startNanos;
    }

    /**
     * Adds a write to a partition.
     *
     * @param isAcknowledged false if it failed or its result is unknown
     * @param isTransaction whether the times are those of the whole transaction to which it belongs
     */
    void write(String partition, long fromNanos, long toNanos, boolean isAcknowledged,
            boolean isTransaction) {
        long fromMs = sinceStartMs(fromNanos);
        long toMs = sinceStartMs(toNanos);
        if (toMs >= TimeUnit.SECONDS.toMillis(MAX_SECONDS))
            return;
        endSeconds = Math.max(endSeconds, toMs / 1_000.0);
        if (isAcknowledged)
            latencyAt(toMs).recordValue(
                    Math.clamp(TimeUnit.NANOSECONDS.toMicros(toNanos - fromNanos), 0, MAX_MICROS));
        PartitionOutages outages = partitions.get(partition);
        if (outages == null && partitions.size() < MAX_PARTITIONS) {
            outages = new PartitionOutages();
            partitions.put(partition, outages);
        }
        if (outages == null)
            return;
        if (isAcknowledged)
            outages.acknowledged(toMs);
        if (toMs - fromMs > (isTransaction ? HEALTHY_TRANSACTION_MS : HEALTHY_WRITE_MS))
            outages.waited(fromMs, toMs);
    }

    private IntCountsHistogram latencyAt(long ms) {
        int second = (int) TimeUnit.MILLISECONDS.toSeconds(ms);
        while (latencies.size() <= second)
            latencies.add(new IntCountsHistogram(1, MAX_MICROS, 1));
        return latencies.get(second);
    }

    private long sinceStartMs(long nanos) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(nanos - startNanos));
    }

    /** Adds a fault. */
    void fault(String detail, long fromNanos, long toNanos) {
        if (faults.size() >= MAX_FAULTS) {
            droppedFaults++;
            return;
        }
        faults.add(new FaultSpan(detail, sinceStartMs(fromNanos) / 1_000.0, sinceStartMs(toNanos) / 1_000.0));
    }

    /** Returns what was collected. */
    RunTimeline build() {
        int perPoint = Math.max(1, Math.ceilDiv(latencies.size(), MAX_POINTS));
        List<WritePoint> points = new ArrayList<>();
        for (int from = 0; from < latencies.size(); from += perPoint)
            points.add(point(latencies.subList(from, Math.min(latencies.size(), from + perPoint)), perPoint));
        SortedMap<String, List<PartitionOutages.Outage>> outages = new TreeMap<>();
        partitions.forEach((name, each) -> outages.put(name, each.all()));
        faults.sort(Comparator.comparingDouble(FaultSpan::fromSeconds));
        double end = faults.stream().mapToDouble(FaultSpan::toSeconds).reduce(endSeconds, Math::max);
        return new RunTimeline(Math.max(1, end), perPoint, points, outages, List.copyOf(faults),
                droppedFaults);
    }

    private static WritePoint point(List<IntCountsHistogram> seconds, int perPoint) {
        IntCountsHistogram all = new IntCountsHistogram(1, MAX_MICROS, 1);
        seconds.forEach(all::add);
        double count = all.getTotalCount();
        return count == 0 ? new WritePoint(0, Double.NaN, Double.NaN, Double.NaN)
                : new WritePoint(count / perPoint, ms(all.getValueAtPercentile(50)),
                        ms(all.getValueAtPercentile(99)), ms(all.getMaxValue()));
    }

    private static double ms(long micros) {
        return micros / 1_000.0;
    }
}
