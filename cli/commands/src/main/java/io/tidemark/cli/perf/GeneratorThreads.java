package io.tidemark.cli.perf;

import io.tidemark.cli.perf.LoadGenerator.Load;
import io.tidemark.cli.perf.LoadGenerator.Source;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.SystemClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;

/** Generators with a producer and a thread each. Owned by the command's main thread. */
final class GeneratorThreads implements AutoCloseable {
    /** After this time the client gives a record up, and the measurement ends. */
    private static final int DELIVERY_TIMEOUT_MS = 30_000;

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final List<Producer<byte[], byte[]>> producers = new ArrayList<>();
    private final List<LoadGenerator> generators = new ArrayList<>();
    private final BoundedPool pool;

    private GeneratorThreads(int count) {
        pool = new BoundedPool("generator", count, count, IllegalStateException::new);
    }

    /**
     * Connects the producers.
     *
     * @param sources called for each producer
     */
    static GeneratorThreads connect(ClusterClient clusterClient, int count,
            Map<String, Object> producerConfig,
            Supplier<Source> sources, EarlyEnd end)
            throws CommandException {
        GeneratorThreads threads = new GeneratorThreads(count);
        try {
            for (int i = 0; i < count; i++) {
                Producer<byte[], byte[]> producer = clusterClient.producer(producerConfig, defaults());
                threads.producers.add(producer);
                threads.generators.add(new LoadGenerator(producer, sources.get(), end, SystemClock.INSTANCE));
            }
            return threads;
        } catch (CommandException e) {
            threads.close();
            throw e;
        }
    }

    private static Map<String, Object> defaults() {
        return Map.of(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, DELIVERY_TIMEOUT_MS,
                ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, DELIVERY_TIMEOUT_MS / 2,
                ProducerConfig.MAX_BLOCK_MS_CONFIG, DELIVERY_TIMEOUT_MS);
    }

    /** Starts a run of all generators; the result completes when each record was acknowledged or has failed. */
    CompletableFuture<Void> start(Load load, LatencyMeter meter) {
        int count = generators.size();
        return CompletableFuture.allOf(IntStream.range(0, count)
                .mapToObj(i -> CompletableFuture
                        .runAsync(() -> generators.get(i).run(load.share(i, count), meter), pool))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Closes the producers; records that are not acknowledged soon are given up. */
    @Override
    public void close() {
        producers.forEach(each -> each.close(CLOSE_TIMEOUT));
        try {
            var _ = pool.close(CLOSE_TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
