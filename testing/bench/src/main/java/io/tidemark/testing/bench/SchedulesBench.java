package io.tidemark.testing.bench;

import io.tidemark.testing.bench.schedules.DueAtOncePart;
import io.tidemark.testing.bench.schedules.PendingSchedulesPart;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures a million scheduled records in a small heap, the lateness of deliveries, and what a million at once cost another
 * writer. {@code -Dschedules=N}, {@code -Dseconds=N} and {@code -Dnodes=N} set the sizes. The arguments select parts by
 * name, and {@code --dir DIR} sets the directory.
 */
final class SchedulesBench {
    private static final Targets TARGETS = new Targets(List.of(Targets.atMost("alone_late_p99_ms", 100),
            Targets.atMost("beside_pending_late_p99_ms", 100), Targets.atMost("writer_p99_ms_ratio", 1.5),
            Targets.atLeast("writer_per_s_ratio", 0.8)));

    private SchedulesBench() {}

    public static void main(String[] arguments) throws Exception {
        Map<String, Part> parts = new LinkedHashMap<>();
        parts.put("pending", new PendingSchedulesPart());
        parts.put("burst", new DueAtOncePart());
        new BenchmarkRunner("schedules", SchedulesBench.class, List.of("-Xms256m"), parts, TARGETS)
                .run(arguments);
    }
}
