package io.tidemark.cli.kafka.perf;

import io.tidemark.cli.cluster.ConnectingCommand;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import picocli.CommandLine.Option;

/** The options that Kafka's two performance tools share. */
abstract class PerfTool extends ConnectingCommand {
    @Option(names = "--reporting-interval", paramLabel = "MS", defaultValue = "5000", description = "The time between two lines of progress (default: 5000).")
    private long intervalMs;

    @Option(names = "--print-metrics", description = "Print the client's metrics at the end.")
    private boolean printsMetrics;

    final long intervalNanos() {
        return TimeUnit.MILLISECONDS.toNanos(intervalMs);
    }

    /** Prints the metrics if the command line asks for them. */
    final void printMetrics(Map<MetricName, ? extends Metric> metrics) {
        if (!printsMetrics)
            return;
        Map<String, Object> values = new TreeMap<>();
        metrics.forEach((name, metric) -> values.put(name.group() + ":" + name.name() + ":" + name.tags(),
                metric.metricValue()));
        String column = "%-" + values.keySet().stream().mapToInt(String::length).max().orElse(1) + "s";
        out().printf("%n" + column + "   Value%n", "Metric Name");
        values.forEach((name, value) -> out().printf(Locale.ROOT,
                column + (value instanceof Double ? " : %.3f%n" : " : %s%n"), name, value));
    }
}
