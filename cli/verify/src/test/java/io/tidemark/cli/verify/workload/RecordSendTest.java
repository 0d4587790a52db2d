package io.tidemark.cli.verify.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.verify.history.Operation;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.cli.verify.history.OperationStep.Sent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordSendTest {
    @TempDir
    private Path directory;

    private final MockProducer<byte[], byte[]> producer = new MockProducer<>(false, null,
            new ByteArraySerializer(), new ByteArraySerializer());
    private final List<Boolean> ended = new ArrayList<>();
    private WrittenHistory history;

    @BeforeEach
    void open() throws IOException {
        history = new WrittenHistory(directory);
    }

    @AfterEach
    void close() throws IOException {
        history.close();
    }

    private void send(long value) {
        new RecordSend(history.client(), new Sent("t", 0, value, OperationStep.UNKNOWN_OFFSET), ended::add)
                .run(producer, new RecordShape(20, null));
    }

    /** Completes the record on another thread, as a real producer does. */
    private void failFromTheBroker(RuntimeException failure) {
        CompletableFuture.runAsync(() -> producer.errorNext(failure)).join();
    }

    private Operation only() throws Exception {
        List<Operation> all = history.operations(OperationKind.SEND);
        assertThat(all).hasSize(1);
        return all.getFirst();
    }

    @Test
    void aConfirmedRecordHasItsOffset() throws Exception {
        send(5);
        assertThat(only().result()).isEqualTo(OperationResult.UNKNOWN);
        assertThat(only().endedAt()).isEqualTo(Operation.NEVER);
        assertThat(RecordNumbers.fromBytes(producer.history().getFirst().value())).isEqualTo(5);
        producer.completeNext();
        assertThat(only().result()).isEqualTo(OperationResult.OK);
        assertThat(only().steps()).containsExactly(new Sent("t", 0, 5, 0));
        assertThat(ended).containsExactly(true);
    }

    @Test
    void anErrorOfABrokerDoesNotProveThatNothingWasWritten() throws Exception {
        send(5);
        failFromTheBroker(new NotEnoughReplicasException("the first attempt may have succeeded"));
        assertThat(only().result()).isEqualTo(OperationResult.UNKNOWN);
        assertThat(only().error()).startsWith("NotEnoughReplicasException: the first");
        assertThat(ended).containsExactly(false);
    }

    @Test
    void aRecordThatExpiresInTheBufferMayHaveBeenSent() throws Exception {
        send(5);
        failFromTheBroker(new TimeoutException("Expiring 1 record(s)"));
        assertThat(only().result()).isEqualTo(OperationResult.UNKNOWN);
    }

    @Test
    void aRecordThatTheClientRefusesWasNotWritten() throws Exception {
        producer.sendException = new RecordTooLargeException("too large");
        send(5);
        assertThat(only().result()).isEqualTo(OperationResult.FAILED);
        assertThat(ended).containsExactly(false);
    }

    @Test
    void aClosedProducerProvesNothing() throws Exception {
        producer.close();
        send(5);
        assertThat(only().result()).isEqualTo(OperationResult.UNKNOWN);
    }
}
