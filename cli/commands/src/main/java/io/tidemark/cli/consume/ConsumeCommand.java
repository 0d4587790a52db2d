package io.tidemark.cli.consume;

import io.tidemark.cli.Converters;
import io.tidemark.cli.GracefulShutdown;
import io.tidemark.cli.OptionHints;
import io.tidemark.cli.StandardOutput;
import io.tidemark.cli.Synonym;
import io.tidemark.cli.Terminal;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.cluster.TopicSynonym;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.cluster.Position.End;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.records.RecordPart;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.TaggedPayload;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.system.SystemClock;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.network.Selectable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints a topic's records. */
@Command(name = "consume", description = "Prints the records of a topic, one value per line, and waits for more until Ctrl-C. "
        + "With --group it resumes at the committed offsets, and commits what it has printed.", footer = {
            "", "Examples:", "  tidemark consume orders --until-end",
            "  tidemark consume orders --group billing --json"})
public final class ConsumeCommand extends ConnectingCommand implements OptionHints {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    /**
     * Keeps fetch responses small enough for the heap that the launcher sets for commands. The kernel sizes the
     * socket's buffer, since a response would pass through Kafka's 64 KiB in many round trips.
     */
    private static final Map<String, Object> DEFAULTS = Map.of(ConsumerConfig.FETCH_MAX_BYTES_CONFIG,
            16 << 20, ConsumerConfig.RECEIVE_BUFFER_CONFIG, Selectable.USE_DEFAULT_BUFFER_SIZE);

    @Mixin
    TopicSynonym topicSynonym;

    @Mixin
    ConsumeSynonyms synonyms;

    @Mixin
    DecodingOptions decoding;

    @Parameters(paramLabel = "TOPIC")
    private String topic;

    @Option(names = "--group", paramLabel = "G", description = "Read as a member of this group.")
    private @Nullable String group;

    @Option(names = "--from", paramLabel = "POSITION", defaultValue = "earliest", converter = Converters.ToPosition.class, description = "Where to begin: "
            + Position.FORMS
            + " (default: earliest). With --group only earliest or latest, and only where the group has no offset.")
    private Position from;

    @Option(names = "--last", paramLabel = "N", description = "Begin with the last N records: of all partitions together, the newest "
            + "by their timestamps. What compaction or an aborted transaction removed is not counted.")
    private @Nullable Integer last;

    @Option(names = "--partition", paramLabel = "N", description = "Read only this partition.")
    private @Nullable Integer partition;

    @Option(names = "--max", paramLabel = "N", description = "Stop after N records.")
    private long max = Long.MAX_VALUE;

    @Option(names = "--until-end", description = "Stop at the end offsets that the partitions had at the start.")
    private boolean untilEnd;

    @Option(names = "--until", paramLabel = "POSITION", converter = Converters.ToPosition.class, description = "Stop before this position, at the latest as --until-end does.")
    private @Nullable Position until;

    @Option(names = "--timeout", paramLabel = "TIME", converter = Converters.ToDuration.class, description = "Stop when no record has arrived for this long, such as 30s.")
    private Duration timeout = ConsumeLimits.FOREVER;

    @Option(names = "--keys", description = "Print the key and a tab before each value.")
    private boolean keys;

    @Option(names = "--headers", description = "Begin each line with the headers, as NAME=VALUE with commas between, and a tab.")
    private boolean headers;

    @Option(names = "--json", description = "One JSON object per line: partition, offset, timestamp, key, value, headers.")
    private boolean json;

    @Option(names = "--isolation", paramLabel = "LEVEL", defaultValue = "READ_COMMITTED", description = "read_uncommitted includes the "
            + "records of open and aborted transactions (default: read_committed).")
    private IsolationLevel isolation;

    @Override
    public Integer call() throws CommandException {
        checkOptions();
        from.requireNotAfter(until);
        try (ClusterClient clusterClient = options.connect();
                RegistryClient registry = decoding.open(options)) {
            List<TopicPartition> partitions = TopicPartitions.read(clusterClient, topic,
                    partition == null ? List.of() : List.of(partition), AclOperation.READ);
            TopicDeletion deletion = new TopicDeletion(clusterClient,
                    clusterClient.topic(topic, AclOperation.READ));
            LogOffsets offsets = new LogOffsets(clusterClient, isolation);
            boolean hasEnd = untilEnd || until != null;
            if (hasEnd && !spec.commandLine().getParseResult().hasMatchedOption("--isolation"))
                noteOpenTransactions(clusterClient, offsets, partitions);
            Map<TopicPartition, Long> ends = hasEnd || last != null
                    ? offsets.at(until == null ? End.LATEST : until, partitions) : Map.of();
            ConsumeLimits limits = new ConsumeLimits(max, timeout, hasEnd ? ends : Map.of());
            Consumer<byte[], byte[]> consumer = clusterClient.consumer(requiredConfig(), DEFAULTS);
            ConsumeLoop loop = new ConsumeLoop(consumer, printer(registry), out(), limits, deletion::check,
                    SystemClock.INSTANCE);
            try {
                Map<TopicPartition, Long> positions = group != null ? Map.of()
                        : positions(offsets, partitions, ends, consumer);
                try (GracefulShutdown _ = new GracefulShutdown(loop::stop, STOP_TIMEOUT)) {
                    if (group == null)
                        loop.readAlone(positions.keySet(), positions);
                    else
                        loop.readInGroup(listener -> consumer.subscribe(List.of(topic), listener), true);
                }
            } catch (KafkaException e) {
                if (!deletion.check())
                    throw clusterClient.failure(e);
            }
            deletion.requireNone();
        }
        return 0;
    }

    /** Output that ends at an open transaction would otherwise pass for the whole topic. */
    private void noteOpenTransactions(ClusterClient clusterClient, LogOffsets committed,
            List<TopicPartition> partitions) throws CommandException {
        // In this order, a record that arrives in between cannot be taken for an open transaction.
        Map<TopicPartition, Long> highWatermarks = new LogOffsets(clusterClient).latest(partitions);
        long held = committed.latest(partitions).entrySet().stream()
                .filter(each -> each.getValue() < highWatermarks.getOrDefault(each.getKey(), 0L)).count();
        if (held > 0)
            err().println(
                    "An open transaction hides the last records of " + ConsoleText.count(held, "partition")
                            + "; --isolation read_uncommitted shows them");
    }

    private RecordPrinter printer(@Nullable RegistryClient registry) {
        if (registry != null) {
            DecodingPrinters printers = decoding.printers(registry, topic, err());
            return json ? printers.json(out()) : printers.text(out(), keys, headers);
        }
        RecordPrinter plain = json ? RecordPrinter.json(out())
                : out() instanceof StandardOutput stdout
                        ? RecordPrinter.utf8(stdout::printUtf8, keys, headers)
                        : RecordPrinter.text(out(), keys, headers);
        return Terminal.isOut() ? new DecodingHint(plain, err()) : plain;
    }

    /** Hints for options of kcat, rpk and Kafka's console consumer. */
    @Override
    public Map<String, String> optionHints() {
        String format = "use --keys or --json, and jq for other formats";
        String client = "put it in a file for --command-config";
        Map<String, String> hints = new HashMap<>(Map.of("-f", format, "--format", format, "--formatter",
                format, "--property", format,
                "--formatter-property", format, "-K", "--keys prints the key and a tab before the value",
                "--consumer-property", client, "-X", client, "-G", "use --group", "--include",
                "one topic at a time"));
        hints.putAll(Map.of("-r", "use --registry", "-s", "use --decode", "--use-schema-registry",
                "use --decode"));
        return hints;
    }

    private void checkOptions() {
        if (group != null && partition != null)
            throw usageError("--partition cannot be used with --group, which assigns the partitions");
        if (group != null && !(from instanceof End))
            throw usageError(
                    "With --group, --from must be earliest or latest; use 'tidemark groups reset' to "
                            + "change a group's offsets");
        if (json && headers)
            throw usageError("--headers cannot be used with --json, which includes the headers");
        if (json && keys)
            throw usageError("--keys cannot be used with --json, which includes the keys");
        if (last != null && (group != null || spec.commandLine().getParseResult().hasMatchedOption("--from")))
            throw usageError("--last cannot be used with --from or --group");
        if (last != null && last < 1)
            throw usageError("--last must be at least 1");
        if (max < 1)
            throw usageError("--max must be at least 1");
    }

    private Map<TopicPartition, Long> positions(LogOffsets offsets, List<TopicPartition> partitions,
            Map<TopicPartition, Long> ends, Consumer<byte[], byte[]> consumer) throws CommandException {
        return last == null ? offsets.at(from, partitions)
                : new LastRecords(consumer, SystemClock.INSTANCE, last)
                        .offsets(offsets.earliest(partitions), ends);
    }

    private Map<String, Object> requiredConfig() {
        Map<String, Object> requiredConfig = new HashMap<>(
                Map.of(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false,
                        ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false,
                        ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, from == End.LATEST ? "latest" : "earliest",
                        ConsumerConfig.ISOLATION_LEVEL_CONFIG, isolation.name().toLowerCase(Locale.ROOT)));
        if (group != null)
            requiredConfig.put(ConsumerConfig.GROUP_ID_CONFIG, group);
        return requiredConfig;
    }

    /** Suggests {@code --decode} before the first value that seems to have a schema. */
    private static final class DecodingHint implements RecordPrinter {

        private final RecordPrinter printer;
        private final PrintWriter err;
        private boolean isShown;

        DecodingHint(RecordPrinter printer, PrintWriter err) {
            this.printer = printer;
            this.err = err;
        }

        @Override
        public void print(ConsumerRecord<byte[], byte[]> record) throws CommandException {
            if (!isShown && TaggedPayload.of(record, RecordPart.VALUE).isPresent()) {
                isShown = true;
                err.println("These values seem to have a schema; --decode prints them as JSON");
            }
            printer.print(record);
        }
    }

    /** Options of kcat, rpk and Kafka's console consumer that mean the same as an option of {@link ConsumeCommand}. */
    static final class ConsumeSynonyms {
        @Option(names = {"-o",
            "--offset"}, hidden = true, description = "--from=VALUE", preprocessor = Synonym.class)
        @Nullable
        String from;

        @Option(names = "--from-beginning", hidden = true, description = "--from=earliest", preprocessor = Synonym.class)
        boolean fromBeginning;

        @Option(names = {"-n", "-c", "--num",
            "--max-messages"}, hidden = true, description = "--max=VALUE", preprocessor = Synonym.class)
        @Nullable
        String max;

        @Option(names = {"-e",
            "--exit"}, hidden = true, description = "--until-end", preprocessor = Synonym.class)
        boolean untilEnd;

        @Option(names = "--timeout-ms", hidden = true, description = "--timeout=VALUEms", preprocessor = Synonym.class)
        @Nullable
        String timeoutMs;

        @Option(names = {"-p",
            "--partitions"}, hidden = true, description = "--partition=VALUE", preprocessor = Synonym.class)
        @Nullable
        String partition;

        @Option(names = "-g", hidden = true, description = "--group=VALUE", preprocessor = Synonym.class)
        @Nullable
        String group;

        @Option(names = "-J", hidden = true, description = "--json", preprocessor = Synonym.class)
        boolean json;

        @Option(names = "--isolation-level", hidden = true, description = "--isolation=VALUE", preprocessor = Synonym.class)
        @Nullable
        String isolation;

        @Option(names = "--read-committed", hidden = true, description = "--isolation=read_committed", preprocessor = Synonym.class)
        boolean readCommitted;

        @Option(names = "-C", hidden = true, description = "", preprocessor = Synonym.class)
        boolean consumer;
    }
}
