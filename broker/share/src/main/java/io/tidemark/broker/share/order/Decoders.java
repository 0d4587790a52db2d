package io.tidemark.broker.share.order;

import io.tidemark.common.budget.MemoryAccount;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ThreadKeys;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.AsyncSemaphore;
import io.tidemark.replication.record.BatchMemory;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.MemoryFile;
import io.tidemark.replication.record.SharedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads and the memory that all ordered share partitions of a broker use for decompressed records. No delivery
 * waits for this memory: without it, a consumer gets whole batches from the log. Thread-safe.
 */
public final class Decoders implements MetricSource {
    private static final Logger LOG = LoggerFactory.getLogger(Decoders.class);

    /** The bits of a key's hash. The others mark records without a key, or with an unknown one. */
    public static final int HASH_BITS = 62;

    /** The caches may take this part of the heap, and so may the unsent responses. */
    private static final int HEAP_SHARE = 32;

    /** The most that one share partition caches. */
    private static final long MAX_SHARE_BYTES = 8 << 20;

    /** The result of {@link #decode}. */
    public sealed interface Result {
        record Decoded(DecodedRecords records) implements Result {}

        /** The threads have too much other work. */
        record Busy() implements Result {}

        /** The log cannot be read. */
        record Failed() implements Result {}
    }

    private final Executor io;
    private final AsyncSemaphore threads;
    private final long hashMask;
    private final MemoryBudget cached;
    private final MemoryBudget unsent;
    private final AtomicInteger caches = new AtomicInteger();
    private final LongAdder decodedBytes = new LongAdder();
    private final LongAdder uncutDeliveries = new LongAdder();

    /**
     * @param io threads that may block
     * @param maxThreads how many of them decode at once; share partitions take turns
     * @param maxBytes the limit for all caches, and also that for all responses that are not sent yet
     */
    public Decoders(Executor io, int maxThreads, long maxBytes, int hashBits) {
        this.io = io;
        threads = new AsyncSemaphore(maxThreads);
        hashMask = (1L << hashBits) - 1;
        cached = new MemoryBudget(maxBytes);
        unsent = new MemoryBudget(maxBytes);
    }

    /** Returns the decoders of a node, which leave at least half of its I/O threads to other work. */
    public static Decoders of(NodeConfig config, Executor io) {
        long maxBytes = Runtime.getRuntime().maxMemory() / HEAP_SHARE;
        int maxThreads = Math.clamp(maxBytes / RecordDecoder.MAX_BYTES, 1,
                config.get(ThreadKeys.NUM_DISK_THREADS) / 2);
        return new Decoders(io, maxThreads, maxBytes, HASH_BITS);
    }

    /**
     * Decodes the records of whole batches from an offset on. A caller waits for one result at a time.
     *
     * @param region is released
     * @param isDeliverable returns whether the group gets the batch with a base offset; called on any thread
     * @param callback called once, in a task of the shard
     */
    public void decode(LogRegion region, long from, LongPredicate isDeliverable, Shard shard,
            Consumer<Result> callback) {
        threads.acquire(shard, () -> {
            try {
                io.execute(() -> finish(region, decode(region, from, isDeliverable), shard, callback));
            } catch (RejectedExecutionException full) {
                finish(region, new Result.Busy(), shard, callback);
            }
        });
    }

    private Result decode(LogRegion region, long from, LongPredicate isDeliverable) {
        if (region.bytes() > BatchMemory.MAX_BYTES)
            return new Result.Decoded(DecodedRecords.unknown(from));
        try {
            ByteBuffer batches = region.copy();
            decodedBytes.add(region.bytes());
            return new Result.Decoded(new RecordDecoder(from, hashMask).decode(batches, isDeliverable));
        } catch (IOException e) {
            LOG.error("Failed to read the records from offset {} for a share group: {}", from, e.toString());
            return new Result.Failed();
        }
    }

    /** The permit is held until the shard has the result, so that results do not pile up behind a busy shard. */
    private void finish(LogRegion region, Result result, Shard shard, Consumer<Result> callback) {
        region.release();
        try {
            shard.execute(() -> {
                threads.release();
                callback.accept(result);
            });
        } catch (Shard.ShardClosedException stopping) {
            threads.release();
        }
    }

    // ---- memory

    /** Returns the account of a new cache, which ends with {@link #closeCache}. */
    public MemoryAccount openCache() {
        caches.incrementAndGet();
        return new MemoryAccount(cached);
    }

    public void closeCache(MemoryAccount account) {
        account.close();
        caches.decrementAndGet();
    }

    /** Returns the size of a cache if all are equal. */
    public long shareBytes() {
        return Math.min(MAX_SHARE_BYTES, cached.limitBytes() / Math.max(1, caches.get()));
    }

    public boolean hasRoomToCache() {
        return cached.usedBytes() < cached.limitBytes();
    }

    public boolean hasRoomToCut() {
        return unsent.usedBytes() < unsent.limitBytes();
    }

    /** Returns batches as a region, whose memory counts until it is released. */
    public LogRegion toRegion(CutBatches batches, long endOffset) {
        ByteBuffer bytes = batches.build();
        int size = bytes.limit();
        unsent.add(size);
        return new LogRegion(new SharedFile(new MemoryFile(bytes, () -> unsent.add(-size))), 0, size,
                endOffset);
    }

    /** Counts a delivery of whole batches. */
    public void countUncut() {
        uncutDeliveries.increment();
    }

    /** Returns the memory of all caches and unsent responses. */
    public long usedBytes() {
        return cached.usedBytes() + unsent.usedBytes();
    }

    @Override
    public void addTo(MetricPage page) {
        page.counter("tidemark_share_ordering_read_bytes_total",
                "Bytes of batches that were read to find their keys, or to cut them down.")
                .add(decodedBytes.sum());
        page.gauge("tidemark_share_ordering_memory_bytes",
                "The heap of decompressed records for ordered share groups.").add(usedBytes());
        page.counter("tidemark_share_ordering_uncut_deliveries_total",
                "Deliveries to ordered share groups whose batches were not cut down.")
                .add(uncutDeliveries.sum());
    }
}
