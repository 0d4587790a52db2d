package io.tidemark.testing.bench;

import io.tidemark.testing.bench.overload.OverloadCase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Overloads three nodes with real clients on their default settings, beside Apache Kafka. The arguments select cases by
 * name, and {@code --dir DIR} sets the directory. {@code -Dkafka=false} leaves Kafka out, and {@code
 * -Dtidemark.home=DIR} measures another distribution.
 */
final class OverloadBench {
    private static final List<String> ZERO = List.of("failures", "unacknowledged", "duplicates", "lost",
            "foreign",
            "isr_exits", "fencings", "elections", "controller_elections");

    private OverloadBench() {}

    public static void main(String[] arguments) throws Exception {
        Map<String, Part> parts = new LinkedHashMap<>();
        List<Targets.Target> targets = new ArrayList<>();
        for (OverloadCase each : OverloadCase.ALL) {
            parts.put(each.name(), each);
            ZERO.forEach(figure -> targets.add(Targets.atMost(each.key(figure), 0)));
            targets.add(Targets.atLeast(each.key("share_of_best"), 0.9));
            targets.add(Targets.atLeast(each.key("mb_per_s_ratio"), 1));
            targets.add(Targets.atMost(each.key("light_p99_ms_ratio"), 1));
        }
        new BenchmarkRunner("overload", OverloadBench.class, List.of("-Xms256m"), parts, new Targets(targets))
                .run(arguments);
    }
}
