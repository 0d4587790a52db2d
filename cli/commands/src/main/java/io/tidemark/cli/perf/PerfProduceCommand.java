package io.tidemark.cli.perf;

import io.tidemark.cli.Progress;
import io.tidemark.cli.perf.LoadGenerator.Load;
import io.tidemark.cli.perf.LoadGenerator.Source;
import io.tidemark.cli.produce.ProduceCommand.Codec;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.system.SystemClock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures how fast records are written. */
@Command(name = "produce", description = "Writes records of random text as fast as the cluster takes them, or at a rate, "
        + "and shows the throughput and the time until a record is acknowledged.", footer = {"", "Examples:",
            "  tidemark perf produce", "  tidemark perf produce --rate 5000 --size 200 --duration 1m"})
final class PerfProduceCommand extends MeasuringCommand {
    private static final int MAX_PRODUCERS = 16;

    /** The values of {@code --acks}. */
    static final class Acks extends ArrayList<String> {
        private static final long serialVersionUID = 1L;

        Acks() {
            super(List.of("all", "1", "0"));
        }
    }

    @Mixin
    private LoadOptions load;

    @Option(names = "--size", paramLabel = "BYTES", defaultValue = "1000", description = "The size of each value (default: 1000).")
    private int size;

    @Option(names = "--producers", paramLabel = "N", defaultValue = "1", description = "How many producers write at once (default: 1).")
    private int producers;

    @Option(names = "--acks", paramLabel = "ACKS", defaultValue = "all", completionCandidates = Acks.class, description = "all, 1 or 0: which replicas acknowledge a record (default: all).")
    private String acks;

    @Option(names = "--batch", paramLabel = "BYTES", description = "The most bytes in a batch (default: the client's, 16384).")
    private @Nullable Integer batchBytes;

    @Option(names = "--linger", paramLabel = "MS", description = "How long a producer waits for a batch to fill (default: the client's, 5).")
    private @Nullable Integer lingerMs;

    @Option(names = "--compression", paramLabel = "CODEC", description = "none, gzip, snappy, lz4 or zstd (default: none).")
    private @Nullable Codec codec;

    @Option(names = "--json", description = "One JSON object.")
    private boolean json;

    @Override
    void measure(ClusterClient clusterClient, MeasuredTopic topic) throws CommandException {
        try (GeneratorThreads generators = GeneratorThreads.connect(clusterClient, producers,
                producerConfig(), () -> randomValues(topic.name()), end)) {
            topic.announceWrites();
            print(topic, write(generators));
            requireNoFailure(clusterClient);
        }
    }

    @Override
    void checkOptions() {
        load.check();
        if (size < 1)
            throw usageError("--size must be at least 1");
        if (producers < 1 || producers > MAX_PRODUCERS)
            throw usageError("--producers must be from 1 to " + MAX_PRODUCERS);
        if (!new Acks().contains(acks))
            throw usageError("--acks must be all, 1 or 0");
    }

    private Map<String, Object> producerConfig() {
        Map<String, Object> config = new HashMap<>(Map.of(ProducerConfig.ACKS_CONFIG, acks,
                ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, acks.equals("all")));
        if (batchBytes != null)
            config.put(ProducerConfig.BATCH_SIZE_CONFIG, batchBytes);
        if (lingerMs != null)
            config.put(ProducerConfig.LINGER_MS_CONFIG, lingerMs);
        if (codec != null)
            config.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, codec.name().toLowerCase(Locale.ROOT));
        return config;
    }

    private Source randomValues(String topic) {
        RandomText text = new RandomText(size, size);
        return (_, _) -> new ProducerRecord<>(topic, text.next(size));
    }

    private Written write(GeneratorThreads generators) {
        try (Progress progress = new Progress(err(), SystemClock.INSTANCE)) {
            run(load.warmUp(Pace.UNLIMITED), generators, progress);
            return run(load.measured(Pace.UNLIMITED), generators, progress);
        }
    }

    private record Written(Throughput throughput, Quantiles latency) {}

    private Written run(Load run, GeneratorThreads generators, Progress progress) {
        SystemClock clock = SystemClock.INSTANCE;
        LatencyMeter meter = new LatencyMeter();
        long startNanos = clock.monotonicNanos();
        Supplier<Throughput> total = () -> new Throughput(meter.count(), meter.count() * size,
                clock.monotonicNanos() - startNanos);
        new LiveFigures(progress, clock, meter, total).await(generators.start(run, meter), end);
        Quantiles latency = meter.total();
        return new Written(total.get(), latency);
    }

    private void print(MeasuredTopic topic, Written written) {
        record Line(String topic, @Inline Record throughput, @Nullable Record acknowledgedMs) {}
        Table table = Quantiles.table();
        written.latency().addTo(table, "acknowledged");
        print(json, new Line(topic.name(), written.throughput().json(), written.latency().json()),
                "Wrote " + written.throughput(), table);
    }
}
