package io.tidemark.cli.kafka.producer;

import io.tidemark.cli.GracefulShutdown;
import io.tidemark.cli.OptionHints;
import io.tidemark.cli.Terminal;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.kafka.RemovedOptions;
import io.tidemark.cli.kafka.ToolProperties;
import io.tidemark.cli.produce.ProduceCommand;
import io.tidemark.cli.produce.RecordSender;
import io.tidemark.cli.produce.TopicLimits;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.MissingTopic;
import io.tidemark.common.admin.records.MalformedLine;
import io.tidemark.common.text.LineReader;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The tool {@code kafka-console-producer.sh}. */
@Command(name = "kafka-console-producer.sh", description = "Writes the lines of stdin to a topic, with the options of Kafka's tool. Stops at the first line that is not written, with exit code 1.", footer = {
    "", "Examples:", "  kafka-console-producer.sh --bootstrap-server 127.0.0.1:9092 --topic orders",
    "  kafka-console-producer.sh --topic orders --reader-property parse.key=true --reader-property key.separator=:"})
public final class KafkaConsoleProducer extends ConnectingCommand implements OptionHints {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    @Mixin
    private ProducerSettings producerSettings;

    @Option(names = "--topic", paramLabel = "T", required = true, description = "The topic.")
    private String topic;

    @Option(names = "--sync", description = "Wait for each record's acknowledgement before the next one is sent.")
    private boolean isSync;

    @Option(names = {"--reader-property",
        "--property"}, paramLabel = "NAME=VALUE", description = "What a line contains: parse.key, parse.headers and ignore.error (true or false); key.separator, headers.delimiter, headers.separator, headers.key.separator and null.marker. Repeatable.")
    private List<String> format = List.of();

    @Option(names = {"--command-property",
        "--producer-property"}, paramLabel = "NAME=VALUE", description = "A setting of the producer; repeatable.")
    private List<String> settings = List.of();

    @Override
    public Map<String, String> optionHints() {
        String reader = "--reader-property says what a line contains, and 'tidemark produce --json' reads JSON";
        return RemovedOptions.and(Map.of("--line-reader", reader, "--reader-config", reader));
    }

    @Override
    public Integer call() throws CommandException {
        ConsoleLineFormat lineFormat = new ConsoleLineFormat(ToolProperties.parse(format));
        try (ClusterClient clusterClient = options.connect(ToolProperties.parse(settings))) {
            try (Producer<byte[], byte[]> producer = clusterClient.producer(producerSettings.given(),
                    limits(clusterClient).producerConfig())) {
                RecordSender sender = new RecordSender(producer, Integer.MAX_VALUE);
                try (GracefulShutdown _ = new GracefulShutdown(() -> sender.stop(STOP_TIMEOUT),
                        Duration.ZERO)) {
                    String malformed = sendAll(lineFormat, sender);
                    sender.finish();
                    conclude(clusterClient, sender.failure(), malformed);
                }
            }
        }
        return 0;
    }

    /** The limits of the topic; a cluster may create one that does not exist when the producer asks for it. */
    private TopicLimits limits(ClusterClient clusterClient) throws CommandException {
        try {
            return TopicLimits.read(clusterClient, topic);
        } catch (CommandException e) {
            err().println(
                    MissingTopic.causing(e).orElseThrow(() -> e).notice("the first record may create it"));
            return TopicLimits.UNKNOWN;
        }
    }

    /** Sends records until the input ends or a record fails; returns the problem if a line is malformed, else null. */
    private @Nullable String sendAll(ConsoleLineFormat lineFormat, RecordSender sender)
            throws CommandException {
        long number = 1;
        try {
            prompt();
            LineReader lines = new LineReader(System.in, ProduceCommand.MAX_LINE_BYTES);
            for (byte[] line = lines.next(); line != null; line = sender.isAccepting() ? lines.next()
                    : null) {
                number = lines.lineNumber();
                sender.send(number, lineFormat.record(topic, line));
                if (isSync)
                    sender.finish();
                prompt();
            }
            return null;
        } catch (MalformedLine e) {
            return "Line " + number + " " + e.getMessage();
        } catch (IOException e) {
            throw new CommandException("Failed to read stdin: " + e.getMessage(), e);
        }
    }

    private void prompt() {
        if (!Terminal.isIn() || !Terminal.isOut())
            return;
        out().print('>');
        out().flush();
    }

    private static void conclude(ClusterClient clusterClient, RecordSender.@Nullable Failure failure,
            @Nullable String malformed) throws CommandException {
        if (failure != null)
            throw new CommandException("Line " + failure.line() + " " + failure.outcome() + ": "
                    + clusterClient.failure(failure.cause()).getMessage(), failure.cause());
        if (malformed != null)
            throw new CommandException(malformed);
    }

    /** The options that stand for a setting of Kafka's producer each; without them the producer's defaults hold. */
    static final class ProducerSettings {
        private final Map<String, Object> given = new HashMap<>();

        /** The settings that were given. */
        Map<String, Object> given() {
            return given;
        }

        @Option(names = "--compression-codec", arity = "0..1", fallbackValue = "gzip", paramLabel = "CODEC", description = "none, gzip, snappy, lz4 or zstd (default: none; without a value: gzip).")
        void setCompression(String codec) {
            given.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, codec);
        }

        @Option(names = "--request-required-acks", paramLabel = "ACKS", description = "Which replicas acknowledge a record: all or -1, 1 for the leader, 0 for none.")
        void setAcks(String acks) {
            given.put(ProducerConfig.ACKS_CONFIG, acks);
        }

        @Option(names = {"--batch-size",
            "--max-partition-memory-bytes"}, paramLabel = "BYTES", description = "The size of a batch.")
        void setBatchSize(int bytes) {
            given.put(ProducerConfig.BATCH_SIZE_CONFIG, bytes);
        }

        @Option(names = "--timeout", paramLabel = "MS", description = "How long a batch waits for more records.")
        void setLinger(long ms) {
            given.put(ProducerConfig.LINGER_MS_CONFIG, ms);
        }

        @Option(names = "--request-timeout-ms", paramLabel = "MS", description = "How long a request waits for its response.")
        void setRequestTimeout(int ms) {
            given.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, ms);
        }

        @Option(names = "--max-block-ms", paramLabel = "MS", description = "How long a record waits for the topic, and for space in the buffer.")
        void setMaxBlock(long ms) {
            given.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, ms);
        }

        @Option(names = "--max-memory-bytes", paramLabel = "BYTES", description = "The size of the buffer.")
        void setBufferMemory(long bytes) {
            given.put(ProducerConfig.BUFFER_MEMORY_CONFIG, bytes);
        }

        @Option(names = "--message-send-max-retries", paramLabel = "N", description = "The number of retries of a request.")
        void setRetries(int retries) {
            given.put(ProducerConfig.RETRIES_CONFIG, retries);
        }

        @Option(names = "--retry-backoff-ms", paramLabel = "MS", description = "The backoff before a retry.")
        void setRetryBackoff(long ms) {
            given.put(ProducerConfig.RETRY_BACKOFF_MS_CONFIG, ms);
        }

        @Option(names = "--metadata-expiry-ms", paramLabel = "MS", description = "How long the topic's metadata is used.")
        void setMetadataMaxAge(long ms) {
            given.put(ProducerConfig.METADATA_MAX_AGE_CONFIG, ms);
        }

        @Option(names = "--socket-buffer-size", paramLabel = "BYTES", description = "The size of the connection's send buffer.")
        void setSendBuffer(int bytes) {
            given.put(ProducerConfig.SEND_BUFFER_CONFIG, bytes);
        }
    }
}
