package io.tidemark.testing.bench;

import io.tidemark.testing.bench.cloud.CloudPart;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures three nodes on slow and stalling volumes and on a busy machine, beside Apache Kafka. The arguments select
 * parts by name, and {@code --dir DIR} sets the directory. {@code -Dkafka=false} leaves Kafka out. Needs root.
 */
final class CloudBench {
    private static final int LONGEST_WAIT_MS = 3_000;
    /** Preferred leaders return within 30 s of being in sync, for which they get 5 s. */
    private static final int PREFERRED_S = 35;

    private CloudBench() {}

    public static void main(String[] arguments) throws Exception {
        List<String> words = new ArrayList<>(List.of(arguments));
        if (!words.contains("--part"))
            checkProfile(BenchmarkRunner.directory(words));
        Map<String, CloudPart> parts = CloudPart.all();
        List<Targets.Target> targets = new ArrayList<>(
                List.of(Targets.atLeast("backfill_mb_per_s_ratio", 1)));
        parts.forEach((name, part) -> limits(name).forEach(
                (figure, most) -> part.keys(figure).forEach(key -> targets.add(Targets.atMost(key, most)))));
        new BenchmarkRunner("cloud", CloudBench.class, List.of("-Xms256m"), new LinkedHashMap<>(parts),
                new Targets(targets)).run(arguments);
    }

    private static void checkProfile(Path directory) throws Exception {
        try {
            System.err.println("bench cloud: " + CloudPart.checkProfile(directory));
        } catch (IOException | IllegalArgumentException refused) {
            System.err.println("bench cloud: " + refused.getMessage());
            System.exit(2);
        }
    }

    /** Returns the highest permitted value of each figure of a part's cases. */
    private static Map<String, Double> limits(String part) {
        Map<String, Double> limits = new LinkedHashMap<>();
        limit(limits, 0, "failures", "lost", "foreign", "unacknowledged", "timed_out", "failed_requests",
                "healthy_elections");
        limit(limits, 1, "replaced_s_ratio");
        limit(limits, PREFERRED_S, "preferred_s");
        if (List.of("backfill", "outrun", "stall-all").contains(part))
            limit(limits, 0, "duplicates", "isr_exits", "fencings", "elections");
        if (part.equals("backfill"))
            limit(limits, 0.5, "java_p99_ms_ratio", "librdkafka_p99_ms_ratio");
        if (part.equals("stall-one"))
            limit(limits, LONGEST_WAIT_MS, "java_longest_ms", "librdkafka_longest_ms");
        return limits;
    }

    private static void limit(Map<String, Double> limits, double most, String... figures) {
        for (String each : figures)
            limits.put(each, most);
    }
}
