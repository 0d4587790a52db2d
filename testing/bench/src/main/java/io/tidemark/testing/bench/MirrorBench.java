package io.tidemark.testing.bench;

import static io.tidemark.testing.bench.Targets.atLeast;
import static io.tidemark.testing.bench.Targets.atMost;

import io.tidemark.testing.bench.mirror.BacklogCopyPart;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Copies a backlog from Apache Kafka with a mirror and with MirrorMaker 2. The arguments select parts by name, and
 * {@code --dir DIR} sets the directory.
 */
public final class MirrorBench {
    private static final List<String> FLAGS = List.of("-Xmx512m");
    private static final Targets TARGETS = new Targets(List.of(atLeast("100b_mb_per_s_ratio", 3),
            atLeast("1k_mb_per_s_ratio", 3), atMost("100b_cpu_s_per_gb_ratio", 0.25),
            atMost("1k_cpu_s_per_gb_ratio", 0.25)));

    private MirrorBench() {}

    public static void main(String[] arguments) throws Exception {
        Map<String, Part> parts = new LinkedHashMap<>();
        parts.put("100b", new BacklogCopyPart("100b", 100));
        parts.put("1k", new BacklogCopyPart("1k", 1_024));
        new BenchmarkRunner("mirror", MirrorBench.class, FLAGS, parts, TARGETS).run(arguments);
    }
}
