package io.tidemark.cli.produce;

import io.tidemark.cli.Converters;
import io.tidemark.cli.GracefulShutdown;
import io.tidemark.cli.OptionHints;
import io.tidemark.cli.Synonym;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.cluster.ConnectionOptions;
import io.tidemark.cli.cluster.RegistryOption;
import io.tidemark.cli.cluster.TopicSynonym;
import io.tidemark.cli.produce.InputLines.Content;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.ResourceSettings;
import io.tidemark.common.admin.records.KeyPlacement;
import io.tidemark.common.admin.records.KeyPlacement.Compaction;
import io.tidemark.common.admin.records.RecordPart;
import io.tidemark.common.admin.records.TypedHeader;
import io.tidemark.common.admin.registry.PayloadEncoder;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.VersionName;
import io.tidemark.common.admin.schedules.ScheduleTopics;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.system.SystemClock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes lines of files or of stdin to a topic. */
@Command(name = "produce", description = "Writes the lines of files, or of stdin, to a topic, a record each, and says how many were acknowledged "
        + "by all replicas in sync. Stops at the first line that is not written, with exit code 1.", footer = {
            "", "Examples:", "  echo hello | tidemark produce greetings",
            "  tidemark produce orders --key-separator : orders.txt",
            "  echo 'call back' | tidemark produce reminders --delay 10m",
            "  tidemark produce images --key logo --whole-file logo.png"})
public final class ProduceCommand extends ConnectingCommand implements OptionHints {
    /** A batch's codec. */
    public enum Codec {
        NONE, GZIP, SNAPPY, LZ4, ZSTD
    }

    /** The bound on a line in memory; the producer checks the size of records. */
    public static final int MAX_LINE_BYTES = 16 << 20;

    /** The same for a whole file: the default of {@code socket.request.max.bytes}, which no record can exceed. */
    private static final int MAX_FILE_BYTES = 100 << 20;

    @Mixin
    TopicSynonym topicSynonym;

    @Mixin
    ProduceSynonyms synonyms;

    @Mixin
    EncodingOptions encoding;

    @Mixin
    DelayOptions delay;

    @Parameters(index = "0", paramLabel = "TOPIC")
    private String topic;

    @Parameters(index = "1..*", paramLabel = "FILE", description = "What to read instead of stdin, in this order; - is stdin.")
    List<Path> files = List.of();

    @Option(names = "--key", paramLabel = "KEY", description = "The key of all records.")
    private @Nullable String key;

    @Option(names = "--whole-file", description = "Write each file, or all of stdin, as one record, byte for byte.")
    private boolean isWholeFile;

    @Option(names = "--key-separator", paramLabel = "SEP", description = "The separator between the key and the value of a line; \\t is a tab.")
    private @Nullable String keySeparator;

    @Option(names = "--header", paramLabel = "KEY=VALUE", description = "A header of each record, also as 'KEY: VALUE'; may be repeated.")
    void setHeaders(List<String> typed) {
        for (TypedHeader each : typed.stream().map(TypedHeader::parse).toList()) {
            String value = each.value();
            if (value == null)
                throw usageError(
                        "Write --header as KEY=VALUE, not as '" + ConsoleText.sanitize(each.name()) + "'");
            headers.put(each.name(), value);
        }
    }

    private final Map<String, String> headers = new LinkedHashMap<>();

    @Option(names = "--partition", paramLabel = "N", description = "The partition for all records (default: chosen by key).")
    private @Nullable Integer partition;

    @Option(names = "--compression", paramLabel = "CODEC", description = "none, gzip, snappy, lz4 or zstd (default: none).")
    private @Nullable Codec codec;

    @Option(names = "--json", description = "Lines are JSON objects with key, value, headers, partition and timestamp, as 'consume --json' "
            + "prints them.")
    private boolean json;

    @Option(names = "--any-timestamp", description = "Accept timestamps that do not seem to be in milliseconds.")
    private boolean acceptsAnyTimestamp;

    @Option(names = "--search-time", paramLabel = "DURATION", converter = Converters.ToDuration.class, description = "How long to search a compacted topic for the partitions that have the keys (default: 30s); with 0s, the hash of a key decides.")
    private Duration searchTime = Duration.ofSeconds(30);

    @Override
    public Integer call() throws CommandException {
        LineFormat format = encoding.applyTo(format(), options);
        InputLines lines = new InputLines(files, System.in, content(),
                isWholeFile ? MAX_FILE_BYTES : MAX_LINE_BYTES);
        lines.check();
        try (ClusterClient clusterClient = options.connect()) {
            TopicDescription description = clusterClient.topic(topic, AclOperation.WRITE);
            ProduceRun.LineConverter converter = line -> withHeaders(format.record(topic, partition, line));
            if (delay.isGiven())
                return schedule(clusterClient, lines, converter);
            ResourceSettings settings = ResourceSettings.ofTopicIfPermitted(clusterClient, topic);
            return write(clusterClient, description, settings, lines, converter, () -> {});
        }
    }

    private int schedule(ClusterClient clusterClient, InputLines lines, ProduceRun.LineConverter converter)
            throws CommandException {
        requireRightOnTarget(clusterClient);
        TopicDescription schedules = clusterClient.topic(delay.topic(clusterClient), AclOperation.WRITE);
        ResourceSettings settings = ResourceSettings.ofTopicIfPermitted(clusterClient, schedules.name());
        ScheduleTopics.refuseOrdinary(schedules.name(), settings);
        if (settings.values().isEmpty())
            err().println("Warning: you may not describe the configs of " + schedules.name()
                    + "; nothing is delivered unless it has scheduler.enable");
        else if (settings.isTrue("scheduler.pause"))
            err().println("Warning: nothing is delivered while " + schedules.name() + " has scheduler.pause");
        ScheduleEnvelope envelope = delay.envelope(schedules);
        return write(clusterClient, schedules, settings, lines, line -> {
            ProducerRecord<byte[], byte[]> record = converter.record(line);
            return record == null ? null : envelope.wrap(record);
        }, () -> err().println(ConsoleText.sanitize(envelope.howToCancel())));
    }

    /** The leader checks that too, but Kafka's producer would report it as a missing right on the topic of the schedules. */
    private void requireRightOnTarget(ClusterClient clusterClient) throws CommandException {
        Set<AclOperation> rights = clusterClient.await(clusterClient.admin()
                .describeTopics(List.of(topic), new DescribeTopicsOptions().includeAuthorizedOperations(true))
                .allTopicNames())
                .values().iterator().next().authorizedOperations();
        if (rights != null && !rights.contains(AclOperation.WRITE))
            throw new CommandException(
                    "Nothing was scheduled: that needs the right to Write topic " + topic + ", its target");
    }

    /** @param afterWrites called at the end if any record was acknowledged, also after a failure or a signal */
    private int write(ClusterClient clusterClient, TopicDescription to, ResourceSettings settings,
            InputLines lines,
            ProduceRun.LineConverter converter, Runnable afterWrites) throws CommandException {
        TopicLimits limits = TopicLimits.of(to, settings);
        KeyPlacement placement = KeyPlacement.of(clusterClient, to,
                searchTime.isZero() ? Compaction.OFF : Compaction.of(settings), SystemClock.INSTANCE,
                searchTime);
        try (Producer<byte[], byte[]> producer = clusterClient.producer(requiredConfig(),
                limits.producerConfig())) {
            RecordSender sender = new RecordSender(producer, limits.partitions());
            ProduceRun run = new ProduceRun(lines, sender,
                    new PlacingSender(sender, placement, SystemClock.INSTANCE, err()),
                    new TimestampCheck(settings, acceptsAnyTimestamp, SystemClock.INSTANCE), err(),
                    afterWrites);
            try (GracefulShutdown _ = new GracefulShutdown(run::stop, Duration.ZERO);
                    DelayWatch delays = DelayWatch.start(clusterClient, to.name(), sender, err())) {
                return run.run(clusterClient, converter, delays);
            }
        }
    }

    private @Nullable ProducerRecord<byte[], byte[]> withHeaders(
            @Nullable ProducerRecord<byte[], byte[]> record) {
        if (record != null)
            headers.forEach(
                    (name, value) -> record.headers().add(name, value.getBytes(StandardCharsets.UTF_8)));
        return record;
    }

    private Content content() {
        if (isWholeFile)
            return encoding.encodesValues() ? Content.WHOLE_TEXT : Content.WHOLE;
        return json || encoding.encodesValues() ? Content.TEXT_LINES : Content.LINES;
    }

    /** Hints for options of kcat, rpk and Kafka's console producer. */
    @Override
    public Map<String, String> optionHints() {
        String format = "--key, --key-separator, --header and --json say what a line is";
        String client = "put it in a file for --command-config";
        String acks = "records are always written with acks=all";
        return Map.of("--property", format, "--reader-property", format, "-f", format, "--format", format,
                "--producer-property", client, "-X", client, "--acks", acks,
                "--request-required-acks", acks, "--schema-id", "use --schema SUBJECT");
    }

    private LineFormat format() {
        String problem = encoding.problem(json || keySeparator != null || key != null);
        if (problem == null)
            problem = delay.problem();
        if (problem != null)
            throw usageError(problem);
        if (json && keySeparator != null)
            throw usageError("--key-separator cannot be used with --json, where the key is a field");
        if ((key != null || isWholeFile) && (json || keySeparator != null))
            throw usageError(
                    "%s cannot be used with %s, which takes a key and a value from each line".formatted(
                            isWholeFile ? "--whole-file" : "--key", json ? "--json" : "--key-separator"));
        if (partition != null && partition < 0)
            throw usageError("--partition must be at least 0");
        if (keySeparator == null)
            return json ? new LineFormat.Json() : new LineFormat.Value(key);
        if (keySeparator.isEmpty())
            throw usageError("--key-separator must not be empty");
        return new LineFormat.KeyAndValue(keySeparator.replace("\\t", "\t"));
    }

    private Map<String, Object> requiredConfig() {
        Map<String, Object> requiredConfig = new HashMap<>(
                Map.of(ProducerConfig.ACKS_CONFIG, "all", ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true));
        if (codec != null)
            requiredConfig.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, codec.name().toLowerCase(Locale.ROOT));
        return requiredConfig;
    }

    /** Options of kcat, rpk and Kafka's console producer that mean the same as an option of {@link ProduceCommand}. */
    static final class ProduceSynonyms {
        @Option(names = "-k", hidden = true, description = "--key=VALUE", preprocessor = Synonym.class)
        @Nullable
        String key;

        @Option(names = "-K", hidden = true, description = "--key-separator=VALUE", preprocessor = Synonym.class)
        @Nullable
        String keySeparator;

        @Option(names = "-H", hidden = true, description = "--header=VALUE", preprocessor = Synonym.class)
        @Nullable
        String header;

        @Option(names = "-p", hidden = true, description = "--partition=VALUE", preprocessor = Synonym.class)
        @Nullable
        String partition;

        @Option(names = {"-z",
            "--compression-codec"}, hidden = true, description = "--compression=VALUE", preprocessor = Synonym.class)
        @Nullable
        String compression;

        @Option(names = {"-P", "-l"}, hidden = true, description = "", preprocessor = Synonym.class)
        boolean producer;
    }

    /** The options for records with schemas. */
    static final class EncodingOptions {

        @Mixin
        RegistryOption registry;

        @Option(names = "--schema", paramLabel = "SUBJECT", description = "Values are JSON; encode them with this subject's schema, such as orders-value.")
        private @Nullable String subject;

        @Option(names = "--schema-version", paramLabel = "N", converter = Converters.ToSchemaVersion.class, description = "The version of --schema (default: latest).")
        private int version = VersionName.LATEST;

        @Option(names = "--message", paramLabel = "NAME", description = "The Protobuf message of --schema (default: the first).")
        private @Nullable String message;

        @Option(names = "--key-schema", paramLabel = "SUBJECT", description = "As --schema, for keys.")
        private @Nullable String keySubject;

        @Option(names = "--key-schema-version", paramLabel = "N", converter = Converters.ToSchemaVersion.class, description = "The version of --key-schema.")
        private int keyVersion = VersionName.LATEST;

        @Option(names = "--key-message", paramLabel = "NAME", description = "The Protobuf message of --key-schema.")
        private @Nullable String keyMessage;

        /** Returns what is wrong with the options; null if nothing is. */
        @Nullable
        String problem(boolean hasKeys) {
            if (subject == null && (version != VersionName.LATEST || message != null))
                return "--schema-version and --message need --schema";
            if (keySubject == null && (keyVersion != VersionName.LATEST || keyMessage != null))
                return "--key-schema-version and --key-message need --key-schema";
            if (keySubject != null && !hasKeys)
                return "--key-schema needs --key, --key-separator or --json";
            return registry.isGiven() && subject == null && keySubject == null
                    ? "--registry needs --schema or --key-schema" : null;
        }

        boolean encodesValues() {
            return subject != null;
        }

        /** Returns a format that encodes the records of another one; that one itself if no schema is named. */
        LineFormat applyTo(LineFormat format, ConnectionOptions cluster) throws CommandException {
            if (subject == null && keySubject == null)
                return format;
            Map<RecordPart, PayloadEncoder> encoders = new EnumMap<>(RecordPart.class);
            try (RegistryClient client = registry.open(cluster)) {
                if (keySubject != null)
                    encoders.put(RecordPart.KEY,
                            new PayloadEncoder(client, new VersionName(keySubject, keyVersion), keyMessage));
                if (subject != null)
                    encoders.put(RecordPart.VALUE,
                            new PayloadEncoder(client, new VersionName(subject, version), message));
            }
            return new LineFormat.WithSchemas(
                    format instanceof LineFormat.Json ? new LineFormat.Json(encoders.keySet()) : format,
                    encoders);
        }
    }
}
