package io.tidemark.cli.perf;

import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/**
 * Collects latencies in constant memory, with an error below 0.1 %. Any thread may record; the other methods are for
 * the command's main thread.
 */
final class LatencyMeter {
    /** Longer latencies count as this long. */
    private static final long MAX_MICROS = TimeUnit.HOURS.toMicros(1);

    private static final int SIGNIFICANT_DIGITS = 3;

    private final Recorder recorder = new Recorder(MAX_MICROS, SIGNIFICANT_DIGITS);
    private final Histogram total = new Histogram(MAX_MICROS, SIGNIFICANT_DIGITS);
    private @Nullable Histogram interval;

    void record(long latencyNanos) {
        recorder.recordValue(Math.clamp(TimeUnit.NANOSECONDS.toMicros(latencyNanos), 0, MAX_MICROS));
    }

    /** Returns what was recorded since the previous call. */
    Quantiles interval() {
        interval = recorder.getIntervalHistogram(interval);
        total.add(interval);
        return Quantiles.of(interval);
    }

    /** The number of latencies, up to the last call of {@link #interval}. */
    long count() {
        return total.getTotalCount();
    }

    /** Returns all that was recorded. */
    Quantiles total() {
        interval();
        return Quantiles.of(total);
    }
}
