package io.tidemark.testing.bench;

import io.tidemark.testing.bench.tail.PercentilesPart;
import io.tidemark.testing.bench.tail.TailPart;
import java.util.List;
import java.util.Map;

/** Measures the slowest writes at a fixed rate of arrivals, beside a bare program. {@code --dir DIR} sets the disk. */
final class TailBench {
    private static final Targets TARGETS = new Targets(
            List.of(Targets.atMost("tail_30_p99_ms_ratio", 2), Targets.atMost("tail_30_p999_ms_ratio", 4)));

    private TailBench() {}

    public static void main(String[] arguments) throws Exception {
        new BenchmarkRunner("tail", TailBench.class, List.of("-Xms256m"),
                Map.of("tail", new TailPart(), "percentiles", new PercentilesPart()),
                TARGETS)
                .run(arguments);
    }
}
