package io.tidemark.cli.verify.workload;

import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep.Polled;
import io.tidemark.cli.verify.history.OperationStep.Position;
import io.tidemark.cli.verify.history.OperationStep.ReadRecordValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Reads records, and converts what was read to steps of the history. */
final class RecordReads {
    /** How long one operation waits for records; then it ends without any. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private RecordReads() {}

    /**
     * Reads the next records in an operation of their own.
     *
     * @throws KafkaException if the consumer cannot go on; the operation has ended
     */
    static List<Polled> poll(Consumer<byte[], byte[]> consumer, ClientHistory history) {
        ClientHistory.OpenOperation operation = history.begin(OperationKind.POLL, "", List.of());
        try {
            List<Polled> polled = steps(consumer.poll(PATIENCE));
            operation.ok(polled);
            return polled;
        } catch (KafkaException | IllegalStateException e) {
            operation.failed(OperationResult.UNKNOWN, e, List.of());
            throw e;
        }
    }

    static List<Polled> steps(ConsumerRecords<byte[], byte[]> records) {
        List<Polled> steps = new ArrayList<>();
        for (TopicPartition partition : records.partitions()) {
            List<ReadRecordValue> values = new ArrayList<>();
            records.records(partition).forEach(
                    each -> values
                            .add(new ReadRecordValue(each.offset(), RecordNumbers.fromBytes(each.value()))));
            steps.add(new Polled(partition.topic(), partition.partition(), values));
        }
        return steps;
    }

    /**
     * Returns a member to the records that it has read, since their offsets were not committed. The operation names all
     * partitions of the member, with the offsets at which it goes on.
     */
    static void rewind(Consumer<byte[], byte[]> consumer, List<Polled> polled, ClientHistory history) {
        if (polled.isEmpty())
            return;
        ClientHistory.OpenOperation operation = history.begin(OperationKind.ASSIGN, "", List.of());
        for (Polled each : polled) {
            TopicPartition partition = new TopicPartition(each.topic(), each.partition());
            if (consumer.assignment().contains(partition))
                consumer.seek(partition, each.records().getFirst().offset());
        }
        operation.ok(GroupMembership.positions(consumer, consumer.assignment()));
    }

    static int count(List<Polled> polled) {
        return polled.stream().mapToInt(each -> each.records().size()).sum();
    }

    /** Returns the offsets that follow what was read. */
    static Map<TopicPartition, OffsetAndMetadata> offsetsAfter(List<Polled> polled) {
        Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
        polled.forEach(each -> next.put(new TopicPartition(each.topic(), each.partition()),
                new OffsetAndMetadata(each.records().getLast().offset() + 1)));
        return next;
    }

    static List<Position> positions(Map<TopicPartition, OffsetAndMetadata> offsets) {
        return offsets.entrySet().stream()
                .map(each -> new Position(each.getKey().topic(), each.getKey().partition(),
                        each.getValue().offset()))
                .sorted(Comparator.comparing(Position::topic).thenComparingInt(Position::partition)).toList();
    }
}
