package io.tidemark.testing.bench.against;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.NodeCpu;
import io.tidemark.testing.bench.load.Payloads;
import io.tidemark.testing.cluster.ServerCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * What users pay at every restart: Kafka's producer writes to two clusters that have just started, in turns. Both get
 * the same records. All CPU time of their nodes counts, also while it is the other's turn, since the compilers go on.
 */
final class FirstMinutes {
    static final String KEY = "first_minutes";

    private static final int SECONDS = Integer.getInteger("first.seconds", 120);
    private static final int RECORD_BYTES = 1_024;
    private static final int RECORDS_PER_SLICE = 20_000;

    /** The topics are then replaced, so that the disk's speed does not matter. */
    private static final int SLICES_PER_TOPIC = 15;

    /** The CPU time for a record in microseconds, with and without the JIT compilers. */
    record Cost(double cpuUs, double steadyCpuUs) {}

    private final List<byte[]> values = new ArrayList<>();

    FirstMinutes() throws IOException {
        String text = Payloads.text();
        for (int from = 0; from + RECORD_BYTES <= text.length(); from += RECORD_BYTES)
            values.add(text.substring(from, from + RECORD_BYTES).getBytes(StandardCharsets.US_ASCII));
    }

    Pair<Cost> measure(ServerCluster current, ServerCluster earlier) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
        try (Writer toCurrent = new Writer(current); Writer toEarlier = new Writer(earlier)) {
            do {
                try (LoadTopic ofCurrent = LoadTopic.create(current, HotPath.PARTITIONS, Map.of());
                        LoadTopic ofEarlier = LoadTopic.create(earlier, HotPath.PARTITIONS, Map.of())) {
                    ClusterComparison.inTurns(SLICES_PER_TOPIC, () -> toCurrent.write(ofCurrent),
                            () -> toEarlier.write(ofEarlier));
                }
            } while (System.nanoTime() < end);
            return new Pair<>(toCurrent.cost(), toEarlier.cost());
        }
    }

    private final class Writer implements AutoCloseable {
        private final ServerCluster cluster;
        private final NodeCpu before;
        private final KafkaProducer<byte[], byte[]> producer;
        private long written;

        Writer(ServerCluster cluster) throws IOException {
            this.cluster = cluster;
            before = NodeCpu.of(cluster);
            producer = new KafkaProducer<>(
                    Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                            ProducerConfig.ACKS_CONFIG, "all", ProducerConfig.LINGER_MS_CONFIG, 5,
                            ProducerConfig.BATCH_SIZE_CONFIG, 64 << 10),
                    new ByteArraySerializer(), new ByteArraySerializer());
        }

        /** Writes one slice, and returns the number of records so far. */
        long write(LoadTopic topic) throws Exception {
            List<Future<RecordMetadata>> results = new ArrayList<>(RECORDS_PER_SLICE);
            for (int i = 0; i < RECORDS_PER_SLICE; i++)
                results.add(producer.send(new ProducerRecord<>(topic.name(), values.get(i % values.size()))));
            producer.flush();
            for (Future<RecordMetadata> each : results)
                each.get();
            written += RECORDS_PER_SLICE;
            return written;
        }

        Cost cost() throws IOException {
            NodeCpu now = NodeCpu.of(cluster);
            return new Cost(now.secondsSince(before) * 1e6 / written,
                    now.steadySecondsSince(before) * 1e6 / written);
        }

        @Override
        public void close() {
            producer.close();
        }
    }
}
