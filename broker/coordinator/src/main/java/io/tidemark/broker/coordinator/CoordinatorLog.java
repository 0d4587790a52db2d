package io.tidemark.broker.coordinator;

import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.request.ProduceListener;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of a serving coordinator: appends records and keeps two states, one with the uncommitted records and one
 * without. Owned by the shard.
 *
 * @param <S> the state in the log
 * @param <R> a record of the log
 */
final class CoordinatorLog<S, R> {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorLog.class);

    /** The most uncommitted batches; with that many, appends fail. */
    static final int MAX_UNCOMMITTED = 1 << 16;

    /** The most bytes of a record beside its key and value: lengths, deltas, attributes, the header count. */
    private static final int RECORD_OVERHEAD_BYTES = 32;

    /** A placeholder: the log sets the epoch. */
    private static final int NO_LEADER_EPOCH = -1;

    /**
     * The state after a batch that is not committed yet.
     *
     * @param endOffset the batch is committed when the high watermark reaches this offset
     */
    private record Uncommitted<S>(long endOffset, S state, Write write) {}

    /** A record in its encoded form. */
    private record Packed(ByteBuffer key, @Nullable ByteBuffer value) {
        int bytes() {
            return RECORD_OVERHEAD_BYTES + key.remaining() + (value == null ? 0 : value.remaining());
        }
    }

    /** An append to the partition; passes on its result once, in a task of its own. */
    private static final class Write implements ProduceListener {
        private final Partition partition;
        private final Shard shard;
        private final Consumer<Errors> callback;
        private boolean isDone;
        private boolean isReported;

        Write(Partition partition, Shard shard, Consumer<Errors> callback) {
            this.partition = partition;
            this.shard = shard;
            this.callback = callback;
        }

        @Override
        public void answered(ProduceResult produceResult) {
            isDone = true;
            Errors error = translate(produceResult, partition);
            shard.execute(() -> report(error));
        }

        void report(Errors error) {
            if (isReported)
                return;
            isReported = true;
            callback.accept(error);
        }
    }

    private final CoordinatorKind<?, S, R> kind;
    private final int leaderEpoch;
    private final Partition partition;
    private final Shard shard;
    private final Clock clock;
    private final Queue<Uncommitted<S>> uncommitted = new ArrayDeque<>();
    private S newest;
    private S committed;

    /** @param loaded the state at the end of the log, all of it committed */
    CoordinatorLog(CoordinatorKind<?, S, R> kind, Partition partition, int leaderEpoch, Clock clock,
            S loaded) {
        this.kind = kind;
        this.leaderEpoch = leaderEpoch;
        this.partition = partition;
        this.shard = partition.shard();
        this.clock = clock;
        newest = loaded;
        committed = loaded;
    }

    S newest() {
        return newest;
    }

    S committed() {
        long highWatermark = partition.log().highWatermark();
        for (Uncommitted<S> next = uncommitted.peek(); next != null
                && next.endOffset() <= highWatermark; next = uncommitted.peek()) {
            committed = next.state();
            uncommitted.remove();
        }
        return committed;
    }

    /**
     * Appends a batch.
     *
     * @param callback called once with the result, in a task of its own
     * @return false if it is refused at once
     */
    boolean append(List<R> records, Consumer<Errors> callback) {
        return append(AppendOrigin.COORDINATOR, () -> batch(records, clock.wallMs()),
                state -> replay(state, records), callback);
    }

    /** Replays records that were appended just now. */
    private S replay(S before, List<R> records) {
        long offset = partition.log().nextOffset() - records.size();
        S state = before;
        for (R record : records)
            state = kind.format().replay(state, record, offset++);
        return state;
    }

    /** As {@link #append}, within a producer's transaction. */
    void appendInTransaction(long producerId, short producerEpoch, List<R> records,
            Consumer<Errors> callback) {
        append(AppendOrigin.COORDINATOR,
                () -> batch(records, clock.wallMs(), producerId, producerEpoch),
                state -> replayInTransaction(state, producerId, records), callback);
    }

    /** Appends the marker that ends a producer's transaction; reports the result as {@link #append} does. */
    void endTransaction(TransactionEnd end, Consumer<Errors> callback) {
        append(end.origin(), () -> end.marker(clock.wallMs()),
                state -> kind.format().endTransaction(state, end.producerId(), end.isCommit()), callback);
    }

    private S replayInTransaction(S before, long producerId, List<R> records) {
        S state = before;
        for (R record : records)
            state = kind.format().replayInTransaction(state, producerId, record);
        return state;
    }

    /**
     * Appends a batch; returns false if it is refused at once.
     *
     * @param change computes the state after the batch
     */
    private boolean append(AppendOrigin origin, Supplier<ByteBuffer> batch, UnaryOperator<S> change,
            Consumer<Errors> callback) {
        Write write = new Write(partition, shard, callback);
        committed();
        if (partition.isMoveCompleting() || uncommitted.size() >= MAX_UNCOMMITTED) {
            shard.execute(() -> write.report(Errors.COORDINATOR_NOT_AVAILABLE));
            return false;
        }
        partition.append(new ProduceRequest(batch.get(), origin, ProduceRequest.ALL,
                kind.appendTimeoutMs(), leaderEpoch, write));
        // The partition responds at once only when it refuses the batch. Otherwise the batch is in the log from here
        // on, or this broker does not lead any more.
        if (write.isDone)
            return false;
        newest = change.apply(newest);
        uncommitted.add(new Uncommitted<>(partition.log().nextOffset(), newest, write));
        return true;
    }

    /**
     * As {@link #append}, in as many batches as necessary; reports the first error. No batch follows one that is
     * refused, since later records may depend on it.
     */
    void appendInParts(List<R> records, Consumer<Errors> callback) {
        List<List<R>> parts = parts(records,
                partition.log().config().acceptance().maxMessageBytes());
        Consumer<Errors> each = new Consumer<>() {
            private int left = parts.size();
            private Errors first = Errors.NONE;

            @Override
            public void accept(Errors error) {
                if (first == Errors.NONE)
                    first = error;
                if (--left == 0)
                    callback.accept(first);
            }
        };
        boolean isRefused = false;
        for (List<R> part : parts) {
            if (isRefused)
                each.accept(Errors.NONE);
            else
                isRefused = !append(part, each);
        }
    }

    /** Deletes obsolete records, at most up to the high watermark. */
    void deleteRecords(long beforeOffset) {
        if (beforeOffset > partition.log().logStartOffset())
            partition.deleteRecords(beforeOffset, kind.appendTimeoutMs(), (error, _) -> {
                if (error != Errors.NONE)
                    LOG.debug("Failed to delete the records of {} below offset {}: {}", partition,
                            beforeOffset, error);
            });
    }

    /** Fails all pending appends, since the partition reports no further results that count. */
    void end(Errors why) {
        // Copied, because the callbacks call committed(), which removes elements.
        List<Uncommitted<S>> pending = List.copyOf(uncommitted);
        uncommitted.clear();
        pending.forEach(each -> each.write().report(why));
    }

    private static Errors translate(ProduceResult produceResult, Partition partition) {
        return switch (produceResult.error()) {
            case NONE -> Errors.NONE;
            // POLICY_VIOLATION: too many transactions are open.
            case NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND, REQUEST_TIMED_OUT,
                    POLICY_VIOLATION ->
                Errors.COORDINATOR_NOT_AVAILABLE;
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE -> Errors.MESSAGE_TOO_LARGE;
            case NOT_LEADER_OR_FOLLOWER, FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH, KAFKA_STORAGE_ERROR,
                    UNKNOWN_TOPIC_OR_PARTITION ->
                Errors.NOT_COORDINATOR;
            case INVALID_PRODUCER_EPOCH, TRANSACTION_COORDINATOR_FENCED -> produceResult.error();
            default -> unexpected(produceResult, partition);
        };
    }

    private static Errors unexpected(ProduceResult produceResult, Partition partition) {
        LOG.error("Failed to append the coordinator's records to {}: {} {}", partition, produceResult.error(),
                produceResult.message());
        return Errors.UNKNOWN_SERVER_ERROR;
    }

    // ---- encoding

    /** Builds one batch of all records. */
    private ByteBuffer batch(List<R> records, long timestampMs) {
        return batch(records, timestampMs, bytes -> MemoryRecords.builder(bytes, kind.compression(),
                TimestampType.CREATE_TIME, 0));
    }

    /** Builds one batch within a producer's transaction. The log does not check its sequence numbers. */
    private ByteBuffer batch(List<R> records, long timestampMs, long producerId, short producerEpoch) {
        return batch(records, timestampMs, bytes -> MemoryRecords.builder(bytes, RecordBatch.MAGIC,
                kind.compression(), TimestampType.CREATE_TIME, 0, timestampMs, producerId, producerEpoch, 0,
                true, NO_LEADER_EPOCH));
    }

    private ByteBuffer batch(List<R> records, long timestampMs,
            Function<ByteBuffer, MemoryRecordsBuilder> builders) {
        List<Packed> packed = new ArrayList<>(records.size());
        int bytes = RecordBatch.HEADER_BYTES;
        for (R record : records) {
            Packed each = pack(record);
            packed.add(each);
            bytes += each.bytes();
        }
        try (MemoryRecordsBuilder builder = builders.apply(ByteBuffer.allocate(bytes))) {
            for (Packed each : packed)
                builder.append(timestampMs, each.key(), each.value());
            return builder.build().buffer();
        }
    }

    /**
     * Splits records into parts of at most that many bytes, in order; only a part with a single record may be larger.
     */
    private List<List<R>> parts(List<R> records, int maxBytes) {
        List<List<R>> parts = new ArrayList<>();
        int begin = 0;
        int bytes = RecordBatch.HEADER_BYTES;
        for (int i = 0; i < records.size(); i++) {
            int more = pack(records.get(i)).bytes();
            if (i > begin && bytes + more > maxBytes) {
                parts.add(records.subList(begin, i));
                begin = i;
                bytes = RecordBatch.HEADER_BYTES;
            }
            bytes += more;
        }
        parts.add(records.subList(begin, records.size()));
        return parts;
    }

    private Packed pack(R record) {
        return new Packed(kind.format().key(record), kind.format().value(record));
    }
}
