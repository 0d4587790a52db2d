package io.tidemark.testing.bench;

import static io.tidemark.testing.bench.Targets.atMost;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures for how long a fault holds up a producer with acks=all: three combined nodes with their defaults, 30
 * partitions, Kafka's own client; the longest time without an acknowledgement in any partition, and the records that
 * are missing or duplicated afterwards. {@code -Drounds=N} sets how often each fault is injected, and {@code
 * -Dkafka.rounds=N} how often into Apache Kafka afterwards, which has no cuts. The arguments select parts by name, and
 * {@code --dir DIR} sets the directory.
 */
final class FaultsBench {
    private static final List<String> HEAP = List.of("-Xmx512m");
    private static final Map<String, Part> PARTS = new LinkedHashMap<>();

    static {
        PARTS.put("kill", new FaultsPart("kill", FaultsPart.Target.NOT_ACTIVE, Fault.KILL));
        PARTS.put("kill-active", new FaultsPart("kill_active", FaultsPart.Target.ACTIVE, Fault.KILL));
        PARTS.put("stop", new FaultsPart("stop", FaultsPart.Target.NOT_ACTIVE, Fault.STOP));
        PARTS.put("stop-active", new FaultsPart("stop_active", FaultsPart.Target.ACTIVE, Fault.STOP));
        PARTS.put("term", new FaultsPart("term", FaultsPart.Target.ANY, Fault.TERM));
        PARTS.put("cut", new FaultsPart("cut", FaultsPart.Target.NOT_ACTIVE, Fault.CUT));
        PARTS.put("cut-active", new FaultsPart("cut_active", FaultsPart.Target.ACTIVE, Fault.CUT));
        PARTS.put("cut-from", new FaultsPart("cut_from", FaultsPart.Target.ANY, Fault.CUT_FROM));
        PARTS.put("cut-to", new FaultsPart("cut_to", FaultsPart.Target.ANY, Fault.CUT_TO));
    }

    private static final Targets TARGETS = new Targets(List.of(atMost("kill_led_max_ms", 1_000),
            atMost("kill_other_max_ms", 1_000), atMost("kill_active_led_max_ms", 1_500),
            atMost("kill_active_other_max_ms", 1_500), atMost("stop_led_max_ms", 2_500),
            atMost("stop_other_max_ms", 1_000), atMost("stop_active_led_max_ms", 2_500),
            atMost("stop_active_other_max_ms", 1_000), atMost("term_led_max_ms", 300),
            atMost("term_other_max_ms", 300), atMost("cut_led_max_ms", 2_500),
            atMost("cut_other_max_ms", 2_500), atMost("cut_active_led_max_ms", 2_500),
            atMost("cut_active_other_max_ms", 2_500), atMost("cut_wrong", 0), atMost("cut_active_wrong", 0),
            atMost("cut_from_wrong", 0), atMost("cut_to_wrong", 0), atMost("kill_wrong", 0),
            atMost("kill_active_wrong", 0),
            atMost("stop_wrong", 0), atMost("stop_active_wrong", 0), atMost("term_wrong", 0)));

    private FaultsBench() {}

    public static void main(String[] arguments) throws Exception {
        new BenchmarkRunner("faults", FaultsBench.class, HEAP, PARTS, TARGETS).run(arguments);
    }
}
