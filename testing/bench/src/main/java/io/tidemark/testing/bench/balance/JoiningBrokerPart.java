package io.tidemark.testing.bench.balance;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.LatencyProbe;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Measures how evenly {@code tidemark balance} spreads 300 partitions of very different sizes when a fourth broker joins
 * three, and the latency of a writer before and meanwhile. {@code -Dbalanced.gb=N} sets the size of all replicas
 * together.
 */
public final class JoiningBrokerPart implements Part {
    private static final int GIGABYTES = Integer.getInteger("balanced.gb", 10);
    private static final int NODES = 3;
    private static final int TOPICS = 30;
    private static final int PARTITIONS = 10;
    private static final int RECORD_BYTES = 100_000;
    private static final String WATCHED = "watched";
    private static final int RECORDS = 10_000;
    private static final int CALM_RECORDS = 3 * RECORDS;

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (TidemarkCluster cluster = Clusters.tidemark(directory, NODES)) {
            cluster.startAll();
            String servers = cluster.bootstrapServers();
            List<String> topics = IntStream.range(0, TOPICS).mapToObj(each -> "data-" + each).toList();
            CreatedTopics.create(servers, topics, PARTITIONS, NODES);
            CreatedTopics.create(servers, List.of(WATCHED), PARTITIONS, NODES);
            fill(servers, topics);
            cluster.start(cluster.addBroker());
            LatencyProbe.measure(servers, WATCHED, RECORDS);
            double calmMs = ackP99Ms(
                    LatencyProbe.trace(servers, WATCHED, CALM_RECORDS, _ -> {}).ackNanos());
            try (Admin admin = Clusters.admin(servers)) {
                BrokerHoldings.put(figures, "joined_before", BrokerHoldings.all(admin));
                double meanwhileMs = balance(servers, figures);
                BrokerHoldings.put(figures, "joined", BrokerHoldings.all(admin));
                figures.put("joined_calm_ack_p99_ms", calmMs);
                figures.put("joined_ack_p99_ms", meanwhileMs);
                figures.put("joined_ack_p99_ratio", meanwhileMs / calmMs);
            }
        }
    }

    /** Writes records so that a few partitions have most of the bytes. */
    @SuppressWarnings("FutureReturnValueIgnored") // The producer fails to flush, and the shares show it.
    private static void fill(String servers, List<String> topics) {
        Random random = new Random(1);
        byte[] value = new byte[RECORD_BYTES];
        random.nextBytes(value);
        long records = GIGABYTES * 1_000_000_000L / NODES / RECORD_BYTES;
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, servers, ProducerConfig.ACKS_CONFIG, "all"),
                new ByteArraySerializer(), new ByteArraySerializer())) {
            for (long i = 0; i < records; i++) {
                double share = random.nextDouble();
                int partition = (int) (share * share * TOPICS * PARTITIONS);
                producer.send(new ProducerRecord<>(topics.get(partition % TOPICS), partition / TOPICS, null,
                        value));
            }
        }
    }

    /** Returns the p99 of a writer until the command has ended. */
    private static double balance(String servers, Figures figures) throws Exception {
        long beganNanos = System.nanoTime();
        Process command = new ProcessBuilder(Clusters.launcher().toString(), "balance", "--yes",
                "--bootstrap-server", servers).redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        List<long[]> all = new ArrayList<>();
        while (command.isAlive())
            all.add(LatencyProbe.trace(servers, WATCHED, RECORDS, _ -> {}).ackNanos());
        figures.put("joined_balance_s",
                (System.nanoTime() - beganNanos) / (double) TimeUnit.SECONDS.toNanos(1));
        figures.put("joined_balance_exit", command.exitValue());
        return ackP99Ms(all.stream().flatMapToLong(Arrays::stream).toArray());
    }

    private static double ackP99Ms(long[] nanos) {
        return Figures.percentileMs(nanos, 99);
    }
}
