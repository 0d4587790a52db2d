package io.tidemark.common.config.key;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** The keys of a client metrics subscription (KIP-714). */
public final class ClientMetricsKeys {
    public static final KeyTable TABLE = KeyTable.ofClientMetrics("Client metrics subscriptions");

    private static final Set<String> PROPERTIES = Set.of("client_instance_id", "client_id",
            "client_software_name", "client_software_version", "client_source_address",
            "client_source_port");

    public static final ConfigKey<Integer> INTERVAL_MS = TABLE.ms("interval.ms", 300_000)
            .between(100, 3_600_000).doc("How often a client pushes its metrics.");
    public static final ConfigKey<List<String>> MATCH = TABLE.list("match")
            .matching("a list of PROPERTY=REGULAR_EXPRESSION (with commas), with the"
                    + " properties " + String.join(", ", PROPERTIES.stream().sorted().toList()),
                    ClientMetricsKeys::areMatches)
            .doc("The clients that the subscription applies to: those that match all entries, or all"
                    + " clients if it is empty.");
    public static final ConfigKey<List<String>> METRICS = TABLE.list("metrics")
            .matching("a list of prefixes (with commas), none of them empty", items -> !items.contains(""))
            .doc("Prefixes of the names of the requested metrics; `*` for all.");

    private ClientMetricsKeys() {}

    private static boolean areMatches(List<String> items) {
        for (String item : items) {
            String[] parts = item.split("=", 2);
            boolean good = parts.length == 2 && PROPERTIES.contains(parts[0].strip())
                    && isPattern(parts[1].strip());
            if (!good)
                return false;
        }
        return true;
    }

    private static boolean isPattern(String text) {
        try {
            Pattern.compile(text);
            return true;
        } catch (PatternSyntaxException notAPattern) {
            return false;
        }
    }
}
