package io.tidemark.cli.perf;

import io.tidemark.cli.Progress;
import io.tidemark.cli.perf.LoadGenerator.Load;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures how long records take from a producer to a consumer. */
@Command(name = "latency", description = "Sends records at a steady rate and reads them at the same time. Shows how long they take until "
        + "they are acknowledged by all replicas in sync, and until they are read.", footer = {"",
            "Examples:",
            "  tidemark perf latency", "  tidemark perf latency --rate 100 --duration 1m --json"})
final class PerfLatencyCommand extends MeasuringCommand {
    private static final Pace DEFAULT_PACE = Pace.perSecond(500);

    /** Sends each record at once. */
    private static final Map<String, Object> PRODUCER_CONFIG = Map.of(ProducerConfig.ACKS_CONFIG, "all",
            ProducerConfig.LINGER_MS_CONFIG, 0);

    private static final Map<String, Object> CONSUMER_CONFIG = Map.of(
            ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
            false,
            ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);

    @Mixin
    private LoadOptions load;

    @Option(names = "--size", paramLabel = "BYTES", defaultValue = "100", description = "The size of each value, at least "
            + RoundTrip.MARK_BYTES + " (default: 100).")
    private int size;

    @Option(names = "--json", description = "One JSON object.")
    private boolean json;

    @Override
    void checkOptions() {
        load.check();
        if (size < RoundTrip.MARK_BYTES)
            throw usageError("--size is " + RoundTrip.MARK_BYTES + " or more");
    }

    @Override
    void measure(ClusterClient clusterClient, MeasuredTopic topic) throws CommandException {
        topic.announceWrites();
        RoundTrip roundTrip = new RoundTrip(topic, size, SystemClock.INSTANCE, end);
        try (GeneratorThreads generator = GeneratorThreads.connect(clusterClient, 1, PRODUCER_CONFIG,
                () -> roundTrip, end);
                Consumer<byte[], byte[]> consumer = clusterClient.consumer(CONSUMER_CONFIG, Map.of())) {
            readFromTheEnd(consumer, topic.partitions());
            measure(topic, roundTrip, generator, consumer);
        } catch (KafkaException e) {
            throw clusterClient.failure(e);
        }
        requireNoFailure(clusterClient);
    }

    private static void readFromTheEnd(Consumer<byte[], byte[]> consumer, List<TopicPartition> partitions) {
        consumer.assign(partitions);
        consumer.seekToEnd(partitions);
        partitions.forEach(consumer::position); // Looks the ends up now, before the first record is sent.
    }

    private void measure(MeasuredTopic topic, RoundTrip roundTrip, GeneratorThreads generator,
            Consumer<byte[], byte[]> consumer) throws CommandException {
        Latencies latencies;
        try (Progress progress = new Progress(err(), SystemClock.INSTANCE)) {
            run(load.warmUp(DEFAULT_PACE), roundTrip, generator, consumer, progress);
            latencies = run(load.measured(DEFAULT_PACE), roundTrip, generator, consumer, progress);
        }
        print(topic, latencies);
        long missing = latencies.acknowledged().count() - latencies.read().count();
        if (missing > 0 && !end.isRequested())
            throw new CommandException(ConsoleText.count(missing, "record")
                    + " could not be read within seconds of being acknowledged; 'tidemark topics describe "
                    + topic.name() + "' shows its replicas");
    }

    /** The time until records were acknowledged, and until they were read. */
    private record Latencies(Throughput sent, Quantiles acknowledged, Quantiles read) {}

    private Latencies run(Load run, RoundTrip roundTrip, GeneratorThreads generator,
            Consumer<byte[], byte[]> consumer, Progress progress) {
        SystemClock clock = SystemClock.INSTANCE;
        LatencyMeter acknowledged = new LatencyMeter();
        LatencyMeter read = new LatencyMeter();
        long startNanos = clock.monotonicNanos();
        LiveFigures figures = new LiveFigures(progress, clock, read,
                () -> new Throughput(read.count(), read.count() * size, clock.monotonicNanos() - startNanos));
        roundTrip.begin(SystemRandomness.INSTANCE.nextLong());
        CompletableFuture<Void> sending = generator.start(run, acknowledged);
        roundTrip.readAll(consumer, read, sending, () -> acknowledged.total().count(), figures::update);
        Quantiles all = acknowledged.total();
        return new Latencies(
                new Throughput(all.count(), all.count() * size, clock.monotonicNanos() - startNanos), all,
                read.total());
    }

    private void print(MeasuredTopic topic, Latencies latencies) {
        record Line(String topic, @Inline Record throughput, @Nullable Record acknowledgedMs,
                @Nullable Record readMs) {}
        Table table = Quantiles.table();
        latencies.acknowledged().addTo(table, "acknowledged");
        latencies.read().addTo(table, "read");
        print(json, new Line(topic.name(), latencies.sent().json(), latencies.acknowledged().json(),
                latencies.read().json()), "Sent " + latencies.sent(), table);
    }
}
