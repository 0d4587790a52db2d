package io.tidemark.cli.kafka.consumer;

import io.tidemark.cli.Converters;
import io.tidemark.cli.GracefulShutdown;
import io.tidemark.cli.OptionHints;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.consume.ConsumeLimits;
import io.tidemark.cli.consume.ConsumeLoop;
import io.tidemark.cli.consume.RecordPrinter;
import io.tidemark.cli.kafka.RemovedOptions;
import io.tidemark.cli.kafka.ToolProperties;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.MissingTopic;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The tool {@code kafka-console-consumer.sh}. */
@Command(name = "kafka-console-consumer.sh", description = "Prints new records of a topic, with the options and the output of Kafka's tool.", footer = {
    "", "Examples:",
    "  kafka-console-consumer.sh --bootstrap-server 127.0.0.1:9092 --topic orders --from-beginning",
    "  kafka-console-consumer.sh --topic orders --formatter-property print.key=true --max-messages 10"})
public final class KafkaConsoleConsumer extends ConnectingCommand implements OptionHints {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final String DEFAULT_FORMATTER = "DefaultMessageFormatter";
    private static final int OUTPUT_BUFFER_BYTES = 1 << 16;

    /** Keeps fetch responses small enough for the heap that the launcher sets for commands. */
    private static final Map<String, Object> DEFAULTS = Map.of(ConsumerConfig.FETCH_MAX_BYTES_CONFIG,
            16 << 20,
            ConsumerConfig.CLIENT_ID_CONFIG, "console-consumer", ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
            "latest");

    @Option(names = "--topic", paramLabel = "T", description = "The topic.")
    private @Nullable String topic;

    @Option(names = {"--include",
        "--whitelist"}, paramLabel = "REGEX", description = "All topics whose names match, also those that are created later.")
    private @Nullable Pattern include;

    @Option(names = "--group", paramLabel = "G", description = "Read as a member of this group, from its committed offsets.")
    private @Nullable String group;

    @Option(names = "--from-beginning", description = "Begin with the oldest record, unless the group has an offset.")
    private boolean fromBeginning;

    @Option(names = "--partition", paramLabel = "N", description = "Only this partition.")
    private @Nullable Integer partition;

    @Option(names = "--offset", paramLabel = "OFFSET", converter = Converters.ToPosition.class, description = "With --partition, where to begin: earliest, latest or an offset.")
    private @Nullable Position offset;

    @Option(names = "--max-messages", paramLabel = "N", description = "Stop after N records.")
    private long maxMessages = -1;

    @Option(names = "--timeout-ms", paramLabel = "MS", description = "Stop when no record has arrived for this long.")
    private long timeoutMs = -1;

    @Option(names = "--isolation-level", paramLabel = "LEVEL", description = "read_committed omits records of open and aborted transactions (default: read_uncommitted).")
    private @Nullable IsolationLevel isolation;

    @Option(names = "--skip-message-on-error", description = "Skip records that a deserializer rejects.")
    private boolean skipOnError;

    @Option(names = {"--formatter-property",
        "--property"}, paramLabel = "NAME=VALUE", description = "What to print: print.key, print.value, print.partition, print.offset, print.epoch, print.timestamp and print.headers (true or false); key.separator, line.separator, headers.separator, null.literal; key.deserializer, value.deserializer and headers.deserializer (classes of Kafka's client). Repeatable.")
    private List<String> format = List.of();

    @Option(names = "--formatter", paramLabel = "CLASS", description = "Only org.apache.kafka.tools.consumer.DefaultMessageFormatter, which is the default.")
    private String formatter = DEFAULT_FORMATTER;

    @Option(names = "--key-deserializer", paramLabel = "CLASS", description = "As the property key.deserializer.")
    private @Nullable String keyDeserializer;

    @Option(names = "--value-deserializer", paramLabel = "CLASS", description = "As the property value.deserializer.")
    private @Nullable String valueDeserializer;

    @Option(names = {"--command-property",
        "--consumer-property"}, paramLabel = "NAME=VALUE", description = "A setting of the consumer; repeatable.")
    private List<String> settings = List.of();

    @Override
    public Map<String, String> optionHints() {
        return RemovedOptions
                .and(Map.of("--formatter-config", "--formatter-property takes the same properties",
                        "--enable-systest-events", "it is for tests of Kafka alone", "--new-consumer",
                        "leave it out, there is no other"));
    }

    @Override
    public Integer call() throws CommandException {
        checkOptions();
        PrintStream out = new PrintStream(
                new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), OUTPUT_BUFFER_BYTES),
                false, StandardCharsets.UTF_8);
        RecordPrinter printer = printer(out);
        try (ClusterClient clusterClient = options.connect(ToolProperties.parse(settings))) {
            String groupId = group == null ? clusterClient.setting(ConsumerConfig.GROUP_ID_CONFIG) : group;
            if (partition != null && groupId != null)
                throw usageError("--partition is for reading without a group");
            List<TopicPartition> partitions = groupId == null ? partitions(clusterClient) : List.of();
            Map<TopicPartition, Long> positions = offset == null ? Map.of()
                    : new LogOffsets(clusterClient).at(offset, partitions);
            Consumer<byte[], byte[]> consumer = clusterClient.consumer(requiredConfig(groupId, partitions),
                    DEFAULTS);
            ConsumeLoop loop = new ConsumeLoop(consumer, printer,
                    new PrintWriter(out, false, StandardCharsets.UTF_8), limits(), SystemClock.INSTANCE);
            run(clusterClient, loop, () -> {
                if (partitions.isEmpty())
                    loop.readInGroup(listener -> subscribe(consumer, listener), groupId != null);
                else
                    loop.readAlone(partitions, positions);
            });
        }
        return 0;
    }

    @FunctionalInterface
    private interface Reading {
        void run() throws CommandException;
    }

    private void run(ClusterClient clusterClient, ConsumeLoop loop, Reading reading)
            throws CommandException {
        try (GracefulShutdown _ = new GracefulShutdown(loop::stop, STOP_TIMEOUT)) {
            reading.run();
        } catch (KafkaException e) {
            throw clusterClient.failure(e);
        } finally {
            err().println("Processed a total of " + loop.printed() + " messages");
        }
    }

    private void checkOptions() {
        if ((topic == null) == (include == null))
            throw usageError("Specify one of --topic NAME and --include REGEX");
        if (!formatter.endsWith(DEFAULT_FORMATTER))
            throw usageError(
                    "--formatter knows only the " + DEFAULT_FORMATTER + "; 'tidemark consume --json' prints "
                            + "JSON, and 'kafka-consumer-groups.sh --describe' the offsets of groups");
        if (partition != null && topic == null)
            throw usageError("--partition needs a --topic");
        if (offset != null && (partition == null || fromBeginning))
            throw usageError("--offset needs a --partition, and excludes --from-beginning");
    }

    private RecordPrinter printer(PrintStream out) throws CommandException {
        Map<String, String> properties = new HashMap<>();
        if (keyDeserializer != null)
            properties.put("key.deserializer", keyDeserializer);
        if (valueDeserializer != null)
            properties.put("value.deserializer", valueDeserializer);
        properties.putAll(ToolProperties.parse(format));
        ConsoleRecordFormat recordFormat = new ConsoleRecordFormat(properties);
        return record -> {
            try {
                out.writeBytes(recordFormat.format(record));
            } catch (SerializationException e) {
                if (!skipOnError)
                    throw e;
                err().println(e.getMessage() + ", and is skipped");
            }
        };
    }

    /** Returns the partitions to read without a group; empty if a group has to find them. */
    private List<TopicPartition> partitions(ClusterClient clusterClient) throws CommandException {
        if (topic == null)
            return List.of();
        try {
            return TopicPartitions.read(clusterClient, topic,
                    partition == null ? List.of() : List.of(partition), AclOperation.READ);
        } catch (CommandException e) {
            if (partition != null)
                throw e;
            err().println(MissingTopic.causing(e).orElseThrow(() -> e).notice("waiting for it"));
            return List.of();
        }
    }

    private Map<String, Object> requiredConfig(@Nullable String groupId, List<TopicPartition> partitions) {
        Map<String, Object> config = new HashMap<>(Map.of(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false));
        if (fromBeginning)
            config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        if (isolation != null)
            config.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, isolation.name().toLowerCase(Locale.ROOT));
        if (groupId != null)
            config.put(ConsumerConfig.GROUP_ID_CONFIG, groupId);
        else if (partitions.isEmpty())
            config.put(ConsumerConfig.GROUP_ID_CONFIG,
                    "console-consumer-" + SystemRandomness.INSTANCE.nextInt(Integer.MAX_VALUE));
        return config;
    }

    private ConsumeLimits limits() {
        return new ConsumeLimits(maxMessages < 0 ? Long.MAX_VALUE : maxMessages,
                timeoutMs < 0 ? ConsumeLimits.FOREVER : Duration.ofMillis(timeoutMs), Map.of());
    }

    private void subscribe(Consumer<byte[], byte[]> consumer, ConsumerRebalanceListener listener) {
        if (include != null)
            consumer.subscribe(include, listener);
        else if (topic != null)
            consumer.subscribe(List.of(topic), listener);
    }
}
