package io.tidemark.testing.bench;

import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Measures small transactions, by one producer and by four: each writes a record of 100 bytes to each of three
 * partitions and commits. Reports transactions per second and the time that one takes.
 */
final class TransactionsPart implements Part {
    private static final int PARTITIONS = 3;
    private static final int RECORD_BYTES = 100;
    private static final int RUN_S = Integer.getInteger("seconds", 5);
    private static final String TOPIC = "transactions";

    private int runs;

    private record Run(double perS, double p50Ms, double p99Ms) {}

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (ClusterComparison clusterComparison = ClusterComparison.start(directory, "")) {
            clusterComparison.warmUp(cluster -> {
                CreatedTopics.create(cluster.bootstrapServers(), List.of(TOPIC), PARTITIONS, 3);
                return List.of(run(cluster, 4));
            });
            for (int producers : List.of(1, 4)) {
                String name = "transactions_" + producers;
                List<Pair<Run>> pairs = clusterComparison.measure(cluster -> run(cluster, producers));
                figures.put(name + "_per_s", pairs, Run::perS);
                figures.put(name + "_p50_ms", pairs, Run::p50Ms);
                figures.put(name + "_p99_ms", pairs, Run::p99Ms);
            }
        }
    }

    private Run run(ServerCluster cluster, int producers) throws Exception {
        List<KafkaProducer<byte[], byte[]>> all = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(producers)) {
            for (int i = 0; i < producers; i++) {
                KafkaProducer<byte[], byte[]> made = producer(cluster, "producer-" + runs++);
                all.add(made);
                made.initTransactions();
                commit(made);
            }
            long end = System.nanoTime() + RUN_S * 1_000_000_000L;
            List<Callable<List<Long>>> work = new ArrayList<>();
            all.forEach(each -> work.add(() -> commitUntil(end, each)));
            long[] sorted = threads.invokeAll(work).stream().map(TransactionsPart::done).flatMap(List::stream)
                    .mapToLong(Long::longValue).sorted().toArray();
            return new Run((double) sorted.length / RUN_S, sorted[sorted.length / 2] / 1e6,
                    sorted[sorted.length * 99 / 100] / 1e6);
        } finally {
            all.forEach(KafkaProducer::close);
        }
    }

    private static List<Long> done(Future<List<Long>> run) {
        try {
            return run.get();
        } catch (Exception e) {
            throw new IllegalStateException("a producer failed", e);
        }
    }

    private static KafkaProducer<byte[], byte[]> producer(ServerCluster cluster, String transactionalId) {
        return new KafkaProducer<>(Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                ProducerConfig.TRANSACTIONAL_ID_CONFIG, transactionalId, ProducerConfig.LINGER_MS_CONFIG, 0),
                new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static List<Long> commitUntil(long end, KafkaProducer<byte[], byte[]> producer) {
        List<Long> nanos = new ArrayList<>();
        while (System.nanoTime() < end) {
            long begin = System.nanoTime();
            commit(producer);
            nanos.add(System.nanoTime() - begin);
        }
        return nanos;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // If a record fails, the commit fails.
    private static void commit(KafkaProducer<byte[], byte[]> producer) {
        producer.beginTransaction();
        for (int partition = 0; partition < PARTITIONS; partition++)
            producer.send(new ProducerRecord<>(TOPIC, partition, null, new byte[RECORD_BYTES]));
        producer.commitTransaction();
    }
}
