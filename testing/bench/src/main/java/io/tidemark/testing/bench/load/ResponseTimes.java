package io.tidemark.testing.bench.load;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * The times of a load with a fixed rate of arrivals. Each counts from when its request was due, so a pause is charged to
 * every request that had to wait for it, sent or not. Owned by the generator's thread.
 */
public final class ResponseTimes {
    private static final int SIGNIFICANT_DIGITS = 3;

    /** The slowest of the requests that were due within one second. */
    public record Slowest(Instant dueAt, double ms) {}

    private final Histogram nanos = new Histogram(SIGNIFICANT_DIGITS);
    private final Map<Long, Slowest> bySecond = new HashMap<>();
    private final Instant begin;

    ResponseTimes(Instant begin) {
        this.begin = begin;
    }

    /** Both times count from the beginning of the load. */
    void add(long dueNanos, long answeredNanos) {
        nanos.recordValue(answeredNanos - dueNanos);
        double ms = (answeredNanos - dueNanos) / 1e6;
        long second = Duration.ofNanos(dueNanos).toSeconds();
        Slowest slowest = bySecond.get(second);
        if (slowest == null || ms > slowest.ms)
            bySecond.put(second, new Slowest(begin.plusNanos(dueNanos), ms));
    }

    public double percentileMs(double percentile) {
        return nanos.getValueAtPercentile(percentile) / 1e6;
    }

    /** Returns the worst seconds, the worst first; their times lead to the causes in the nodes' logs. */
    public List<Slowest> slowest(int count) {
        return bySecond.values().stream().sorted(Comparator.comparingDouble(Slowest::ms).reversed())
                .limit(count).toList();
    }
}
