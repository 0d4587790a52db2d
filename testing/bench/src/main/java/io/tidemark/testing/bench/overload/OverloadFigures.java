package io.tidemark.testing.bench.overload;

import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.cluster.flood.FloodCounts;
import io.tidemark.testing.cluster.liveness.Disruptions;
import java.util.List;

/**
 * Writes the figures of one case on one product.
 *
 * @param suffix the end of the product's keys
 */
record OverloadFigures(OverloadCase subject, String suffix, Figures figures) {
    /** Leaves out a figure that could not be measured. */
    void put(String figure, double value) {
        if (Double.isFinite(value))
            figures.put(subject.key(figure) + suffix, value);
    }

    void put(FloodCounts counts, Disruptions disruptions) {
        put("sent", (double) counts.sent());
        put("acknowledged", (double) counts.acknowledged());
        put("stored", (double) counts.stored());
        put("unacknowledged", (double) counts.unacknowledged());
        put("duplicates", (double) counts.duplicates());
        put("lost", (double) counts.lost());
        put("foreign", (double) counts.foreign());
        figures.put(subject.prefix(), suffix, disruptions);
    }

    void putFailures(List<String> failures) {
        put("failures", failures.size());
        if (!failures.isEmpty())
            figures.put(subject.key("failed") + suffix,
                    String.join("; ", failures).replaceAll("\\p{Cntrl}+", " "));
    }

    void putRatiosToKafka() {
        for (String each : List.of("mb_per_s", "best_mb_per_s", "light_p99_ms"))
            put(each + "_ratio",
                    figures.number(subject.key(each)) / figures.number(subject.key(each) + "_kafka"));
    }

    void log(String progress) {
        System.err.println("bench overload: " + subject.prefix() + suffix + ": " + progress);
    }
}
