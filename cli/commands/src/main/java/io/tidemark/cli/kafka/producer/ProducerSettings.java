package io.tidemark.cli.kafka.producer;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerConfig;
import picocli.CommandLine.Option;

/** The options that stand for a setting of Kafka's producer each; without them the producer's defaults hold. */
final class ProducerSettings {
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
