package io.tidemark.cli.verify.workload;

import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep.Polled;
import io.tidemark.cli.verify.history.OperationStep.Position;
import io.tidemark.common.admin.CommandException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Reads topics as the member of a group for a while, and commits most of what it has read. */
final class GroupReadSession implements ClientSession {
    private static final int COMMIT_PERCENT = 80;

    private final SessionContext context;
    private final GroupProtocol protocol;

    GroupReadSession(SessionContext context, GroupProtocol protocol) {
        this.context = context;
        this.protocol = protocol;
    }

    @Override
    public void run() throws CommandException {
        boolean isReadCommitted = context.chance(50);
        boolean isClassic = protocol == GroupProtocol.CLASSIC;
        String group = "%s-%s-%d".formatted(context.plan().prefix(), isClassic ? "group" : "consumer-group",
                context.random().nextInt(context.plan().groups()));
        ClientHistory history = context.history(false, 0, isReadCommitted, group);
        try (Consumer<byte[], byte[]> consumer = context.consumer(isReadCommitted,
                isClassic ? GroupMembership.config(group) : GroupMembership.consumerProtocolConfig(group))) {
            GroupMembership.subscribe(consumer, context.plan().topics(), history);
            Pacing pacing = context.pacing();
            while (!context.isOver()) {
                List<Polled> polled = RecordReads.poll(consumer, history);
                if (!polled.isEmpty() && context.chance(COMMIT_PERCENT))
                    commit(consumer, history, RecordReads.offsetsAfter(polled));
                context.pause(pacing, RecordReads.count(polled));
            }
        }
    }

    /**
     * Commits offsets. After a failure the member goes on: the next commit includes them, or another member has them.
     */
    private static void commit(Consumer<byte[], byte[]> consumer, ClientHistory history,
            Map<TopicPartition, OffsetAndMetadata> offsets) {
        List<Position> positions = RecordReads.positions(offsets);
        ClientHistory.OpenOperation operation = history.begin(OperationKind.COMMIT, "", positions);
        try {
            consumer.commitSync(offsets);
            operation.ok(positions);
        } catch (KafkaException | IllegalStateException e) {
            operation.failed(OperationResult.UNKNOWN, e, positions);
        }
    }
}
