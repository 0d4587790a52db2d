package io.tidemark.broker.search;

import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.request.ConsumerLocation;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/** Reads the partitions that this broker leads as a consumer does, from its disks or from remote storage. For one step. */
final class LeaderReads implements BatchSource {
    private static final int READ_BYTES = 256 << 10;
    private static final int SHARD_TIMEOUT_S = 2;
    private static final int POLL_MS = 5;
    /** How often a step asks again for records that are being downloaded or repaired. */
    private static final int MAX_POLLS = 60;
    /** How often one read asks again for records that are being loaded from a disk. */
    private static final int MAX_LOAD_POLLS = 400;
    /** All searches together get the turns of one consumer at a disk. */
    private static final int CLIENT = -1;

    private final ReplicaHost replicas;
    private final TopicImage topic;
    private final FetchReader reader;
    private final int maxBatchBytes;
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private int polls;

    LeaderReads(ReplicaHost replicas, TopicImage topic, boolean isReadCommitted, int maxBatchBytes) {
        this.replicas = replicas;
        this.topic = topic;
        this.maxBatchBytes = maxBatchBytes;
        reader = new FetchReader.Consumer(isReadCommitted, true, ConsumerLocation.UNKNOWN, CLIENT);
    }

    @Override
    public Piece read(int partition, long offset) {
        TopicIdPartition id = new TopicIdPartition(topic.id(), partition, topic.name());
        FetchedPartition fetched = fetch(id, offset, 0);
        for (int i = 0; i < MAX_LOAD_POLLS && fetched.isLoading(); i++)
            fetched = fetch(id, offset, POLL_MS);
        while (fetched.error() == Errors.NONE && fetched.records() == null && polls++ < MAX_POLLS)
            fetched = fetch(id, offset, POLL_MS);
        LogRegion region = fetched.records();
        if (fetched.error() == Errors.OFFSET_OUT_OF_RANGE && offset < fetched.logStartOffset())
            return new Unreadable(fetched.logStartOffset(), "deleted meanwhile");
        if (fetched.isLoading())
            return new Obstacle("its disk is busy");
        if (region == null)
            return new Obstacle(fetched.error() == Errors.NONE
                    ? "its records are being downloaded, repaired or replicated" : fetched.error().name());
        try {
            return region.bytes() <= maxBatchBytes
                    ? new ReadBatches(copy(region, region.bytes()), fetched.aborted())
                    : new Unreadable(
                            new RecordBatch().wrap(copy(region, RecordBatch.HEADER_BYTES), 0).nextOffset(),
                            "the batch has more than " + maxBatchBytes + " bytes");
        } catch (IOException e) {
            return new Obstacle(Errors.KAFKA_STORAGE_ERROR.name());
        } finally {
            region.release();
        }
    }

    /** Takes its turn behind the shard's clients, so a search slows down when they keep the shard busy. */
    private FetchedPartition fetch(TopicIdPartition id, long offset, int delayMs) {
        ShardReplicas host = replicas.of(id.topicPartition());
        CompletableFuture<FetchedPartition> result = new CompletableFuture<>();
        host.shard().dispatch(() -> host.shard().schedule(delayMs, () -> {
            FetchedPartition fetched = switch (host.find(id)) {
                case PartitionLookup.Hosted(Partition partition) -> partition.fetch(new PartitionFetch(reader,
                        offset, PartitionFetch.NO_EPOCH, PartitionFetch.NO_EPOCH, READ_BYTES), true);
                case PartitionLookup.Unavailable(Errors error) -> FetchedPartition.failed(error);
            };
            if (!result.complete(fetched))
                fetched.release();
        }), () -> {});
        return result.completeOnTimeout(FetchedPartition.failed(Errors.REQUEST_TIMED_OUT), SHARD_TIMEOUT_S,
                TimeUnit.SECONDS).join();
    }

    /** Reads in slices, since the JDK keeps a direct buffer as large as a thread's largest read. */
    private ByteBuffer copy(LogRegion region, int bytes) throws IOException {
        buffer = buffer.capacity() < bytes ? ByteBuffer.allocate(bytes) : buffer.clear();
        while (buffer.position() < bytes)
            region.read(buffer, buffer.position(), Math.min(READ_BYTES, bytes - buffer.position()));
        return buffer.flip();
    }
}
