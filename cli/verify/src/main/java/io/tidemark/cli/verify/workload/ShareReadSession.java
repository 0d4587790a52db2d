package io.tidemark.cli.verify.workload;

import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.cli.verify.history.OperationStep.Polled;
import io.tidemark.cli.verify.history.OperationStep.ReadRecordValue;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads topics as the member of a share group for a while. It accepts most records and releases the others, and finally
 * asks how far the group has come.
 */
final class ShareReadSession implements ClientSession {
    private static final Duration POLL = Duration.ofSeconds(2);
    private static final int RELEASE_PERCENT = 5;

    private final SessionContext context;
    private final String group;

    ShareReadSession(SessionContext context) {
        this.context = context;
        group = context.plan().prefix() + "-share-group";
    }

    @Override
    public void run() throws CommandException {
        ClientHistory history = context.history(false, 0, false, group);
        try (ShareConsumer<byte[], byte[]> consumer = context.shareConsumer(group)) {
            consumer.subscribe(context.plan().topics());
            Pacing pacing = context.pacing();
            while (!context.isOver()) {
                ConsumerRecords<byte[], byte[]> records = acquire(consumer, history);
                if (!records.isEmpty())
                    acknowledge(consumer, records, history);
                context.pause(pacing, records.count());
            }
        }
        readStartOffsets(history);
    }

    private static ConsumerRecords<byte[], byte[]> acquire(ShareConsumer<byte[], byte[]> consumer,
            ClientHistory history) {
        ClientHistory.OpenOperation operation = history.begin(OperationKind.ACQUIRE, "", List.of());
        try {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
            operation.ok(RecordReads.steps(records));
            return records;
        } catch (KafkaException | IllegalStateException e) {
            operation.failed(OperationResult.UNKNOWN, e, List.of());
            throw e;
        }
    }

    /** Each partition has a result of its own, and so an operation. */
    private void acknowledge(ShareConsumer<byte[], byte[]> consumer, ConsumerRecords<byte[], byte[]> records,
            ClientHistory history) {
        Map<TopicPartition, Acceptance> open = new HashMap<>();
        for (TopicPartition partition : records.partitions()) {
            List<Polled> steps = List.of(new Polled(partition.topic(), partition.partition(),
                    acceptMost(consumer, records.records(partition))));
            open.put(partition, new Acceptance(history.begin(OperationKind.ACCEPT, "", steps), steps));
        }
        try {
            consumer.commitSync(SessionContext.MAX_BLOCK).forEach((partition, failure) -> {
                Acceptance ended = open.remove(partition.topicPartition());
                if (ended != null)
                    ended.end(failure.map(ClientFailures::text).orElse(""));
            });
        } finally {
            open.values().forEach(each -> each.end("The client has reported no result"));
        }
    }

    /** The operation that accepts records of one partition. */
    private record Acceptance(ClientHistory.OpenOperation operation, List<Polled> steps) {
        /** A request that has failed may have taken effect all the same. */
        void end(String error) {
            var _ = operation.end(error.isEmpty() ? OperationResult.OK : OperationResult.UNKNOWN, error,
                    steps);
        }
    }

    /** Returns the records that it has accepted. */
    private List<ReadRecordValue> acceptMost(ShareConsumer<byte[], byte[]> consumer,
            List<ConsumerRecord<byte[], byte[]>> records) {
        List<ReadRecordValue> accepted = new ArrayList<>();
        for (ConsumerRecord<byte[], byte[]> each : records) {
            boolean isReleased = context.chance(RELEASE_PERCENT);
            consumer.acknowledge(each, isReleased ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
            if (!isReleased)
                accepted.add(new ReadRecordValue(each.offset(), RecordNumbers.fromBytes(each.value())));
        }
        return accepted;
    }

    private void readStartOffsets(ClientHistory history) throws CommandException {
        ClusterClient cluster = context.process().cluster();
        ClientHistory.OpenOperation operation = history.begin(OperationKind.SHARE_OFFSETS, "", List.of());
        try {
            List<OperationStep.Position> starts = new ArrayList<>();
            cluster.await(cluster
                    .admin().listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()),
                            new ListShareGroupOffsetsOptions()
                                    .timeoutMs((int) SessionContext.CLOSE_TIMEOUT.toMillis()))
                    .partitionsToOffsetInfo(group)).forEach((partition, info) -> {
                        if (info != null)
                            starts.add(new OperationStep.Position(partition.topic(), partition.partition(),
                                    info.startOffset()));
                    });
            operation.ok(starts);
        } catch (CommandException e) {
            operation.failed(OperationResult.FAILED, e, List.of());
            throw e;
        }
    }
}
