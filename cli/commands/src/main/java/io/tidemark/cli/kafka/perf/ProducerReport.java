package io.tidemark.cli.kafka.perf;

import io.tidemark.cli.perf.Throughput;
import io.tidemark.common.port.Clock;
import java.io.PrintWriter;
import java.util.Locale;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Counts acknowledged records and prints the lines of {@code kafka-producer-perf-test.sh}. Owned by the producer's
 * thread until the producer is flushed, and then by the main thread.
 */
final class ProducerReport {
    private static final int SIGNIFICANT_DIGITS = 3;

    private final PrintWriter out;
    private final Clock clock;
    private final long intervalNanos;
    private final Period total;
    private Period window;
    private @Nullable Period steadyState;

    /** The records since a moment. */
    private final class Period {
        private final Histogram latenciesMs = new Histogram(SIGNIFICANT_DIGITS);
        private final long startNanos;
        private long bytes;

        Period(long startNanos) {
            this.startNanos = startNanos;
        }

        void add(long latencyMs, int valueBytes) {
            latenciesMs.recordValue(latencyMs);
            bytes += valueBytes;
        }

        void print(String format) {
            Throughput sent = new Throughput(latenciesMs.getTotalCount(), bytes,
                    clock.monotonicNanos() - startNanos);
            out.printf(Locale.ROOT, format, sent.records(), sent.recordsPerSecond(),
                    sent.mebibytesPerSecond(), latenciesMs.getMean(), latenciesMs.getMaxValueAsDouble());
        }

        void printSummary(String records) {
            print("%d " + records
                    + " sent, %f records/sec (%.2f MB/sec), %.2f ms avg latency, %.2f ms max latency");
            out.printf(Locale.ROOT, ", %d ms 50th, %d ms 95th, %d ms 99th, %d ms 99.9th.%n",
                    latenciesMs.getValueAtPercentile(50), latenciesMs.getValueAtPercentile(95),
                    latenciesMs.getValueAtPercentile(99), latenciesMs.getValueAtPercentile(99.9));
        }
    }

    ProducerReport(PrintWriter out, Clock clock, long intervalNanos) {
        this.out = out;
        this.clock = clock;
        this.intervalNanos = intervalNanos;
        total = new Period(clock.monotonicNanos());
        window = new Period(total.startNanos);
    }

    void acknowledged(long sentNanos, int valueBytes, boolean isAfterWarmUp) {
        long nowNanos = clock.monotonicNanos();
        long latencyMs = Math.round((nowNanos - sentNanos) / 1e6);
        total.add(latencyMs, valueBytes);
        window.add(latencyMs, valueBytes);
        if (isAfterWarmUp) {
            if (steadyState == null) {
                steadyState = new Period(sentNanos);
                out.println("In steady state.");
            }
            steadyState.add(latencyMs, valueBytes);
        }
        if (nowNanos - window.startNanos >= intervalNanos) {
            window.print(
                    "%d records sent, %.1f records/sec (%.2f MB/sec), %.1f ms avg latency, %.1f ms max latency.%n");
            out.flush();
            window = new Period(nowNanos);
        }
    }

    void printSummary() {
        total.printSummary("records");
        if (steadyState != null)
            steadyState.printSummary("steady state records");
    }
}
