package io.tidemark.cli.verify.workload;

import io.tidemark.cli.StopSignal;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.cli.verify.history.OperationStep.Polled;
import io.tidemark.cli.verify.history.OperationStep.Sent;
import io.tidemark.common.admin.CommandException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** One transaction, and its operation in the history. Owned by the session's thread; the producer's reports offsets. */
final class Transaction {
    private static final Duration READ_PATIENCE = Duration.ofMillis(300);

    private final TransactionPlan plan;
    private final ClientHistory history;
    private final Producer<byte[], byte[]> producer;
    private final StopSignal stop;
    private final List<OperationStep> steps = new ArrayList<>();
    private final Map<Long, Sent> acknowledged = new ConcurrentHashMap<>();
    private volatile boolean hasFailedSend;

    Transaction(TransactionPlan plan, ClientHistory history, Producer<byte[], byte[]> producer,
            StopSignal stop) {
        this.plan = plan;
        this.history = history;
        this.producer = producer;
        this.stop = stop;
    }

    /** Creates a producer with the same transactional id. */
    interface Successor {
        Producer<byte[], byte[]> create() throws CommandException;
    }

    /**
     * Runs the transaction to its end.
     *
     * @return how many steps it had
     * @throws KafkaException if the producer cannot go on; the operation has ended
     */
    int run(Consumer<byte[], byte[]> consumer) {
        ClientHistory.OpenOperation operation = history.begin(OperationKind.TRANSACTION,
                plan.isAborting() ? "aborts on purpose" : "", plan.sends());
        List<Polled> polled = new ArrayList<>();
        boolean isCommitting = false;
        RuntimeException failure = null;
        try {
            producer.beginTransaction();
            sendAndRead(consumer, polled);
            if (!plan.isAborting()) {
                isCommitting = true;
                PatientCall.run(producer::commitTransaction, stop);
                operation.ok(placedSteps());
                return steps.size();
            }
        } catch (KafkaException | IllegalStateException e) {
            failure = e;
        }
        abort(operation, isCommitting && !hasFailedSend, failure);
        RecordReads.rewind(consumer, polled, history);
        return steps.size();
    }

    private void sendAndRead(Consumer<byte[], byte[]> consumer, List<Polled> polled) {
        plan.sends().subList(0, plan.sentBeforeRead()).forEach(this::send);
        if (plan.isReading())
            polled.addAll(RecordReads.steps(consumer.poll(READ_PATIENCE)));
        steps.addAll(polled);
        plan.sends().subList(plan.sentBeforeRead(), plan.sends().size()).forEach(this::send);
        if (polled.isEmpty())
            return;
        Map<TopicPartition, OffsetAndMetadata> offsets = RecordReads.offsetsAfter(polled);
        producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
        steps.addAll(RecordReads.positions(offsets));
    }

    private void send(Sent sent) {
        steps.add(sent);
        var _ = producer.send(plan.shape().toRecord(sent), (metadata, failure) -> {
            if (failure == null)
                acknowledged.put(sent.value(), RecordSend.placed(sent, metadata));
            else
                hasFailedSend = true;
        });
    }

    /** Returns the steps with the offsets that are known now. */
    private List<OperationStep> placedSteps() {
        return steps.stream()
                .map(each -> each instanceof Sent sent ? acknowledged.getOrDefault(sent.value(), sent) : each)
                .toList();
    }

    private void abort(ClientHistory.OpenOperation operation, boolean mayHaveAskedToCommit,
            @Nullable RuntimeException failure) {
        try {
            PatientCall.run(producer::abortTransaction, stop);
            end(operation, ClientFailures.ofTransaction(true, mayHaveAskedToCommit), failure);
        } catch (KafkaException | IllegalStateException e) {
            end(operation, ClientFailures.ofTransaction(false, mayHaveAskedToCommit),
                    failure == null ? e : failure);
            throw e;
        }
    }

    private void end(ClientHistory.OpenOperation operation, OperationResult result,
            @Nullable Exception failure) {
        var _ = operation.end(result, failure == null ? "" : ClientFailures.text(failure), placedSteps());
    }

    /**
     * Lets a new producer of the same transactional id begin while this transaction is open, and then sends another
     * record and tries to commit. Kafka promises that the transaction is aborted once the new producer is ready.
     */
    void runAsZombie(Successor successor) throws CommandException {
        ClientHistory.OpenOperation operation = history.begin(OperationKind.TRANSACTION,
                "commits after another producer took its place", plan.sends());
        OperationResult resultOfFailure = OperationResult.UNKNOWN;
        Producer<byte[], byte[]> next = successor.create();
        try {
            producer.beginTransaction();
            plan.sends().subList(1, plan.sends().size()).forEach(this::send);
            producer.flush();
            PatientCall.run(next::initTransactions, stop);
            resultOfFailure = OperationResult.FAILED;
            send(plan.sends().getFirst());
            producer.commitTransaction();
            operation.ok(placedSteps());
        } catch (KafkaException | IllegalStateException e) {
            end(operation, resultOfFailure, e);
        } finally {
            next.close(SessionContext.CLOSE_TIMEOUT);
        }
    }
}
