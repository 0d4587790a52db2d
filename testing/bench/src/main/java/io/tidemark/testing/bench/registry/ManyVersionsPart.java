package io.tidemark.testing.bench.registry;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.Stopwatch;
import io.tidemark.testing.bench.host.NodeHeap;
import io.tidemark.testing.cluster.Pause;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;

/** Fills {@code _schemas} as a copy of another registry would, then measures one node's start, heap and lookups. */
public final class ManyVersionsPart implements Part {
    private static final int VERSIONS = Integer.getInteger("versions", 100_000);
    private static final int LOOKUPS = Integer.getInteger("lookups", 20_000);
    private static final String TOPIC = "_schemas";
    private static final int NODE = 1;
    private static final int PATIENCE_S = 120;
    private static final int POLL_MS = 20;
    private static final double MIB = 1 << 20;

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (RegistryNodes nodes = new RegistryNodes(directory, 1)) {
            nodes.register(NODE, new SampleVersion(1).subject(), new SampleVersion(1).schema());
            figures.put("versions_empty_serving_s", restart(nodes, 1));
            long emptyBytes = NodeHeap.liveBytes(nodes.cluster().process(NODE).pid());
            fill(nodes.cluster().bootstrapServers());
            double[] startsS = new double[ClusterComparison.ROUNDS];
            for (int round = 0; round < startsS.length; round++)
                startsS[round] = restart(nodes, VERSIONS);
            figures.put("versions", VERSIONS);
            figures.put("versions_serving_s", Figures.median(startsS));
            figures.put("lookup_cold_p99_ms", Figures.percentileMs(lookUp(nodes, new Random(1)), 99));
            long[] warm = lookUp(nodes, new Random(2));
            figures.put("lookup_p50_ms", Figures.percentileMs(warm, 50));
            figures.put("lookup_p99_ms", Figures.percentileMs(warm, 99));
            putMemory(nodes, emptyBytes, figures);
        }
    }

    private static void fill(String servers) throws Exception {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", servers),
                new StringSerializer(), new StringSerializer())) {
            for (int id = 2; id <= VERSIONS; id++)
                sent.add(producer.send(toRecord(new SampleVersion(id))));
        }
        for (Future<RecordMetadata> each : sent)
            each.get();
    }

    private static ProducerRecord<String, String> toRecord(SampleVersion sample) {
        String key = RegistryNodes.JSON.createObjectNode().put("keytype", "SCHEMA")
                .put("subject", sample.subject())
                .put("version", sample.version()).put("magic", 1).toString();
        String value = RegistryNodes.JSON.createObjectNode().put("subject", sample.subject())
                .put("version", sample.version())
                .put("id", sample.number()).put("schema", sample.schema()).put("deleted", false).toString();
        return new ProducerRecord<>(TOPIC, key, value);
    }

    /** Returns the seconds from the start of the process until it serves an id. */
    private static double restart(RegistryNodes nodes, int id) throws Exception {
        nodes.cluster().process(NODE).terminate();
        Stopwatch watch = new Stopwatch();
        nodes.cluster().launch(NODE);
        while (true) {
            try {
                verify(id, nodes.lookUp(NODE, id));
                return watch.stop().wallS();
            } catch (IOException notYet) {
                if (watch.stop().wallS() > PATIENCE_S)
                    throw notYet;
                Pause.ms(POLL_MS);
            }
        }
    }

    private static long[] lookUp(RegistryNodes nodes, Random random) throws IOException {
        long[] nanos = new long[LOOKUPS];
        for (int i = 0; i < nanos.length; i++) {
            int id = 1 + random.nextInt(VERSIONS);
            long start = System.nanoTime();
            String schema = nodes.lookUp(NODE, id);
            nanos[i] = System.nanoTime() - start;
            verify(id, schema);
        }
        return nanos;
    }

    private static void verify(int id, String schema) {
        if (!schema.equals(new SampleVersion(id).schema()))
            throw new IllegalStateException("Id " + id + " has the wrong schema " + schema);
    }

    private static void putMemory(RegistryNodes nodes, long emptyBytes, Figures figures) throws IOException {
        long heap = NodeHeap.liveBytes(nodes.cluster().process(NODE).pid()) - emptyBytes;
        double estimate = nodes.budgetMetric(NODE, "tidemark_memory_budget_used_bytes");
        double budget = nodes.budgetMetric(NODE, "tidemark_memory_budget_limit_bytes");
        figures.put("versions_heap_mb", heap / MIB);
        figures.put("versions_estimate_mb", estimate / MIB);
        figures.put("versions_budget_mb", budget / MIB);
        figures.put("versions_heap_to_budget", heap / budget);
        figures.put("versions_estimate_to_budget", estimate / budget);
    }
}
