package io.tidemark.cli.verify.workload;

import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep.Sent;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * The operation that sends one record. It ends on the producer's thread, or on the caller's if the client refuses it.
 */
final class RecordSend implements Callback {
    private final Sent sent;
    private final ClientHistory.OpenOperation operation;
    private final Consumer<Boolean> whenEnded;
    private final Thread caller = Thread.currentThread();

    /** @param whenEnded called once, with whether the record is confirmed */
    RecordSend(ClientHistory history, Sent sent, Consumer<Boolean> whenEnded) {
        this.sent = sent;
        this.whenEnded = whenEnded;
        operation = history.begin(OperationKind.SEND, "", List.of(sent));
    }

    void run(Producer<byte[], byte[]> producer, RecordShape shape) {
        try {
            var _ = producer.send(shape.toRecord(sent), this);
        } catch (KafkaException | IllegalStateException e) {
            end(ClientFailures.ofSend(e, true), e, sent);
        }
    }

    /** Called by the producer, on its own thread or within {@code send}. */
    @Override
    public void onCompletion(@Nullable RecordMetadata metadata, @Nullable Exception failure) {
        if (failure != null)
            end(ClientFailures.ofSend(failure, Thread.currentThread().equals(caller)), failure, sent);
        else
            end(OperationResult.OK, null, placed(sent, metadata));
    }

    /** Returns the record with the offset that the broker has given to it, if it said so. */
    static Sent placed(Sent sent, @Nullable RecordMetadata metadata) {
        return metadata == null || !metadata.hasOffset() ? sent
                : new Sent(sent.topic(), sent.partition(), sent.value(), metadata.offset());
    }

    private void end(OperationResult result, @Nullable Exception failure, Sent step) {
        boolean isFirst = operation.end(result, failure == null ? "" : ClientFailures.text(failure),
                List.of(step));
        if (isFirst)
            whenEnded.accept(result == OperationResult.OK);
    }
}
