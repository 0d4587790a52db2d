package io.tidemark.testing.bench;

import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.bench.LatencyProbe.Latencies;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures the time until a record is acknowledged, and until it is read, at 1,000 records a second to six partitions
 * with three replicas and acks=all. Also runs Kafka's EndToEndLatency, which sends one record after the other.
 */
final class LatencyPart implements Part {
    private static final int WARM_UP_RECORDS = 10_000;
    private static final int RECORDS = 15_000;
    private static final int TOOL_RECORDS = 5_000;
    private static final String TOPIC = "latency";
    private static final Pattern AVERAGE = Pattern.compile("Avg latency: ([0-9.]+) ms");

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (ClusterComparison clusterComparison = ClusterComparison.start(directory)) {
            clusterComparison.warmUp(cluster -> {
                CreatedTopics.create(cluster.bootstrapServers(), List.of(TOPIC), 6, 3);
                CreatedTopics.create(cluster.bootstrapServers(), List.of(TOPIC + "-one"), 1, 3);
                return LatencyProbe.measure(cluster.bootstrapServers(), TOPIC, WARM_UP_RECORDS);
            });
            List<Pair<Latencies>> rounds = clusterComparison
                    .measure(cluster -> LatencyProbe.measure(cluster.bootstrapServers(), TOPIC, RECORDS));
            figures.put("ack_p50_ms", rounds, Latencies::ackP50Ms);
            figures.put("ack_p99_ms", rounds, Latencies::ackP99Ms);
            figures.put("end_to_end_p50_ms", rounds, Latencies::endToEndP50Ms);
            figures.put("end_to_end_p99_ms", rounds, Latencies::endToEndP99Ms);
            figures.put("end_to_end_tool_avg_ms", clusterComparison.measure(LatencyPart::byTool),
                    Double::doubleValue);
        }
    }

    private static Double byTool(ServerCluster cluster) throws Exception {
        String output = ClientTool.once("EndToEndLatency", "--bootstrap-server", cluster.bootstrapServers(),
                "--topic", TOPIC + "-one", "--num-records", Integer.toString(TOOL_RECORDS), "--producer-acks",
                "all", "--record-size", "100");
        Matcher average = AVERAGE.matcher(output);
        if (!average.find())
            throw new AssertionError("EndToEndLatency does not tell its average: " + output);
        return Double.parseDouble(average.group(1));
    }
}
