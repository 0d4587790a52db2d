package io.tidemark.testing.system.groups;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * A group member that records in the {@link PartitionHistory}s what it reads and commits. It commits asynchronously
 * while it reads, and synchronously before it gives up a partition. Runs on one thread until {@link #end} is called.
 */
final class RecordingMember implements Runnable, ConsumerRebalanceListener {
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration LAST_COMMIT = Duration.ofSeconds(5);

    private final String name;
    private final List<PartitionHistory> books;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final AtomicInteger assignments = new AtomicInteger();
    /** The next offsets after the records that were read and are not in a commit yet. */
    private final Map<TopicPartition, OffsetAndMetadata> uncommitted = new HashMap<>();
    private boolean isCommitting;
    private final AtomicInteger partitions = new AtomicInteger();
    private volatile boolean isEnding;

    RecordingMember(String bootstrapServers, GroupProtocol protocol, String topic, String name,
            List<PartitionHistory> books) {
        this.name = name;
        this.books = books;
        Map<String, Object> configs = new HashMap<>(protocolConfigs(protocol));
        configs.putAll(Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers,
                ConsumerConfig.GROUP_ID_CONFIG, topic, ConsumerConfig.CLIENT_ID_CONFIG, name,
                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false, ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "earliest", ConsumerConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 200));
        consumer = new KafkaConsumer<>(configs, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of(topic), this);
    }

    /** With the consumer protocol, the broker has the timeouts and the assignor. */
    private static Map<String, Object> protocolConfigs(GroupProtocol protocol) {
        return switch (protocol) {
            case CONSUMER -> Map.of(ConsumerConfig.GROUP_PROTOCOL_CONFIG, protocol.name());
            case CLASSIC -> Map.of(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, 6_000,
                    ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG, 1_000,
                    ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG,
                    CooperativeStickyAssignor.class.getName());
        };
    }

    @Override
    public void run() {
        try (consumer) {
            while (!isEnding) {
                for (ConsumerRecord<byte[], byte[]> each : consumer.poll(POLL)) {
                    books.get(each.partition()).read(name, each.offset(), System.nanoTime());
                    uncommitted.put(new TopicPartition(each.topic(), each.partition()),
                            new OffsetAndMetadata(each.offset() + 1));
                }
                if (!isCommitting && !uncommitted.isEmpty())
                    commit();
            }
        }
    }

    /** Commits asynchronously; a failed commit is covered by the next one, which has later offsets. */
    private void commit() {
        isCommitting = true;
        consumer.commitAsync(Map.copyOf(uncommitted), (offsets, e) -> {
            isCommitting = false;
            if (e == null)
                recordCommits(offsets);
        });
        uncommitted.clear();
    }

    private void recordCommits(Map<TopicPartition, OffsetAndMetadata> committed) {
        committed.forEach(
                (partition, next) -> books.get(partition.partition()).committed(name, next.offset()));
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> revoked) {
        Map<TopicPartition, OffsetAndMetadata> last = new HashMap<>(uncommitted);
        last.keySet().retainAll(revoked);
        uncommitted.keySet().removeAll(revoked);
        partitions.addAndGet(-revoked.size());
        if (last.isEmpty())
            return;
        try {
            consumer.commitSync(last, LAST_COMMIT);
            recordCommits(last);
        } catch (KafkaException unknown) {
            // The next owner of the partition may read these records again.
        }
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> lost) {
        uncommitted.keySet().removeAll(lost);
        partitions.addAndGet(-lost.size());
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> assigned) {
        assignments.incrementAndGet();
        partitions.addAndGet(assigned.size());
    }

    /** The number of assigned partitions. */
    int partitions() {
        return partitions.get();
    }

    /** The number of assignments that this member has received. */
    int assignments() {
        return assignments.get();
    }

    void end() {
        isEnding = true;
    }
}
