package io.tidemark.cli.verify.workload;

import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.cli.verify.history.OperationStep.Sent;
import io.tidemark.common.admin.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.TopicPartition;

/**
 * Runs transactions that send to several partitions, read as the member of a group and commit its offsets. Some are
 * aborted on purpose. Some sessions end with a new producer of the same transactional id, after which the old one still
 * tries to commit.
 */
final class TransactionSession implements ClientSession {
    /** After this time the coordinator aborts a transaction whose client has died, and readers go on. */
    private static final int TRANSACTION_TIMEOUT_MS = 10_000;

    private static final int MAX_SENDS = 8;
    private static final int READ_PERCENT = 50;
    private static final int ABORT_PERCENT = 15;
    private static final int ZOMBIE_PERCENT = 30;

    private final SessionContext context;
    private final String transactionalId;

    TransactionSession(SessionContext context) {
        this.context = context;
        this.transactionalId = "%s-%s-%d".formatted(context.plan().prefix(), context.plan().process(),
                context.slot());
    }

    @Override
    public void run() throws CommandException {
        String group = context.plan().prefix() + "-transactions";
        ClientHistory history = context.history(true, -1, true, group);
        Producer<byte[], byte[]> producer = producer();
        try (Consumer<byte[], byte[]> consumer = context.consumer(true,
                GroupMembership.config(group))) {
            PatientCall.run(producer::initTransactions, context.process().stop());
            List<TopicPartition> partitions = SendSession.partitions(producer, context.plan().topics());
            GroupMembership.subscribe(consumer, context.plan().topics(), history);
            RecordNumbers numbers = new RecordNumbers(context.number());
            Pacing pacing = context.pacing();
            while (!context.isOver()) {
                int steps = transaction(plan(partitions, numbers), history, producer).run(consumer);
                context.pause(pacing, steps);
            }
            if (context.chance(ZOMBIE_PERCENT))
                transaction(plan(partitions, numbers), history, producer).runAsZombie(this::producer);
        } finally {
            producer.close(SessionContext.CLOSE_TIMEOUT);
        }
    }

    private Producer<byte[], byte[]> producer() throws CommandException {
        return context.producer(Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, transactionalId,
                ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, TRANSACTION_TIMEOUT_MS));
    }

    private Transaction transaction(TransactionPlan plan, ClientHistory history,
            Producer<byte[], byte[]> producer) {
        return new Transaction(plan, history, producer, context.process().stop());
    }

    private TransactionPlan plan(List<TopicPartition> partitions, RecordNumbers numbers) {
        List<Sent> sends = new ArrayList<>();
        int count = 1 + context.random().nextInt(MAX_SENDS);
        for (int i = 0; i < count; i++) {
            TopicPartition to = context.oneOf(partitions);
            sends.add(new Sent(to.topic(), to.partition(), numbers.next(), OperationStep.UNKNOWN_OFFSET));
        }
        return new TransactionPlan(sends, context.random().nextInt(count + 1), context.chance(READ_PERCENT),
                context.chance(ABORT_PERCENT), context.plan().shape());
    }
}
