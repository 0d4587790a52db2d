package io.tidemark.testing.bench.speed;

import io.tidemark.testing.bench.ClientTool;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.ProcessCost;
import io.tidemark.testing.bench.load.Payloads;
import io.tidemark.testing.cluster.ClientProtocol;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Path;
import java.util.List;

/**
 * Measures the first records that Kafka's ProducerPerformance writes to nodes that have just started: their CPU time
 * includes interpreting and compiling the write path. The client's JVM is warm.
 */
public final class ColdProducerPart implements Part {
    /** Fewer than in other parts, since each round starts each cluster for each size. */
    private static final int ROUNDS = Integer.getInteger("rounds", 2);
    private static final int PARTITIONS = 6;
    private static final String TOPIC = "cold";

    private record Turn(double mbPerS, double cpuSPerGb) {}

    private record Producer(Path directory, ClientTool client, BulkWrites writes) {
        Turn write(ServerCluster cluster, BulkWrites.RecordSize size) throws Exception {
            CreatedTopics.create(cluster.bootstrapServers(), List.of(TOPIC), PARTITIONS, cluster.size());
            Path payloads = Payloads.write(directory, size.bytes());
            Path settings = ClientProtocol.plaintext(directory).file();
            int records = Math.toIntExact(BulkWrites.MEGABYTES * 1_000_000L / size.bytes());
            writes.settle();
            double before = ProcessCost.of(cluster).cpuS();
            double mbPerS = client.produce(cluster.bootstrapServers(), TOPIC, records, payloads, settings,
                    "none");
            return new Turn(mbPerS, (ProcessCost.of(cluster).cpuS() - before) / (BulkWrites.MEGABYTES / 1e3));
        }
    }

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (ClientTool client = ClientTool.start(); BulkWrites writes = new BulkWrites(directory)) {
            Producer producer = new Producer(directory, client, writes);
            FreshClusters clusters = new FreshClusters(directory);
            clusters.ofTidemark(cluster -> producer.write(cluster, BulkWrites.RecordSize.SMALL));
            for (BulkWrites.RecordSize size : BulkWrites.RecordSize.ALL) {
                var rounds = clusters.measure(ROUNDS, cluster -> producer.write(cluster, size));
                figures.put("cold_" + size.name() + "_mb_per_s", rounds, Turn::mbPerS);
                figures.put("cold_" + size.name() + "_cpu_s_per_gb", rounds, Turn::cpuSPerGb);
            }
        }
    }
}
