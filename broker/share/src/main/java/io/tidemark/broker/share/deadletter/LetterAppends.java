package io.tidemark.broker.share.deadletter;

import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.produce.BatchValidation;
import io.tidemark.broker.produce.RecordChecks;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.port.Clock;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.request.ProduceRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/** Appends batches of letters at the leaders of their partitions, with acks=all and without retries. Thread-safe. */
final class LetterAppends {
    /** How long a leader waits for the replicas, in milliseconds. Long, since a batch that is sent again is doubled. */
    static final int TIMEOUT_MS = 30_000;

    /** How long another broker may take to respond, in milliseconds. One that is fenced fails at once. */
    static final int RESPONSE_TIMEOUT_MS = TIMEOUT_MS + 5_000;

    /** The first version that names topics by their ids, so that no letter gets into a later topic of the same name. */
    private static final short VERSION = 13;

    private final MetadataCache images;
    private final ReplicaHost replicas;
    private final Peers peers;
    private final Clock clock;
    private final Executor io;

    /** @param peers has connections of its own, since responses wait for replicas */
    LetterAppends(MetadataCache images, ReplicaHost replicas, Peers peers, Clock clock, Executor io) {
        this.images = images;
        this.replicas = replicas;
        this.peers = peers;
        this.clock = clock;
        this.io = io;
    }

    /**
     * Appends a batch.
     *
     * @param callback called once, on any thread
     */
    void append(TopicIdPartition to, MemoryRecords batch, Consumer<AppendResult> callback) {
        PartitionImage partition = images.get().topics().partition(to.topicId(), to.partition());
        if (partition == null || !partition.hasLeader())
            callback.accept(new AppendResult(Errors.LEADER_NOT_AVAILABLE, null));
        else if (partition.leader() == images.brokerId())
            appendHere(to, batch.buffer(), callback);
        else
            peers.send(partition.leader(), VERSION, request(to, batch), RESPONSE_TIMEOUT_MS,
                    response -> callback.accept(read(response)));
    }

    // ---- on this broker

    private void appendHere(TopicIdPartition to, ByteBuffer batch, Consumer<AppendResult> callback) {
        ShardReplicas on = replicas.of(to.topicPartition());
        on.shard().dispatch(() -> {
            switch (on.find(to)) {
                case PartitionLookup.Hosted(Partition partition) -> append(partition, batch, callback);
                case PartitionLookup.Unavailable(Errors error) ->
                    callback.accept(new AppendResult(error, null));
            }
        }, () -> callback.accept(new AppendResult(Errors.REQUEST_TIMED_OUT, null)));
    }

    /** The check of a compressed batch takes too long for a shard. */
    private void append(Partition partition, ByteBuffer batch, Consumer<AppendResult> callback) {
        LogConfig config = partition.log().config();
        long nowMs = clock.wallMs();
        if (new RecordBatch().wrap(batch, batch.position()).codec() == CompressionType.NONE.id) {
            appendChecked(partition, RecordChecks.check(batch, config, nowMs), callback);
            return;
        }
        Runnable giveUp = () -> callback.accept(new AppendResult(Errors.REQUEST_TIMED_OUT, null));
        try {
            io.execute(() -> {
                BatchValidation result = RecordChecks.check(batch, config, nowMs);
                partition.shard().dispatch(() -> appendChecked(partition, result, callback), giveUp);
            });
        } catch (RejectedExecutionException full) {
            giveUp.run();
        }
    }

    private static void appendChecked(Partition partition, BatchValidation checked,
            Consumer<AppendResult> callback) {
        switch (checked) {
            case BatchValidation.Valid(ByteBuffer valid) ->
                partition.append(new ProduceRequest(valid, AppendOrigin.CLIENT, ProduceRequest.ALL,
                        TIMEOUT_MS, ProduceRequest.ANY_EPOCH,
                        result -> callback.accept(new AppendResult(result.error(), result.message()))));
            case BatchValidation.Invalid(Errors error, String why, List<BatchValidation.InvalidRecord> bad) ->
                callback.accept(new AppendResult(error, bad.isEmpty() ? why : bad.getFirst().why()));
        }
    }

    // ---- on another broker

    private static ProduceRequestData request(TopicIdPartition to, MemoryRecords batch) {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) ProduceRequest.ALL)
                .setTimeoutMs(TIMEOUT_MS);
        request.topicData().add(new TopicProduceData().setTopicId(to.topicId()).setPartitionData(
                List.of(new PartitionProduceData().setIndex(to.partition()).setRecords(batch))));
        return request;
    }

    private static AppendResult read(@Nullable ApiMessage message) {
        if (!(message instanceof ProduceResponseData response) || response.responses().isEmpty())
            return new AppendResult(Errors.NETWORK_EXCEPTION, null);
        PartitionProduceResponse result = response.responses().iterator().next().partitionResponses()
                .getFirst();
        return new AppendResult(Errors.forCode(result.errorCode()), result.recordErrors().isEmpty()
                ? result.errorMessage()
                : result.recordErrors().getFirst().batchIndexErrorMessage());
    }
}
