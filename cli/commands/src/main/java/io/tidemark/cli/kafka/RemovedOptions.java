package io.tidemark.cli.kafka;

import java.util.HashMap;
import java.util.Map;

/** Options that many of Kafka's tools have or had, as books and guides show them, with a hint for a tool that lacks them. */
public final class RemovedOptions {
    private static final Map<String, String> HINTS = Map.of(
            "--zookeeper", "there is no ZooKeeper: use --bootstrap-server HOST:PORT",
            "--bootstrap-controller",
            "the controllers do not serve this tool: use --bootstrap-server HOST:PORT of a broker",
            "--broker-list", "use --bootstrap-server HOST:PORT",
            "--authorizer", "use --bootstrap-server HOST:PORT",
            "--authorizer-properties", "use --bootstrap-server HOST:PORT");

    private RemovedOptions() {}

    /** Returns the hints for these options, and those for others that a tool lacks. */
    public static Map<String, String> and(Map<String, String> missing) {
        Map<String, String> hints = new HashMap<>(HINTS);
        hints.putAll(missing);
        return hints;
    }
}
