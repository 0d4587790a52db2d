package io.tidemark.cli.verify.workload;

import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.cli.verify.history.OperationStep.Sent;
import io.tidemark.cli.verify.history.OperationStep.Topic;
import io.tidemark.common.admin.CommandException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * Creates topics, sends records to them while it adds partitions and moves replicas, and deletes most of them again. No
 * name is used twice. The cluster must not create topics on its own: a producer's late request would bring back one
 * that is deleted.
 */
final class TopicSession implements ClientSession {
    private static final int MAX_PARTITIONS = 3;
    private static final int RECORDS = 50;
    private static final int GROW_PERCENT = 50;
    private static final int MOVE_PERCENT = 70;

    /** The others remain for the final read: in an hour some hundred of one client. */
    private static final int DELETE_PERCENT = 90;

    /** The pause after a topic that could not be created. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private final SessionContext context;
    private final Admin admin;
    private final ClientHistory history;
    private final RecordNumbers numbers;
    private final Pacing pacing;

    TopicSession(SessionContext context) {
        this.context = context;
        admin = context.process().cluster().admin();
        history = context.history(true, -1, false, "");
        numbers = new RecordNumbers(context.number());
        pacing = context.pacing();
    }

    @Override
    public void run() throws CommandException {
        for (int i = 0; !context.isOver(); i++) {
            String name = context.plan().newTopic(context.number(), i);
            int partitions = 1 + context.random().nextInt(MAX_PARTITIONS);
            if (!change(OperationKind.CREATE_TOPIC, "", new Topic(name, partitions), admin.createTopics(
                    List.of(new NewTopic(name, Optional.of(partitions), Optional.empty()))).all())) {
                context.pause(PAUSE);
                continue;
            }
            use(name, partitions);
            if (context.chance(DELETE_PERCENT))
                change(OperationKind.DELETE_TOPIC, "", new Topic(name, 0),
                        admin.deleteTopics(List.of(name)).all());
        }
    }

    /**
     * Sends records before and after each change. The producer is closed at the end, so that it does not ask for a
     * deleted topic.
     */
    private void use(String topic, int partitions) throws CommandException {
        Producer<byte[], byte[]> producer = context.producer(Map.of(ProducerConfig.ACKS_CONFIG, "all"));
        try {
            send(producer, topic, partitions);
            int grown = partitions + 1;
            if (context.chance(GROW_PERCENT)
                    && change(OperationKind.ADD_PARTITIONS, "", new Topic(topic, grown),
                            admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(grown))).all()))
                send(producer, topic, grown);
            if (context.chance(MOVE_PERCENT))
                move(topic, context.random().nextInt(partitions));
            send(producer, topic, partitions);
        } finally {
            producer.close(SessionContext.CLOSE_TIMEOUT);
        }
    }

    private void send(Producer<byte[], byte[]> producer, String topic, int partitions) {
        for (int i = 0; i < RECORDS && !context.process().stop().isRequested(); i++) {
            context.pause(pacing, 1);
            Sent sent = new Sent(topic, context.random().nextInt(partitions), numbers.next(),
                    OperationStep.UNKNOWN_OFFSET);
            new RecordSend(history, sent, _ -> {}).run(producer, context.plan().shape());
        }
    }

    /** Gives a partition two or three replicas, on brokers chosen again. */
    private void move(String topic, int partition) throws CommandException {
        List<Integer> brokers = new ArrayList<>();
        for (Node each : context.process().cluster().await(admin.describeCluster().nodes()))
            brokers.add(each.id());
        List<Integer> replicas = chooseReplicas(context.shuffled(brokers), context.random().nextInt(2) == 1);
        if (replicas.isEmpty())
            return;
        change(OperationKind.MOVE_REPLICAS, "partition %d to brokers %s".formatted(partition, replicas),
                new Topic(topic, 0),
                admin.alterPartitionReassignments(Map.of(new TopicPartition(topic, partition),
                        Optional.of(new NewPartitionReassignment(replicas)))).all());
    }

    /** Returns none if a single broker is alive: the loss of that broker's disk would lose the partition. */
    static List<Integer> chooseReplicas(List<Integer> brokers, boolean wantsThree) {
        return brokers.size() < 2 ? List.of()
                : brokers.subList(0, Math.min(brokers.size(), wantsThree ? 3 : 2));
    }

    /** Executes a change; returns whether it is confirmed. A refusal may be that of a repetition. */
    private boolean change(OperationKind kind, String detail, Topic topic, KafkaFuture<Void> result) {
        ClientHistory.OpenOperation operation = history.begin(kind, detail, List.of(topic));
        try {
            context.process().cluster().await(result);
            operation.ok(List.of(topic));
            return true;
        } catch (CommandException e) {
            operation.failed(OperationResult.UNKNOWN, e, List.of(topic));
            return false;
        }
    }
}
