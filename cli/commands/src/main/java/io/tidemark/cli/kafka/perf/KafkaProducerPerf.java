package io.tidemark.cli.kafka.perf;

import io.tidemark.cli.kafka.OptionRules;
import io.tidemark.cli.perf.EarlyEnd;
import io.tidemark.cli.perf.Pace;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.port.Clock;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The tool {@code kafka-producer-perf-test.sh}. */
@Command(name = "kafka-producer-perf-test.sh", description = "Measures a producer, with the options and the output of Kafka's tool. Stops at the first record that is not written, with exit code 1.", footer = {
    "", "Example:",
    "  kafka-producer-perf-test.sh --topic test --num-records 100000 --record-size 1000 --throughput -1"})
public final class KafkaProducerPerf extends PerfTool {
    private final Clock clock = SystemClock.INSTANCE;
    private final EarlyEnd end = new EarlyEnd();

    @Mixin
    private PerfRecordOptions records;

    @Option(names = "--topic", paramLabel = "T", required = true, description = "The topic.")
    private String topic;

    @Option(names = "--num-records", paramLabel = "N", required = true, description = "How many records to send.")
    private long count;

    @Option(names = "--throughput", paramLabel = "N", required = true, description = "Records per second, or -1 for no limit.")
    private double rate;

    @Option(names = "--warmup-records", paramLabel = "N", description = "Add a summary without this many first records.")
    private long warmUp;

    @Option(names = {"--command-property",
        "--producer-props"}, arity = "1..*", paramLabel = "NAME=VALUE", description = "Settings of the producer.")
    private Map<String, String> settings = Map.of();

    @Option(names = "--transactional-id", paramLabel = "ID", description = "Write in transactions with this id.")
    private @Nullable String transactionalId;

    @Option(names = "--transaction-duration-ms", paramLabel = "MS", defaultValue = "3000", description = "Write in transactions of this length (default with an id: 3000).")
    private long transactionMs;

    @Override
    public Integer call() throws CommandException {
        checkOptions();
        LongFunction<ProducerRecord<byte[], byte[]>> source = records.source(topic, out());
        try (ClusterClient client = options.connect(settings)) {
            String id = transactionalId(client);
            Producer<byte[], byte[]> producer = client.producer(
                    id == null ? Map.of() : Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, id),
                    Map.of(ProducerConfig.CLIENT_ID_CONFIG, "perf-producer-client"));
            try (producer) {
                measure(producer, source, id != null);
            } catch (KafkaException | IllegalStateException e) {
                end.fail(e);
            }
            Exception failure = end.failure();
            if (failure != null)
                throw client.failure(failure);
        }
        return 0;
    }

    private void checkOptions() {
        OptionRules rules = new OptionRules(spec);
        records.check(rules);
        rules.requirePositive("--num-records", "--transaction-duration-ms", "--reporting-interval");
        if (warmUp >= count)
            throw usageError("--warmup-records must be less than --num-records");
        if (rate == 0)
            throw usageError("--throughput must be above 0, or -1 for no limit");
    }

    /** Returns null for a run without transactions. */
    private @Nullable String transactionalId(ClusterClient client) {
        String id = transactionalId == null ? client.setting(ProducerConfig.TRANSACTIONAL_ID_CONFIG)
                : transactionalId;
        if (id == null && new OptionRules(spec).has("--transaction-duration-ms"))
            return "performance-producer-" + Long.toHexString(SystemRandomness.INSTANCE.nextLong());
        return id;
    }

    private void measure(Producer<byte[], byte[]> producer,
            LongFunction<ProducerRecord<byte[], byte[]>> source, boolean isTransactional) {
        TimedTransactions transactions = isTransactional
                ? new TimedTransactions(producer, clock, transactionMs) : null;
        if (warmUp > 0)
            out().println("Warmup first " + warmUp
                    + " records. Steady state results will print after the complete test summary.");
        ProducerReport report = new ProducerReport(out(), clock, intervalNanos());
        long startNanos = clock.monotonicNanos();
        for (long number = 0; number < count && awaitTurn(number, startNanos); number++) {
            if (transactions != null)
                transactions.beforeSend();
            send(producer, source.apply(number), warmUp > 0 && number >= warmUp, report);
        }
        if (transactions != null)
            transactions.commit();
        producer.flush();
        report.printSummary();
        printMetrics(producer.metrics());
    }

    /** Waits until a record is due; returns false if an earlier one has failed. */
    private boolean awaitTurn(long number, long startNanos) {
        if (rate < 0)
            return !end.isRequested();
        long nowNanos = clock.monotonicNanos();
        return !end.await(
                Duration.ofNanos(Pace.perSecond(rate).dueNanos(number, startNanos, nowNanos) - nowNanos));
    }

    private void send(Producer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record,
            boolean isAfterWarmUp, ProducerReport report) {
        long sentNanos = clock.monotonicNanos();
        var _ = producer.send(record, (written, problem) -> {
            if (problem == null)
                report.acknowledged(sentNanos, written.serializedValueSize(), isAfterWarmUp);
            else
                end.fail(problem);
        });
    }

    /** Divides a producer's records into transactions of one duration. Owned by the thread that sends. */
    private static final class TimedTransactions {
        private final Producer<?, ?> producer;
        private final Clock clock;
        private final long durationNanos;
        private long beganNanos;

        /** Begins the first transaction. */
        TimedTransactions(Producer<?, ?> producer, Clock clock, long durationMs) {
            this.producer = producer;
            this.clock = clock;
            this.durationNanos = TimeUnit.MILLISECONDS.toNanos(durationMs);
            producer.initTransactions();
            begin();
        }

        void beforeSend() {
            if (clock.monotonicNanos() - beganNanos >= durationNanos) {
                commit();
                begin();
            }
        }

        void commit() {
            producer.commitTransaction();
        }

        private void begin() {
            producer.beginTransaction();
            beganNanos = clock.monotonicNanos();
        }
    }
}
