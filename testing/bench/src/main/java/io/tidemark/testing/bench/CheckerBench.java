package io.tidemark.testing.bench;

import static io.tidemark.testing.bench.Targets.atMost;

import io.tidemark.testing.bench.checker.CheckPart;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the check of a run's history with 1 and 10 million operations: time, and memory. The arguments select parts
 * by name, and {@code --dir DIR} sets the directory, which needs 5 GB.
 */
public final class CheckerBench {
    private static final Map<String, Part> PARTS = new LinkedHashMap<>();

    static {
        PARTS.put("1m", new CheckPart("1m", 1_000_000));
        PARTS.put("10m", new CheckPart("10m", 10_000_000));
    }

    private static final Targets TARGETS = new Targets(List.of(atMost("check_10m_cpu_s", 100)));

    private CheckerBench() {}

    public static void main(String[] arguments) throws Exception {
        new BenchmarkRunner("checker", CheckerBench.class, List.of("-Xmx2g"), PARTS, TARGETS).run(arguments);
    }
}
