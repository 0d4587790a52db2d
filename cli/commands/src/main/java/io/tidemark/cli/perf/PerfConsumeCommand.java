package io.tidemark.cli.perf;

import io.tidemark.cli.Converters;
import io.tidemark.cli.Progress;
import io.tidemark.cli.perf.LoadGenerator.Load;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.system.SystemClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how fast records are read. */
@Command(name = "consume", description = "Reads a topic from its start to its end, and shows the throughput and how long the consumer "
        + "waited for each part. Without TOPIC it first writes the records that it reads.", footer = {"",
            "Examples:", "  tidemark perf consume", "  tidemark perf consume orders --duration 30s"})
final class PerfConsumeCommand extends MeasuringCommand {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration MAX_FILL = Duration.ofMinutes(2);
    private static final long DEFAULT_NEW_RECORDS = 300_000;

    @Option(names = "--records", paramLabel = "N", description = "Stop after N records (default: all, and 300000 in a new topic).")
    private @Nullable Long records;

    @Option(names = "--duration", paramLabel = "TIME", defaultValue = "10s", converter = Converters.ToDuration.class, description = "Stop after this time (default: 10s).")
    private Duration duration;

    @Option(names = "--size", paramLabel = "BYTES", defaultValue = "1000", description = "The size of each value in a new topic (default: 1000).")
    private int size;

    @Option(names = "--group", paramLabel = "G", description = "Read as a member of this group, which shares the partitions with its other "
            + "members. No offset is committed.")
    private @Nullable String group;

    @Option(names = "--json", description = "One JSON object.")
    private boolean json;

    @Override
    void checkOptions() {
        if (records != null && records < 1)
            throw usageError("--records must be at least 1");
        if (size < 1)
            throw usageError("--size must be at least 1");
    }

    @Override
    void measure(ClusterClient clusterClient, MeasuredTopic topic) throws CommandException {
        ReadMeasurement measurement;
        try (Progress progress = new Progress(err(), SystemClock.INSTANCE)) {
            if (topicOptions.isNew())
                fill(clusterClient, topic, progress);
            measurement = new ReadMeasurement(SystemClock.INSTANCE, progress, end);
            read(clusterClient, topic, measurement);
        }
        record Line(String topic, @Inline Record throughput, @Nullable Record fetchWaitMs) {}
        Table table = Quantiles.table();
        measurement.waits().addTo(table, "wait for records");
        print(json, new Line(topic.name(), measurement.total().json(), measurement.waits().json()),
                "Read " + measurement.total(), table);
    }

    /** Writes what is read afterwards. */
    private void fill(ClusterClient clusterClient, MeasuredTopic topic, Progress progress)
            throws CommandException {
        topic.announceWrites();
        LatencyMeter meter = new LatencyMeter();
        long startNanos = SystemClock.INSTANCE.monotonicNanos();
        RandomText text = new RandomText(size, size);
        Load load = new Load(records == null ? DEFAULT_NEW_RECORDS : records, MAX_FILL, Pace.UNLIMITED);
        try (GeneratorThreads generators = GeneratorThreads.connect(clusterClient, 1, Map.of(),
                () -> (_, _) -> new ProducerRecord<>(topic.name(), text.next(size)), end)) {
            new LiveFigures(progress, SystemClock.INSTANCE, meter,
                    () -> new Throughput(meter.count(), meter.count() * size,
                            SystemClock.INSTANCE.monotonicNanos() - startNanos))
                    .await(generators.start(load, meter), end);
        }
        requireNoFailure(clusterClient);
    }

    private void read(ClusterClient clusterClient, MeasuredTopic topic, ReadMeasurement measurement)
            throws CommandException {
        List<TopicPartition> partitions = topic.partitions();
        LogOffsets offsets = new LogOffsets(clusterClient);
        Map<TopicPartition, Long> ends = offsets.latest(partitions);
        Consumer<byte[], byte[]> consumer = clusterClient.consumer(consumerConfig(), Map.of());
        try {
            if (group == null) {
                consumer.assign(partitions);
                offsets.earliest(partitions).forEach(consumer::seek);
            } else {
                consumer.subscribe(List.of(topic.name()));
            }
            measurement.run(consumer, ends, records == null ? Long.MAX_VALUE : records, duration);
        } catch (KafkaException e) {
            throw clusterClient.failure(e);
        } finally {
            consumer.close(CloseOptions.timeout(CLOSE_TIMEOUT));
        }
    }

    private Map<String, Object> consumerConfig() {
        Map<String, Object> config = new HashMap<>(Map.of(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false,
                ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false,
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest"));
        if (group != null)
            config.put(ConsumerConfig.GROUP_ID_CONFIG, group);
        return config;
    }
}
