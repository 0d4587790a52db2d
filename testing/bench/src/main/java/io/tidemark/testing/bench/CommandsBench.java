package io.tidemark.testing.bench;

import static io.tidemark.testing.bench.Targets.atMost;

import io.tidemark.testing.bench.commands.FindSchedulesPart;
import io.tidemark.testing.bench.commands.RecordCommandsPart;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures produce and consume beside kcat, and the commands for schedules among many topics. The arguments select
 * parts by name, and {@code --dir DIR} sets the directory.
 */
public final class CommandsBench {
    private static final Targets TARGETS = new Targets(
            List.of(atMost("produce_s_ratio", 2), atMost("consume_s_ratio", 2)));

    private CommandsBench() {}

    public static void main(String[] arguments) throws Exception {
        Map<String, Part> parts = new LinkedHashMap<>();
        parts.put("records", new RecordCommandsPart());
        parts.put("schedules", new FindSchedulesPart());
        new BenchmarkRunner("commands", CommandsBench.class, List.of("-Xmx256m"), parts, TARGETS)
                .run(arguments);
    }
}
