package io.tidemark.cli.verify.workload;

import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.cli.verify.history.OperationStep.Position;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Subscribes a consumer, and writes into the history which partitions its group gives to it and takes away. */
final class GroupMembership implements ConsumerRebalanceListener {
    private static final Duration POSITION_TIMEOUT = Duration.ofSeconds(2);
    private static final int SESSION_TIMEOUT_MS = 10_000;

    private final Consumer<byte[], byte[]> consumer;
    private final ClientHistory history;

    private GroupMembership(Consumer<byte[], byte[]> consumer, ClientHistory history) {
        this.consumer = consumer;
        this.history = history;
    }

    /** Returns the settings of a member. */
    static Map<String, Object> config(String group) {
        return Map.of(ConsumerConfig.GROUP_ID_CONFIG, group,
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest",
                ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, SESSION_TIMEOUT_MS,
                ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG, SESSION_TIMEOUT_MS / 5);
    }

    /** Returns the settings of a member with the protocol of KIP-848, whose timeouts the broker sets. */
    static Map<String, Object> consumerProtocolConfig(String group) {
        return Map.of(ConsumerConfig.GROUP_ID_CONFIG, group, ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "earliest",
                ConsumerConfig.GROUP_PROTOCOL_CONFIG, "consumer");
    }

    static void subscribe(Consumer<byte[], byte[]> consumer, List<String> topics, ClientHistory history) {
        ClientHistory.OpenOperation operation = history.begin(OperationKind.SUBSCRIBE,
                String.join(",", topics),
                List.of());
        consumer.subscribe(topics, new GroupMembership(consumer, history));
        operation.ok(List.of());
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        if (!partitions.isEmpty())
            history.event(OperationKind.GAINED, positions(consumer, partitions));
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        if (!partitions.isEmpty())
            history.event(OperationKind.LOST, partitions.stream()
                    .map(each -> new Position(each.topic(), each.partition(), OperationStep.UNKNOWN_OFFSET))
                    .toList());
    }

    /**
     * Returns where the consumer reads next; the offset is unknown if the group's coordinator does not say it in time.
     */
    static List<Position> positions(Consumer<byte[], byte[]> consumer,
            Collection<TopicPartition> partitions) {
        return partitions.stream()
                .map(each -> new Position(each.topic(), each.partition(), position(consumer, each)))
                .toList();
    }

    private static long position(Consumer<byte[], byte[]> consumer, TopicPartition partition) {
        try {
            return consumer.position(partition, POSITION_TIMEOUT);
        } catch (KafkaException | IllegalStateException e) {
            return OperationStep.UNKNOWN_OFFSET;
        }
    }
}
