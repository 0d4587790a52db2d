package io.tidemark.cli.verify.workload;

import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep.Polled;
import io.tidemark.cli.verify.history.OperationStep.Position;
import io.tidemark.common.admin.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads partitions that it has chosen itself, some from the first record and some from an offset within the log. It
 * never moves on its own: a position that the log does not have is an error, and ends the session.
 */
final class AssignedReadSession implements ClientSession {
    private static final int FROM_START_PERCENT = 30;

    /** How far before the end the others begin, at most. */
    private static final int MAX_BEFORE_END = 5_000;

    private final SessionContext context;

    AssignedReadSession(SessionContext context) {
        this.context = context;
    }

    @Override
    public void run() throws CommandException {
        boolean isReadCommitted = context.chance(50);
        ClientHistory history = context.history(false, 0, isReadCommitted, "");
        try (Consumer<byte[], byte[]> consumer = context.consumer(isReadCommitted,
                Map.of(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none"))) {
            assign(consumer, history);
            Pacing pacing = context.pacing();
            while (!context.isOver()) {
                List<Polled> polled = RecordReads.poll(consumer, history);
                context.pause(pacing, RecordReads.count(polled));
            }
        }
    }

    private void assign(Consumer<byte[], byte[]> consumer, ClientHistory history) {
        ClientHistory.OpenOperation operation = history.begin(OperationKind.ASSIGN, "", List.of());
        try {
            List<TopicPartition> chosen = choose(consumer);
            Map<TopicPartition, Long> first = consumer.beginningOffsets(chosen);
            Map<TopicPartition, Long> end = consumer.endOffsets(chosen);
            consumer.assign(chosen);
            List<Position> positions = new ArrayList<>();
            for (TopicPartition each : chosen) {
                long offset = begin(first.getOrDefault(each, 0L), end.getOrDefault(each, 0L));
                consumer.seek(each, offset);
                positions.add(new Position(each.topic(), each.partition(), offset));
            }
            operation.ok(positions);
        } catch (KafkaException | IllegalStateException e) {
            operation.failed(OperationResult.FAILED, e, List.of());
            throw e;
        }
    }

    private List<TopicPartition> choose(Consumer<byte[], byte[]> consumer) {
        List<TopicPartition> all = new ArrayList<>();
        for (String topic : context.plan().topics())
            consumer.partitionsFor(topic)
                    .forEach(each -> all.add(new TopicPartition(topic, each.partition())));
        List<TopicPartition> chosen = new ArrayList<>(all);
        chosen.removeIf(_ -> context.chance(50));
        return chosen.isEmpty() ? all : chosen;
    }

    private long begin(long first, long end) {
        return context.chance(FROM_START_PERCENT) ? first
                : Math.clamp(end - context.random().nextInt(MAX_BEFORE_END), first, Math.max(first, end));
    }
}
