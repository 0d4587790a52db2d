package io.tidemark.cli.perf;

import io.tidemark.common.admin.text.Table;
import java.math.BigDecimal;
import java.math.RoundingMode;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** The number of latencies, and their quantiles in milliseconds. */
record Quantiles(long count, double p50Ms, double p95Ms, double p99Ms, double p999Ms, double maxMs) {
    private static final double MICROS_PER_MS = 1_000;

    static Quantiles of(Histogram micros) {
        return new Quantiles(micros.getTotalCount(), ms(micros, 50), ms(micros, 95), ms(micros, 99),
                ms(micros, 99.9), micros.getMaxValue() / MICROS_PER_MS);
    }

    private static double ms(Histogram micros, double percentile) {
        return micros.getValueAtPercentile(percentile) / MICROS_PER_MS;
    }

    /** Creates a table for {@link #addTo}. */
    static Table table() {
        return new Table("LATENCY IN MS", "P50", "P95", "P99", "P99.9", "MAX");
    }

    void addTo(Table table, String name) {
        table.row(name, rounded(p50Ms), rounded(p95Ms), rounded(p99Ms), rounded(p999Ms), rounded(maxMs));
    }

    static BigDecimal rounded(double ms) {
        return BigDecimal.valueOf(ms).setScale(ms < 100 ? 2 : 0, RoundingMode.HALF_UP);
    }

    /** Returns the quantiles for {@code --json}; null if nothing was measured. */
    @Nullable
    Record json() {
        record Milliseconds(double p50, double p95, double p99, double p999, double max) {}
        return count == 0 ? null : new Milliseconds(p50Ms, p95Ms, p99Ms, p999Ms, maxMs);
    }
}
