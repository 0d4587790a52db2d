package io.tidemark.testing.bench;

import io.tidemark.testing.bench.durable.BusyPartitionsPart;
import io.tidemark.testing.bench.durable.CappedVolumesPart;
import io.tidemark.testing.bench.durable.LightPartitionsPart;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures durable writes beside release 1.2.0, which does not sync. The arguments select parts by name, and
 * {@code --dir DIR} sets the disk.
 */
final class DurableBench {
    private static final Targets TARGETS = new Targets(List.of(Targets.atLeast("busy_mb_per_s_ratio", 1),
            Targets.atMost("busy_30_p99_ms_ratio", 0.33), Targets.atMost("busy_60_p99_ms_ratio", 0.33),
            Targets.atLeast("unsynced_mb_per_s_ratio", 0.9), Targets.atMost("light_p99_ms_ratio", 0.2),
            Targets.atLeast("capped_share_of_cap", 0.75), Targets.atLeast("backlog_mb_per_s_ratio", 0.9)));

    private DurableBench() {}

    public static void main(String[] arguments) throws Exception {
        Map<String, Part> parts = new LinkedHashMap<>();
        parts.put("busy", new BusyPartitionsPart("busy", Map.of(),
                Stream.of(System.getProperty("percents", "30,60").split(",")).map(Integer::valueOf)
                        .toList()));
        parts.put("unsynced", new BusyPartitionsPart("unsynced",
                Map.of("flush.messages", Long.toString(Long.MAX_VALUE)), List.of()));
        parts.put("light", new LightPartitionsPart());
        parts.put("capped", new CappedVolumesPart());
        new BenchmarkRunner("durable", DurableBench.class, List.of("-Xms256m"), parts, TARGETS)
                .run(arguments);
    }
}
