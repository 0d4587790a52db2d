package io.tidemark.cli.verify.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.cli.StopSignal;
import io.tidemark.cli.verify.history.Operation;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.cli.verify.history.OperationStep.Polled;
import io.tidemark.cli.verify.history.OperationStep.Position;
import io.tidemark.cli.verify.history.OperationStep.ReadRecordValue;
import io.tidemark.cli.verify.history.OperationStep.Sent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransactionTest {
    private static final TopicPartition INPUT = new TopicPartition("in", 0);
    private static final Sent FIRST = new Sent("out", 0, 1, OperationStep.UNKNOWN_OFFSET);
    private static final Sent SECOND = new Sent("out", 1, 2, OperationStep.UNKNOWN_OFFSET);

    @TempDir
    private Path directory;

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest");
    private final StopSignal stop = new StopSignal();
    private MockProducer<byte[], byte[]> producer = producer(true);
    private WrittenHistory history;

    private static MockProducer<byte[], byte[]> producer(boolean isConfirming) {
        return new MockProducer<>(isConfirming, null, new ByteArraySerializer(), new ByteArraySerializer());
    }

    @BeforeEach
    void open() throws IOException {
        history = new WrittenHistory(directory);
        producer.initTransactions();
        consumer.assign(List.of(INPUT));
        consumer.updateBeginningOffsets(Map.of(INPUT, 0L));
        consumer.addRecord(new ConsumerRecord<>("in", 0, 0, null, RecordNumbers.toBytes(9, 20)));
    }

    @AfterEach
    void close() throws IOException {
        history.close();
    }

    private Transaction transaction(boolean isReading, boolean isAborting) {
        return new Transaction(
                new TransactionPlan(List.of(FIRST, SECOND), 1, isReading, isAborting,
                        new RecordShape(20, null)),
                history.client(), producer, stop);
    }

    private Operation only() throws Exception {
        List<Operation> all = history.operations(OperationKind.TRANSACTION);
        assertThat(all).hasSize(1);
        return all.getFirst();
    }

    @Test
    void aCommittedTransactionHasAllStepsInTheirOrder() throws Exception {
        transaction(true, false).run(consumer);
        assertThat(only().result()).isEqualTo(OperationResult.OK);
        assertThat(only().steps()).containsExactly(new Sent("out", 0, 1, 0),
                new Polled("in", 0, List.of(new ReadRecordValue(0, 9))), new Sent("out", 1, 2, 1),
                new Position("in", 0, 1));
        assertThat(producer.transactionCommitted()).isTrue();
    }

    @Test
    void anAbortedTransactionHasFailedAndItsReaderGoesBack() throws Exception {
        transaction(true, true).run(consumer);
        assertThat(only().result()).isEqualTo(OperationResult.FAILED);
        assertThat(producer.transactionAborted()).isTrue();
        assertThat(consumer.position(INPUT)).isZero();
        assertThat(history.operations(OperationKind.ASSIGN)).singleElement()
                .satisfies(each -> assertThat(each.steps()).containsExactly(new Position("in", 0, 0)));
    }

    @Test
    void aCommitWithoutResponseIsUnknown() throws Exception {
        stop.request();
        producer.commitTransactionException = new TimeoutException("no response");
        producer.abortTransactionException = new IllegalStateException("the commit must be repeated");
        assertThatThrownBy(() -> transaction(false, false).run(consumer))
                .isInstanceOf(IllegalStateException.class);
        assertThat(only().result()).isEqualTo(OperationResult.UNKNOWN);
        assertThat(only().error()).isEqualTo("TimeoutException: no response");
    }

    /**
     * The coordinator may have committed, and the client have lost the response and got an error for the repetition.
     */
    @Test
    void anAbortAfterACommitProvesNothing() throws Exception {
        producer.commitTransactionException = new KafkaException("some error");
        transaction(false, false).run(consumer);
        assertThat(only().result()).isEqualTo(OperationResult.UNKNOWN);
    }

    @Test
    void aFencedTransactionIsUnknown() throws Exception {
        producer.sendOffsetsToTransactionException = new ProducerFencedException("fenced");
        producer.abortTransactionException = new ProducerFencedException("fenced");
        assertThatThrownBy(() -> transaction(true, false).run(consumer))
                .isInstanceOf(ProducerFencedException.class);
        assertThat(only().result()).isEqualTo(OperationResult.UNKNOWN);
    }

    /** A client does not ask for a commit while a record of the transaction has failed. */
    @Test
    void aTransactionWithAFailedRecordHasFailedOnceItIsAborted() throws Exception {
        producer = producer(false);
        producer.initTransactions();
        producer.commitTransactionException = null;
        Transaction transaction = new Transaction(
                new TransactionPlan(List.of(FIRST, SECOND), 2, true, false, new RecordShape(20, null)),
                history.client(), producer,
                stop);
        consumer.schedulePollTask(() -> {
            producer.errorNext(new TimeoutException("expired"));
            producer.commitTransactionException = new KafkaException("a record has failed");
        });
        transaction.run(consumer);
        assertThat(only().result()).isEqualTo(OperationResult.FAILED);
    }

    @Test
    void aSuccessorProvesThatTheOldTransactionIsAborted() throws Exception {
        producer.commitTransactionException = new ProducerFencedException("fenced");
        transaction(false, false).runAsZombie(() -> producer(true));
        assertThat(only().result()).isEqualTo(OperationResult.FAILED);
        assertThat(only().steps()).hasSize(2);
    }

    @Test
    void withoutAReadySuccessorNothingIsCertain() throws Exception {
        stop.request();
        MockProducer<byte[], byte[]> successor = producer(true);
        successor.initTransactionException = new TimeoutException("no coordinator");
        transaction(false, false).runAsZombie(() -> successor);
        assertThat(only().result()).isEqualTo(OperationResult.UNKNOWN);
    }
}
