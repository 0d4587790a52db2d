package io.tidemark.cli.kafka.perf;

import io.tidemark.cli.kafka.OptionRules;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.port.Clock;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import java.text.DateFormat;
import java.text.SimpleDateFormat;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The tool {@code kafka-consumer-perf-test.sh}. */
@Command(name = "kafka-consumer-perf-test.sh", description = "Measures a consumer in a group, with the options and the output of Kafka's tool.", footer = {
    "", "Example:",
    "  kafka-consumer-perf-test.sh --bootstrap-server 127.0.0.1:9092 --topic test --num-records 100000"})
public final class KafkaConsumerPerf extends PerfTool {
    private static final Duration POLL = Duration.ofMillis(100);

    private final Clock clock = SystemClock.INSTANCE;

    @Option(names = "--topic", paramLabel = "T", description = "The topic.")
    private @Nullable String topic;

    @Option(names = "--include", paramLabel = "REGEX", description = "Read the topics that match.")
    private @Nullable Pattern include;

    @Option(names = {"--num-records",
        "--messages"}, paramLabel = "N", required = true, description = "End after the poll that returns this record.")
    private long count;

    @Option(names = "--group", paramLabel = "G", description = "The group, whose offsets are committed (default: a new one).")
    private String group = "perf-consumer-" + SystemRandomness.INSTANCE.nextInt(Integer.MAX_VALUE);

    @Option(names = "--from-latest", description = "Begin at the end where the group has no offset.")
    private boolean isFromLatest;

    @Option(names = "--fetch-size", paramLabel = "BYTES", defaultValue = "1048576", description = "The most bytes of a partition in a fetch (default: 1048576).")
    private int fetchBytes;

    @Option(names = "--socket-buffer-size", paramLabel = "BYTES", defaultValue = "2097152", description = "The socket's receive buffer (default: 2097152).")
    private int socketBytes;

    @Option(names = "--timeout", paramLabel = "MS", arity = "0..1", defaultValue = "10000", fallbackValue = "10000", description = "End after this long without a record (default: 10000).")
    private long timeoutMs;

    @Option(names = "--command-property", paramLabel = "NAME=VALUE", description = "A setting of the consumer; repeatable.")
    private Map<String, String> settings = Map.of();

    @Option(names = "--show-detailed-stats", description = "Print a line for each interval instead of the summary.")
    private boolean isDetailed;

    @Option(names = "--hide-header", description = "Omit the names of the columns.")
    private boolean hidesHeader;

    @Option(names = "--date-format", paramLabel = "FORMAT", defaultValue = "yyyy-MM-dd HH:mm:ss:SSS", description = "A pattern of Java's SimpleDateFormat.")
    private String dateFormat;

    /** Kafka 3 accepts and ignores these. */
    @Option(names = {"--threads", "--num-fetch-threads"}, hidden = true)
    List<Integer> threads = List.of();

    @Override
    public Integer call() throws CommandException {
        OptionRules rules = new OptionRules(spec);
        rules.one("--topic", "--include");
        rules.requirePositive("--reporting-interval");
        DateFormat dates = dates();
        try (ClusterClient client = options.connect(settings)) {
            try (Consumer<byte[], byte[]> consumer = client.consumer(consumerConfig(),
                    Map.of(ConsumerConfig.CLIENT_ID_CONFIG, "perf-consumer-client"))) {
                measure(consumer, new ConsumerReport(clock, dates));
            } catch (KafkaException e) {
                throw client.failure(e);
            }
        }
        return 0;
    }

    private DateFormat dates() {
        try {
            return new SimpleDateFormat(dateFormat, Locale.ROOT);
        } catch (IllegalArgumentException e) {
            throw usageError("--date-format is invalid: " + e.getMessage());
        }
    }

    private Map<String, Object> consumerConfig() {
        return Map.of(ConsumerConfig.GROUP_ID_CONFIG, group,
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, isFromLatest ? "latest" : "earliest",
                ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, fetchBytes,
                ConsumerConfig.RECEIVE_BUFFER_CONFIG, socketBytes,
                ConsumerConfig.CHECK_CRCS_CONFIG, false);
    }

    private void measure(Consumer<byte[], byte[]> consumer, ConsumerReport report) {
        if (!hidesHeader)
            printNow(isDetailed ? ConsumerReport.PROGRESS_HEADER : ConsumerReport.SUMMARY_HEADER);
        if (topic == null)
            consumer.subscribe(include, report);
        else
            consumer.subscribe(List.of(topic), report);
        read(consumer, report);
        if (report.total().records() < count)
            printNow("WARNING: Exiting before consuming the expected number of records: timeout (" + timeoutMs
                    + " ms) exceeded. You can use the --timeout option to increase the timeout.");
        if (!isDetailed)
            printNow(report.summary());
        printMetrics(consumer.metrics());
    }

    private void read(Consumer<byte[], byte[]> consumer, ConsumerReport report) {
        long lastRecordNanos = clock.monotonicNanos();
        while (report.total().records() < count
                && clock.monotonicNanos() - lastRecordNanos <= TimeUnit.MILLISECONDS.toNanos(timeoutMs)) {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
            if (records.isEmpty())
                continue;
            lastRecordNanos = clock.monotonicNanos();
            records.forEach(report::add);
            if (isDetailed && report.nanosSinceProgress() >= intervalNanos())
                printNow(report.nextProgress());
        }
    }

    private void printNow(String line) {
        out().println(line);
        out().flush();
    }
}
