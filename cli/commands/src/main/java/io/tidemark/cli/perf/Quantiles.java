package io.tidemark.cli.perf;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.cli.show.Table;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import org.HdrHistogram.Histogram;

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

    /** Writes an object with a field for each quantile; null if nothing was measured. */
    void writeJson(JsonGenerator json, String name) throws IOException {
        if (count == 0) {
            json.writeNullField(name);
            return;
        }
        json.writeObjectFieldStart(name);
        json.writeNumberField("p50", p50Ms);
        json.writeNumberField("p95", p95Ms);
        json.writeNumberField("p99", p99Ms);
        json.writeNumberField("p999", p999Ms);
        json.writeNumberField("max", maxMs);
        json.writeEndObject();
    }
}
