package io.tidemark.testing.bench;

import static io.tidemark.testing.bench.Targets.atLeast;
import static io.tidemark.testing.bench.Targets.atMost;

import io.tidemark.testing.bench.console.IdleConsolePart;
import io.tidemark.testing.bench.console.KeySearchPart;
import io.tidemark.testing.bench.console.LongListsPart;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the console's lists in a large cluster, its cost while nobody looks, and the search. The arguments select
 * parts by name, and {@code --dir DIR} sets the directory.
 */
public final class ConsoleBench {
    private static final List<String> FLAGS = List.of("-Xmx512m");
    private static final Targets TARGETS = new Targets(List.of(atMost("slowest_list_ms", 300),
            atMost("largest_list_kb", 200), new Targets.Target("idle_added_rss_mb", -10, 10),
            atLeast("search_speedup", 5),
            atMost("writer_p99_ratio", 2)));

    private ConsoleBench() {}

    public static void main(String[] arguments) throws Exception {
        Map<String, Part> parts = new LinkedHashMap<>();
        parts.put("lists", new LongListsPart());
        parts.put("idle", new IdleConsolePart());
        parts.put("search", new KeySearchPart());
        new BenchmarkRunner("console", ConsoleBench.class, FLAGS, parts, TARGETS).run(arguments);
    }
}
