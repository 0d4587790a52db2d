package io.tidemark.cli.produce;

import io.tidemark.cli.GracefulShutdown;
import io.tidemark.cli.OptionHints;
import io.tidemark.cli.Progress;
import io.tidemark.cli.Synonym;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.cluster.TopicSynonym;
import io.tidemark.cli.produce.RecordSender.Failure;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.records.MalformedLine;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.SystemClock;
import io.tidemark.common.text.LineTooLong;
import io.tidemark.common.text.TextEncoding;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes lines of files or of stdin to a topic. */
@Command(name = "produce", description = "Writes the lines of files, or of stdin, to a topic, a record each, and says how many were acknowledged "
        + "by all replicas in sync. Stops at the first line that is not written, with exit code 1.", footer = {
            "", "Examples:", "  echo hello | tidemark produce greetings",
            "  tidemark produce orders --key-separator : orders.txt"})
public final class ProduceCommand extends ConnectingCommand implements OptionHints {
    /** A batch's codec. */
    public enum Codec {
        NONE, GZIP, SNAPPY, LZ4, ZSTD
    }

    /** The bound on a line in memory; the producer checks the size of records. */
    public static final int MAX_LINE_BYTES = 16 << 20;

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    @Mixin
    TopicSynonym topicSynonym;

    @Mixin
    ProduceSynonyms synonyms;

    @Mixin
    EncodingOptions encoding;

    @Parameters(index = "0", paramLabel = "TOPIC")
    private String topic;

    @Parameters(index = "1..*", paramLabel = "FILE", description = "What to read instead of stdin, in this order; - is stdin.")
    List<Path> files = List.of();

    @Option(names = "--key-separator", paramLabel = "SEP", description = "The separator between the key and the value of a line; \\t is a tab.")
    private @Nullable String keySeparator;

    @Option(names = "--header", paramLabel = "KEY=VALUE", description = "A header of each record; may be repeated.")
    private Map<String, String> headers = Map.of();

    @Option(names = "--partition", paramLabel = "N", description = "The partition for all records (default: chosen by key).")
    private @Nullable Integer partition;

    @Option(names = "--compression", paramLabel = "CODEC", description = "none, gzip, snappy, lz4 or zstd (default: none).")
    private @Nullable Codec codec;

    @Option(names = "--json", description = "Lines are JSON objects with key, value, headers, partition and timestamp, as 'consume --json' "
            + "prints them.")
    private boolean json;

    private boolean hasWarnedOfEncoding;

    @Override
    public Integer call() throws CommandException {
        LineFormat format = encoding.applyTo(format(), options);
        InputLines lines = new InputLines(files, System.in, MAX_LINE_BYTES);
        lines.check();
        try (ClusterClient clusterClient = options.connect()) {
            TopicLimits limits = TopicLimits.read(clusterClient, topic);
            try (Producer<byte[], byte[]> producer = clusterClient.producer(requiredConfig(),
                    limits.producerConfig())) {
                RecordSender sender = new RecordSender(producer, limits.partitions());
                try (GracefulShutdown _ = new GracefulShutdown(() -> stop(sender), Duration.ZERO);
                        DelayWatch _ = DelayWatch.start(clusterClient, topic, sender, err())) {
                    String malformed = sendAll(lines, format, sender);
                    sender.finish();
                    return sender.isStopped() ? 1 : conclude(clusterClient, lines, sender, malformed);
                }
            }
        }
    }

    /** Hints for options of kcat, rpk and Kafka's console producer. */
    @Override
    public Map<String, String> optionHints() {
        String format = "--key-separator, --header and --json say what a line is";
        String client = "put it in a file for --command-config";
        String acks = "records are always written with acks=all";
        return Map.of("--property", format, "--reader-property", format, "-f", format, "--format", format,
                "-k", format, "--producer-property", client, "-X", client, "--acks", acks,
                "--request-required-acks", acks, "--schema-id", "use --schema SUBJECT");
    }

    private LineFormat format() {
        String problem = encoding.problem(json || keySeparator != null);
        if (problem != null)
            throw usageError(problem);
        if (json && keySeparator != null)
            throw usageError("--key-separator cannot be used with --json, where the key is a field");
        if (partition != null && partition < 0)
            throw usageError("--partition must be at least 0");
        if (keySeparator == null)
            return json ? new LineFormat.Json() : new LineFormat.Value();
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

    /** Sends records until the input ends or a record fails; returns the problem if a line is malformed, else null. */
    private @Nullable String sendAll(InputLines lines, LineFormat format, RecordSender sender)
            throws CommandException {
        try (lines;
                ReadingProgress progress = new ReadingProgress(lines, sender,
                        new Progress(err(), SystemClock.INSTANCE), SystemClock.INSTANCE)) {
            for (byte[] text = lines.next(); text != null && sender.isAccepting(); text = lines.next()) {
                ProducerRecord<byte[], byte[]> record = format.record(topic, partition, text);
                warnUnlessUtf8(lines, text);
                progress.onLine();
                if (record == null)
                    continue;
                headers.forEach((name, value) -> record.headers().add(name,
                        value.getBytes(StandardCharsets.UTF_8)));
                sender.send(lines.lineNumber(), record);
            }
            return null;
        } catch (MalformedLine e) {
            return lines.describe(lines.lineNumber()) + " " + e.getMessage();
        } catch (LineTooLong e) {
            return lines.describe(lines.lineNumber()) + " has more than " + MAX_LINE_BYTES + " bytes";
        } catch (IOException e) {
            throw new CommandException(lines.current() + " cannot be read: " + e.getMessage() + "; "
                    + acknowledged(sender), e);
        }
    }

    /**
     * Warns once about a line that is not UTF-8. It is written unchanged, but most consumers will decode it as UTF-8.
     */
    private void warnUnlessUtf8(InputLines lines, byte[] text) {
        if (hasWarnedOfEncoding || TextEncoding.isUtf8(text))
            return;
        hasWarnedOfEncoding = true;
        err().println(
                lines.describe(lines.lineNumber()) + " is not in UTF-8 and is written byte for byte; "
                        + "'iconv -f WINDOWS-1252 -t UTF-8' changes a text of Windows");
    }

    private int conclude(ClusterClient clusterClient, InputLines lines, RecordSender sender,
            @Nullable String malformed)
            throws CommandException {
        Failure failure = sender.failure();
        String acknowledged = acknowledged(sender);
        if (failure != null)
            throw new CommandException(lines.describe(failure.line()) + " was not written: "
                    + reason(clusterClient, failure.cause()) + "; " + acknowledged, failure.cause());
        if (malformed != null)
            throw new CommandException(malformed + "; " + acknowledged);
        err().println(acknowledged);
        return 0;
    }

    private static String reason(ClusterClient clusterClient, Exception cause) {
        return cause instanceof RecordTooLargeException
                ? "it is larger than the topic's max.message.bytes"
                : String.valueOf(clusterClient.failure(cause).getMessage());
    }

    private void stop(RecordSender sender) {
        sender.stop(STOP_TIMEOUT);
        err().println(acknowledged(sender));
    }

    private static String acknowledged(RecordSender sender) {
        return ConsoleText.count(sender.acknowledged(), "record") + " acknowledged";
    }

    /**
     * Shows how much of the files was read and how many records were acknowledged, if that takes more than a moment. Shows
     * nothing for stdin, whose size is unknown. Owned by the thread that reads.
     */
    private static final class ReadingProgress implements AutoCloseable {
        private static final Duration MOMENT = Duration.ofSeconds(1);

        /** Lines between two looks at the clock. */
        private static final int STEP = 1_000;

        private final InputLines lines;
        private final RecordSender sender;
        private final Progress progress;
        private final Clock clock;
        private final long totalBytes;
        private final long startNanos;

        ReadingProgress(InputLines lines, RecordSender sender, Progress progress, Clock clock)
                throws IOException {
            this.lines = lines;
            this.sender = sender;
            this.progress = progress;
            this.clock = clock;
            this.totalBytes = lines.totalBytes();
            this.startNanos = clock.monotonicNanos();
        }

        /** Called after each line. */
        void onLine() {
            if (totalBytes == 0 || lines.lineNumber() % STEP != 0
                    || clock.monotonicNanos() - startNanos < MOMENT.toNanos())
                return;
            progress.update("%d %% read (%s), %s acknowledged".formatted(lines.bytesRead() * 100 / totalBytes,
                    lines.current(), ConsoleText.count(sender.acknowledged(), "record")));
        }

        @Override
        public void close() {
            progress.close();
        }
    }

    /** Options of kcat, rpk and Kafka's console producer that mean the same as an option of {@link ProduceCommand}. */
    static final class ProduceSynonyms {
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
}
