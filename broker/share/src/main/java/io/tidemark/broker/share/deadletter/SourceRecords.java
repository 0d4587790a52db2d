package io.tidemark.broker.share.deadletter;

import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the contents of records from the logs of partitions that this broker leads, or from their remote storage.
 * The partition's shard finds the place, and an I/O thread reads it. Thread-safe.
 */
final class SourceRecords {
    /** How much is read at once, except for a single larger batch. */
    static final int READ_BYTES = 1 << 20;

    /** No client can send a larger batch: such a length is damaged. */
    private static final int MAX_BATCH_BYTES = 128 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(SourceRecords.class);

    /** The result of a read. */
    sealed interface Result {
        /**
         * The contents of the first of the wanted records.
         *
         * @param endOffset the offset up to which they are known; at least one record's are
         * @param byOffset nothing for records that the log does not have any more
         */
        record Copied(long endOffset, Map<Long, RecordContent> byOffset) implements Result {}

        /** The first one is larger than wanted, and is in this batch. */
        record TooLarge(ByteBuffer batch) implements Result {}

        /** They cannot be read now. */
        record Unavailable() implements Result {}
    }

    private final ReplicaHost replicas;
    private final Executor io;

    /** @param io threads that may block */
    SourceRecords(ReplicaHost replicas, Executor io) {
        this.replicas = replicas;
        this.io = io;
    }

    /** @param callback called once, on any thread */
    void read(TopicIdPartition source, RecordCopier.Wanted wanted, Consumer<Result> callback) {
        ShardReplicas on = replicas.of(source.topicPartition());
        on.shard().dispatch(() -> {
            if (on.find(source) instanceof PartitionLookup.Hosted(Partition partition))
                locate(partition, wanted, callback);
            else
                callback.accept(new Result.Unavailable());
        }, () -> callback.accept(new Result.Unavailable()));
    }

    private void locate(Partition partition, RecordCopier.Wanted wanted, Consumer<Result> callback) {
        if (partition.isOffline() || partition.log().isOffline() || partition.isLogHeld()) {
            callback.accept(new Result.Unavailable());
            return;
        }
        try {
            LogRead read = partition.log().attempt(
                    ColdReader.background(() -> locate(partition, wanted, callback)),
                    () -> partition.log().locate(wanted.first(), READ_BYTES));
            if (read == null)
                return;
            switch (read) {
                case LogRead.Records(LogRegion region) -> onIo(partition, region, wanted, callback);
                case LogRead.OutOfRange(long start, long _) when start > wanted.first() ->
                    fetchRemote(partition, wanted, callback);
                case LogRead.OutOfRange _ -> callback.accept(nothing(wanted));
                case LogRead.Nothing _ -> callback.accept(nothing(wanted));
                case LogRead.Damaged(Damage damage) -> repair(partition, damage, wanted, callback);
            }
        } catch (LogOfflineException e) {
            callback.accept(new Result.Unavailable());
        }
    }

    /**
     * Reads below the local log as a consumer does, which starts a download if one is needed. Only the partition's log
     * start offset shows that a record is gone: a store that does not answer may still have it.
     */
    private void fetchRemote(Partition partition, RecordCopier.Wanted wanted, Consumer<Result> callback) {
        FetchedPartition fetched = partition
                .fetchAgain(new PartitionFetch(new FetchReader.Consumer(false, true),
                        wanted.first(), PartitionFetch.NO_EPOCH, PartitionFetch.NO_EPOCH, READ_BYTES), true);
        LogRegion region = fetched.records();
        if (region != null)
            onIo(partition, region, wanted, callback);
        else if (fetched.error() == Errors.OFFSET_OUT_OF_RANGE && fetched.logStartOffset() > wanted.first())
            callback.accept(new Result.Copied(fetched.logStartOffset(), Map.of()));
        else
            callback.accept(new Result.Unavailable());
    }

    private static Result nothing(RecordCopier.Wanted wanted) {
        return new Result.Copied(wanted.last() + 1, Map.of());
    }

    private void onIo(Partition partition, LogRegion region, RecordCopier.Wanted wanted,
            Consumer<Result> callback) {
        try {
            io.execute(() -> copy(partition, region, wanted, callback));
        } catch (RejectedExecutionException full) {
            region.release();
            callback.accept(new Result.Unavailable());
        }
    }

    // ---- on an I/O thread

    private void copy(Partition partition, LogRegion region, RecordCopier.Wanted wanted,
            Consumer<Result> callback) {
        RecordCopier copier = new RecordCopier(wanted);
        try {
            if (region.bytes() > MAX_BATCH_BYTES)
                throw new RecordCopier.DamagedBatch(0);
            copier.run(region);
            callback.accept(copier.isFirstTooLarge() ? new Result.TooLarge(copier.lastBatch())
                    : new Result.Copied(copier.nextOffset(), copier.copied()));
        } catch (RecordCopier.DamagedBatch e) {
            if (copier.nextOffset() > wanted.first()) {
                callback.accept(new Result.Copied(copier.nextOffset(), copier.copied()));
                return;
            }
            Damage damage = new Damage(partition.log().directory(), region.position() + e.position(),
                    copier.nextOffset(), String.valueOf(e.getMessage()));
            partition.shard()
                    .dispatch(() -> repair(partition, damage, wanted, callback),
                            () -> callback.accept(new Result.Unavailable()));
        } catch (IOException e) {
            LOG.warn("Failed to read the records of {} from offset {}: {}",
                    partition.id().topicPartition(),
                    copier.nextOffset(), e.toString());
            callback.accept(new Result.Unavailable());
        } finally {
            region.release();
        }
    }

    // ---- on the partition's shard

    /**
     * Lets the log be repaired. The caller then reads it again, unless no replica has the first record any more. The
     * records after that one may be in intact batches.
     */
    private static void repair(Partition partition, Damage damage, RecordCopier.Wanted wanted,
            Consumer<Result> callback) {
        if (wanted.first() < partition.log().logStartOffset()) {
            // The local log does not have the record, so the damage is in a copy from the remote storage.
            callback.accept(new Result.Unavailable());
            return;
        }
        partition.repair(damage, outcome -> {
            switch (outcome) {
                case HEALED, UNAVAILABLE -> callback.accept(new Result.Unavailable());
                case INTACT, NO_COPY -> {
                    LOG.warn("The dead letter for {} at offset {} has no key and value: {}",
                            partition.id().topicPartition(), wanted.first(), damage);
                    callback.accept(new Result.Copied(wanted.first() + 1, Map.of()));
                }
            }
        });
    }
}
