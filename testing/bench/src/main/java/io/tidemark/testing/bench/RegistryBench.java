package io.tidemark.testing.bench;

import static io.tidemark.testing.bench.Targets.atLeast;
import static io.tidemark.testing.bench.Targets.atMost;

import io.tidemark.testing.bench.registry.ManyVersionsPart;
import io.tidemark.testing.bench.registry.RegistrationsPart;
import io.tidemark.testing.bench.registry.ValidationPart;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the schema registry with 100,000 versions, its registrations, and schema validation. The arguments select
 * parts by name, and {@code --dir DIR} sets the directory.
 */
public final class RegistryBench {
    private static final List<String> FLAGS = List.of("-Xmx512m", "-XX:TieredStopAtLevel=4");
    private static final Targets TARGETS = new Targets(List.of(atMost("versions_serving_s", 5),
            atMost("versions_heap_to_budget", 1), atMost("versions_estimate_to_budget", 1),
            atMost("lookup_p99_ms", 2),
            atLeast("id_100b_mb_per_s_ratio", 0.9), atLeast("id_1k_mb_per_s_ratio", 0.9),
            atMost("id_100b_cpu_us_ratio", 1.1), atMost("id_1k_cpu_us_ratio", 1.1)));

    private RegistryBench() {}

    public static void main(String[] arguments) throws Exception {
        Map<String, Part> parts = new LinkedHashMap<>();
        parts.put("versions", new ManyVersionsPart());
        parts.put("registrations", new RegistrationsPart());
        parts.put("validation", new ValidationPart());
        new BenchmarkRunner("registry", RegistryBench.class, FLAGS, parts, TARGETS).run(arguments);
    }
}
