package io.tidemark.deploy.quickstart;

import io.tidemark.cli.users.ClientConfig;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.port.Clock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Writes records with Kafka's producer at a steady rate, like an application that is unaware of broker failures: it
 * sends each record once, and leaves retries to the client.
 */
final class PacedWriter implements AutoCloseable {
    static final String COMPRESSION = "zstd";
    static final int RECORDS_PER_S = 2_500;
    /** The header that contains a record's number. */
    static final String NUMBER_HEADER = "number";

    private static final Duration ACKNOWLEDGED_WITHIN = Duration.ofSeconds(35);
    private static final int DELIVERY_TIMEOUT_MS = 30_000;
    private static final int REQUEST_TIMEOUT_MS = 10_000;
    private static final long NANOS_PER_RECORD = TimeUnit.SECONDS.toNanos(1) / RECORDS_PER_S;

    private final KafkaProducer<String, String> producer;
    private final Acknowledgements acknowledgements;
    private final TimeLimit timeLimit;
    private final long startNanos;
    private int sent;

    /**
     * Connects to the cluster.
     *
     * @param clientConfig where the cluster is, and how to log in
     * @param acknowledgements the callback for all records
     */
    PacedWriter(ClientConfig clientConfig, Acknowledgements acknowledgements, Clock clock,
            TimeLimit timeLimit) {
        this.producer = new KafkaProducer<>(clientConfig.and(Map.of(
                ProducerConfig.ACKS_CONFIG, "all",
                ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true,
                ProducerConfig.COMPRESSION_TYPE_CONFIG, COMPRESSION,
                // Shorter than the client's defaults, so that a failing quickstart ends soon.
                ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, DELIVERY_TIMEOUT_MS,
                ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_TIMEOUT_MS,
                ProducerConfig.MAX_BLOCK_MS_CONFIG, DELIVERY_TIMEOUT_MS)),
                new StringSerializer(), new StringSerializer());
        this.acknowledgements = acknowledgements;
        this.timeLimit = timeLimit;
        this.startNanos = clock.monotonicNanos();
    }

    /** Sends records, each at its time. */
    void send(List<SampleRecord> records) throws CommandException, InterruptedException {
        for (SampleRecord record : records) {
            timeLimit.until(startNanos + sent * NANOS_PER_RECORD);
            send(record);
            sent++;
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback handles the result.
    private void send(SampleRecord record) throws CommandException {
        byte[] number = ByteBuffer.allocate(Integer.BYTES).putInt(record.number()).array();
        try {
            producer.send(new ProducerRecord<>(Topic.NAME, null, record.key(), record.value(),
                    List.of(new RecordHeader(NUMBER_HEADER, number))), acknowledgements);
        } catch (KafkaException e) {
            throw new CommandException("The producer no longer accepts records: " + e.getMessage());
        }
    }

    /** Waits until all records that were sent are acknowledged. */
    void awaitAcknowledged() throws CommandException, InterruptedException {
        producer.flush();
        boolean isAnswered = acknowledgements.awaitAll(timeLimit.within(ACKNOWLEDGED_WITHIN));
        int missing = sent - acknowledgements.acknowledged();
        @Nullable
        Exception refusal = acknowledgements.firstRefusal();
        if (refusal != null)
            throw new CommandException("%s not acknowledged; the first because of this: %s"
                    .formatted(ConsoleText.count(missing, "record"), refusal.getMessage()));
        if (!isAnswered)
            throw new CommandException("Timed out waiting for the acknowledgement of "
                    + ConsoleText.count(missing, "record"));
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
