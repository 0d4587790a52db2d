package io.tidemark.testing.faults.combined;

import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.cli.verify.workload.RecordShape;
import io.tidemark.testing.faults.machine.ClusterEndpoint;
import io.tidemark.testing.faults.machine.ClusterUser;
import io.tidemark.testing.faults.machine.FaultWorkload;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Keeps sending records that the cluster must refuse, whatever a node has just been through. One that is stored without
 * an acknowledgement is found by the checker, since no history has it.
 */
final class ForbiddenWriter implements AutoCloseable {
    private static final int PAUSE_MS = 250;
    private static final int TIMEOUT_MS = 5_000;

    /** What is sent by whom, and the error that it deserves. */
    record Attempt(String text, ClusterUser user, String topic, RecordShape shape,
            Class<? extends KafkaException> refusal) {}

    private final Attempt attempt;
    private final Producer<byte[], byte[]> producer;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong refused = new AtomicLong();
    private final AtomicLong accepted = new AtomicLong();
    private int sent;

    ForbiddenWriter(ClusterEndpoint cluster, Attempt attempt) {
        this.attempt = attempt;
        Map<String, Object> settings = cluster.clientSettings(attempt.user());
        settings.putAll(
                Map.of(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false, ProducerConfig.ACKS_CONFIG, "1",
                        ProducerConfig.MAX_BLOCK_MS_CONFIG, TIMEOUT_MS,
                        ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MS));
        producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        var _ = timer.scheduleWithFixedDelay(this::send, 0, PAUSE_MS, TimeUnit.MILLISECONDS);
    }

    private void send() {
        sent++;
        OperationStep.Sent record = new OperationStep.Sent(attempt.topic(), sent % FaultWorkload.PARTITIONS,
                sent,
                OperationStep.UNKNOWN_OFFSET);
        var _ = producer.send(attempt.shape().toRecord(record), (_, failure) -> {
            if (failure == null)
                accepted.incrementAndGet();
            else if (attempt.refusal().isInstance(failure))
                refused.incrementAndGet();
        });
    }

    /** Returns a sentence if a record was accepted, or none was refused for the right reason. */
    Optional<String> finding() {
        if (accepted.get() > 0)
            return Optional.of(accepted + " writes " + attempt.text() + " were accepted");
        return refused.get() > 0 ? Optional.empty()
                : Optional.of("no write " + attempt.text() + " got " + attempt.refusal().getSimpleName());
    }

    String totals() {
        return String.format(Locale.ROOT, "%,d %s", refused.get(), attempt.text());
    }

    @Override
    public void close() {
        timer.close();
        producer.close(Duration.ZERO);
    }
}
