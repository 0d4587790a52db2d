package io.tidemark.broker.scheduler;

import io.tidemark.broker.coordinator.AwaitedResponse;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.PendingFetch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the committed log of a partition in one leader epoch. The shard finds the records as it does for a consumer, and
 * an I/O thread parses them. Owned by the shard.
 */
final class ScheduleLog implements PendingFetch {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduleLog.class);
    private static final FetchReader READER = new FetchReader.Consumer(false, true);
    /** The pause before a retry when the I/O threads are at their limit. */
    private static final int RETRY_MS = 20;
    private static final int PARSE_TIMEOUT_MS = 60_000;
    /** With this many items, a read parses no further batch. That bounds the task in which the shard gets them. */
    private static final int MAX_ITEMS = 4_096;
    /** Each I/O thread keeps a buffer of up to this size, since scattered schedules make it read many large batches. */
    private static final int MAX_KEPT_BUFFER_BYTES = 2 << 20;
    private static final ThreadLocal<ByteBuffer> BUFFER = ThreadLocal
            .withInitial(() -> ByteBuffer.allocate(0));

    /** Turns batches into items. Called on an I/O thread, for one read. */
    @FunctionalInterface
    interface BatchParser<T> {
        /**
         * Parses a batch with records, which is valid only during the call.
         *
         * @return whether to continue with the next batch
         */
        boolean parse(RecordBatch batch, List<T> items) throws IOException;
    }

    /** The result of a read. */
    sealed interface ReadOutcome<T> {}

    /** @param nextOffset greater than the offset of the read; the log has no other records in between */
    record ParsedItems<T>(List<T> items, long nextOffset) implements ReadOutcome<T> {}

    record FailedRead<T>(String why) implements ReadOutcome<T> {}

    private final Partition partition;
    private final Shard shard;
    private final int leaderEpoch;
    private final Executor io;
    /** At most one for the replay, each lane and each listing. */
    private List<Runnable> waitingReads = new ArrayList<>();
    private boolean isWakeScheduled;
    private boolean isClosed;

    ScheduleLog(Partition partition, int leaderEpoch, Executor io) {
        this.partition = partition;
        this.shard = partition.shard();
        this.leaderEpoch = leaderEpoch;
        this.io = io;
        if (!partition.addPendingFetch(this))
            LOG.debug("The scheduler of {} polls its log, which has too many readers", partition.id());
    }

    /**
     * Reads at least one batch, as soon as the high watermark has passed it.
     *
     * @param callback called once in a later task of the shard, unless this log is closed before
     */
    <T> void read(long offset, int maxBytes, BatchParser<T> parser, Consumer<ReadOutcome<T>> callback) {
        if (isClosed)
            return;
        Runnable again = () -> read(offset, maxBytes, parser, callback);
        FetchedPartition fetched = partition
                .fetchAgain(
                        new PartitionFetch(READER, offset, leaderEpoch, PartitionFetch.NO_EPOCH, maxBytes),
                        true);
        LogRegion region = fetched.records();
        if (region != null)
            parseOnIo(region, offset, parser, response(callback), again);
        else if (fetched.error() == Errors.OFFSET_OUT_OF_RANGE && fetched.logStartOffset() > offset)
            response(callback).arrived(new ParsedItems<>(List.of(), fetched.logStartOffset()));
        else if (fetched.error() == Errors.CORRUPT_MESSAGE)
            response(callback)
                    .arrived(new FailedRead<>("no replica has an intact batch at offset " + offset));
        else
            waitingReads.add(again);
        if (fetched.isSearchUnfinished())
            wake();
    }

    private <T> AwaitedResponse<ReadOutcome<T>> response(Consumer<ReadOutcome<T>> callback) {
        return new AwaitedResponse<>(shard, PARSE_TIMEOUT_MS, outcome -> {
            if (!isClosed)
                callback.accept(outcome == null ? new FailedRead<>("the disk does not respond") : outcome);
        });
    }

    private <T> void parseOnIo(LogRegion region, long offset, BatchParser<T> parser,
            AwaitedResponse<ReadOutcome<T>> response, Runnable again) {
        try {
            io.execute(() -> response.arrived(parse(region, offset, parser)));
        } catch (RejectedExecutionException full) {
            region.release();
            response.cancel();
            shard.schedule(RETRY_MS, again);
        }
    }

    // ---- on an I/O thread

    private <T> ReadOutcome<T> parse(LogRegion region, long offset, BatchParser<T> parser) {
        List<T> items = new ArrayList<>();
        long next = offset;
        try {
            ByteBuffer bytes = contents(region);
            RecordBatch batch = new RecordBatch();
            boolean isWanted = true;
            for (int at = 0; isWanted && items.size() < MAX_ITEMS
                    && hasBatch(bytes, at); at += batch.sizeInBytes()) {
                if (!batch.wrap(bytes, at).isIntact())
                    return damaged(region.position() + at, next);
                isWanted = batch.recordCount() == 0 || parser.parse(batch, items);
                next = Math.max(next, batch.nextOffset());
            }
            return next > offset ? new ParsedItems<>(items, next) : damaged(region.position(), offset);
        } catch (IOException | RuntimeException e) {
            // Decompressors throw various exceptions for malformed data.
            return new FailedRead<>("failed to read the batch at offset " + next + ": " + e);
        } finally {
            region.release();
        }
    }

    private static ByteBuffer contents(LogRegion region) throws IOException {
        ByteBuffer bytes = BUFFER.get();
        if (bytes.capacity() < region.bytes())
            bytes = ByteBuffer.allocate(region.bytes());
        if (bytes.capacity() <= MAX_KEPT_BUFFER_BYTES)
            BUFFER.set(bytes);
        region.read(bytes.clear());
        return bytes.flip();
    }

    /** The last batch of a region may be partial. */
    private static boolean hasBatch(ByteBuffer bytes, int at) {
        int left = bytes.limit() - at;
        return left >= RecordBatch.HEADER_BYTES && new RecordBatch().wrap(bytes, at).sizeInBytes() <= left;
    }

    private <T> ReadOutcome<T> damaged(int position, long offset) {
        shard.dispatch(() -> {
            if (!isClosed)
                partition.repair(
                        new Damage(partition.log().directory(), position, offset, "the batch is corrupt"),
                        outcome -> LOG.debug("The repair of {} has ended: {}", partition.id(), outcome));
        }, () -> {});
        return new FailedRead<>("the batch at offset " + offset + " is damaged");
    }

    // ---- waiting

    /** Also called periodically, since a partition with too many pending fetches does not wake this one. */
    @Override
    public void wake() {
        if (isWakeScheduled || waitingReads.isEmpty())
            return;
        isWakeScheduled = true;
        shard.execute(() -> {
            isWakeScheduled = false;
            List<Runnable> reads = waitingReads;
            waitingReads = new ArrayList<>();
            reads.forEach(Runnable::run);
        });
    }

    void close() {
        isClosed = true;
        partition.removePendingFetch(this);
    }
}
