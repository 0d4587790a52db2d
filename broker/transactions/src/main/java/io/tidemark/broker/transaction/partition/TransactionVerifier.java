package io.tidemark.broker.transaction.partition;

import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.transaction.TransactionKeys;
import io.tidemark.broker.transactional.TransactionVerification;
import io.tidemark.broker.transactional.TransactionalProducer;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.port.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Verifies transactional writes to all partitions of this broker, over its shards. Thread-safe. */
public final class TransactionVerifier implements TransactionVerification {
    private final ReplicaHost replicas;
    private final MetadataCache images;
    private final InterruptedTransactions interrupted;
    private final List<ShardTransactionVerifier> shards = new ArrayList<>();

    /** @param peers sends to coordinators; its requests must wait for nothing but the coordinators' commits */
    public TransactionVerifier(NodeConfig config, ReplicaHost replicas, MetadataCache images, Peers peers,
            Clock clock) {
        this.replicas = replicas;
        this.images = images;
        this.interrupted = new InterruptedTransactions(images, replicas, clock);
        ShardTransactionVerifier.RetryBackoff retryBackoff = new ShardTransactionVerifier.RetryBackoff(
                config.get(TransactionKeys.ADD_PARTITIONS_TO_TXN_RETRY_BACKOFF_MS),
                config.get(TransactionKeys.ADD_PARTITIONS_TO_TXN_RETRY_BACKOFF_MAX_MS));
        for (ShardReplicas each : replicas.shards())
            shards.add(new ShardTransactionVerifier(each.shard(), clock, partition -> find(each, partition),
                    this::coordinatorOf, peers, retryBackoff));
    }

    private ShardReplicas.PartitionLookup find(ShardReplicas on, TopicPartition partition) {
        TopicIdPartition id = idOf(partition);
        return id == null || images.redirectIfIsolated(id) || !interrupted.end(on, partition)
                ? new ShardReplicas.PartitionLookup.Unavailable(Errors.NOT_LEADER_OR_FOLLOWER)
                : on.find(id);
    }

    private @Nullable TopicIdPartition idOf(TopicPartition partition) {
        TopicImage topic = images.get().topics().topic(partition.topic());
        return topic == null ? null : new TopicIdPartition(topic.id(), partition);
    }

    private boolean isHandedOver(TopicPartition partition) {
        TopicIdPartition id = images.isReplacedWhileStuck() ? idOf(partition) : null;
        return id != null && images.isHandedOver(id);
    }

    public InterruptedTransactions interrupted() {
        return interrupted;
    }

    private int coordinatorOf(String transactionalId) {
        PartitionImage coordinator = images.get().topics().coordinator(Topic.TRANSACTION_STATE_TOPIC_NAME,
                transactionalId);
        return coordinator == null ? PartitionImage.NO_LEADER : coordinator.leader();
    }

    @Override
    public void addOrVerify(TopicPartition partition, TransactionalProducer producer, boolean isAdded,
            Consumer<Errors> callback) {
        if (isHandedOver(partition)) {
            callback.accept(Errors.NOT_LEADER_OR_FOLLOWER);
            return;
        }
        ShardTransactionVerifier verifier = of(partition);
        boolean isVerified = isAdded || isVerifying();
        ShardTransactionVerifier.PendingWrite request = new ShardTransactionVerifier.PendingWrite(producer,
                isAdded, isVerified, callback);
        verifier.shard().dispatch(() -> verifier.addOrVerify(partition, request),
                () -> callback.accept(Errors.COORDINATOR_NOT_AVAILABLE));
    }

    private boolean isVerifying() {
        return images.settings().broker()
                .currentValue(TransactionKeys.TRANSACTION_PARTITION_VERIFICATION_ENABLE);
    }

    /** Called on the partition's shard, before a marker of a producer is appended. */
    void onMarker(TopicPartition partition, long producerId) {
        ShardTransactionVerifier verifier = of(partition);
        // It is another shard only if the broker has just gained or lost the partition.
        verifier.shard().dispatch(() -> verifier.onMarker(partition, producerId), () -> {});
    }

    private ShardTransactionVerifier of(TopicPartition partition) {
        return shards.get(replicas.indexOf(partition));
    }
}
