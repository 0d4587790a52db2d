package io.tidemark.cli.verify.workload;

import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.common.admin.CommandException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.TopicPartition;

/**
 * Sends single records, with or without idempotence. Several are on their way at a time. An idempotent producer ends
 * with its first record that was not confirmed: Kafka's client guarantees nothing for those that follow it.
 */
final class SendSession implements ClientSession {
    private static final int MAX_IN_FLIGHT = 500;

    /** How records are sent. */
    enum Mode {
        PLAIN, IDEMPOTENT,
        /** With idempotence, to compacted topics. */
        COMPACTED
    }

    private final SessionContext context;
    private final boolean isIdempotent;
    private final boolean isCompacted;
    private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
    private volatile boolean isBroken;

    SendSession(SessionContext context, Mode mode) {
        this.context = context;
        isIdempotent = mode != Mode.PLAIN;
        isCompacted = mode == Mode.COMPACTED;
    }

    @Override
    public void run() throws CommandException {
        int acks = isIdempotent ? -1 : context.plan().acks();
        ClientHistory history = context.history(isIdempotent, acks, false, "");
        Producer<byte[], byte[]> producer = context.producer(Map.of( //
                ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, isIdempotent,
                ProducerConfig.ACKS_CONFIG, String.valueOf(acks)));
        try {
            sendAll(producer, history);
        } finally {
            producer.close(isBroken ? Duration.ZERO : SessionContext.CLOSE_TIMEOUT);
        }
    }

    private void sendAll(Producer<byte[], byte[]> producer, ClientHistory history) {
        List<TopicPartition> partitions = partitions(producer, context.plan().topics());
        if (isCompacted)
            history.event(OperationKind.USE_KEYS,
                    context.plan().topics().stream().map(each -> new OperationStep.Topic(each, 0)).toList());
        RecordNumbers numbers = new RecordNumbers(context.number());
        Pacing pacing = context.pacing();
        while (!context.isOver() && !isBroken) {
            context.pause(pacing, 1);
            if (!hasRoom())
                continue;
            TopicPartition to = context.oneOf(partitions);
            long number = numbers.next();
            new RecordSend(history,
                    new OperationStep.Sent(to.topic(), to.partition(), number, OperationStep.UNKNOWN_OFFSET),
                    this::ended)
                    .run(producer, context.plan().shape());
        }
    }

    /** Returns the partitions of some topics. */
    static List<TopicPartition> partitions(Producer<byte[], byte[]> producer, List<String> topics) {
        List<TopicPartition> partitions = new ArrayList<>();
        for (String topic : topics)
            producer.partitionsFor(topic)
                    .forEach(each -> partitions.add(new TopicPartition(topic, each.partition())));
        return partitions;
    }

    private boolean hasRoom() {
        try {
            return inFlight.tryAcquire(SessionContext.MAX_BLOCK.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void ended(boolean isConfirmed) {
        inFlight.release();
        if (isIdempotent && !isConfirmed)
            isBroken = true;
    }
}
