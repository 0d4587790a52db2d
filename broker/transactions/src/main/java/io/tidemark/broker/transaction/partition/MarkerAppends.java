package io.tidemark.broker.transaction.partition;

import io.tidemark.broker.api.RequestedPartitions;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.common.port.Clock;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.ProduceRequest;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * Appends transaction markers to partitions that this broker leads. A repeated marker is appended again, and has no
 * effect. Thread-safe.
 */
public final class MarkerAppends {
    /**
     * How long a marker waits for the replicas, in milliseconds; after that the coordinator sends it again. A repeated
     * marker waits anew, so this must outlast the slowest follower that stays in the ISR.
     */
    static final int TIMEOUT_MS = 12_000;

    /** Ends transactions in partitions of {@code __consumer_offsets}, through the group coordinator that leads them. */
    @FunctionalInterface
    public interface OffsetTransactionCompletion {
        /**
         * Appends a marker. Called on the partition's shard.
         *
         * @param partition of {@code __consumer_offsets}
         * @param callback called once, on any thread: with NONE once the marker is committed
         */
        void complete(int partition, TransactionEnd end, Consumer<Errors> callback);
    }

    private final MetadataCache images;
    private final ReplicaHost replicas;
    private final TransactionVerifier transactionVerifier;
    private final OffsetTransactionCompletion offsets;
    private final Clock clock;

    /** @param clock supplies the markers' timestamps */
    public MarkerAppends(MetadataCache images, ReplicaHost replicas, TransactionVerifier transactionVerifier,
            OffsetTransactionCompletion offsets, Clock clock) {
        this.images = images;
        this.replicas = replicas;
        this.transactionVerifier = transactionVerifier;
        this.offsets = offsets;
        this.clock = clock;
    }

    /**
     * Appends a marker.
     *
     * @param callback called once, on any thread: with NONE once the marker is committed
     */
    public void append(TopicPartition partition, TransactionEnd end, Consumer<Errors> callback) {
        if (end.producerId() < 0 || end.producerEpoch() < 0) {
            callback.accept(Errors.INVALID_REQUEST);
            return;
        }
        TopicIdPartition target = RequestedPartitions.find(images.get(), partition.topic(),
                partition.partition());
        if (target == null) {
            callback.accept(Errors.UNKNOWN_TOPIC_OR_PARTITION);
            return;
        }
        if (replicas.isHandedOver(target)) {
            callback.accept(Errors.NOT_LEADER_OR_FOLLOWER);
            return;
        }
        ShardReplicas replica = replicas.of(partition);
        replica.shard().dispatch(() -> append(replica, target, end, callback),
                () -> callback.accept(Errors.REQUEST_TIMED_OUT));
    }

    private void append(ShardReplicas replica, TopicIdPartition target, TransactionEnd end,
            Consumer<Errors> callback) {
        transactionVerifier.onMarker(target.topicPartition(), end.producerId());
        if (target.topic().equals(Topic.GROUP_METADATA_TOPIC_NAME)) {
            offsets.complete(target.partition(), end, callback);
            return;
        }
        if (!transactionVerifier.interrupted().end(replica, target.topicPartition())) {
            callback.accept(Errors.NOT_LEADER_OR_FOLLOWER);
            return;
        }
        switch (replica.find(target)) {
            case ShardReplicas.PartitionLookup.Hosted(Partition partition) -> partition
                    .append(new ProduceRequest(end.marker(clock.wallMs()), end.origin(), ProduceRequest.ALL,
                            TIMEOUT_MS, ProduceRequest.ANY_EPOCH, result -> callback.accept(result.error())));
            case ShardReplicas.PartitionLookup.Unavailable(Errors error) -> callback.accept(error);
        }
    }

    /** Returns the tagged fields of a topic's result; called after its markers were appended. */
    public List<RawTaggedField> resultFields(String topic) {
        return MarkedTopicField.of(images.get(), topic);
    }
}
