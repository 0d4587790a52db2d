package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.order.DecodedRecords;
import io.tidemark.broker.share.order.Decoders;
import io.tidemark.broker.share.partition.SourceLog.ReadResult;
import io.tidemark.common.budget.MemoryAccount;
import io.tidemark.common.port.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log of an ordered share partition through the broker's {@link Decoders}, one range at a time, and caches the
 * ranges that were used last. Owned by the shard.
 */
final class DecodedLog {
    private static final int MAX_RANGES = 64;

    /** A cache that is not used for so long gives its memory to other share partitions. */
    static final int IDLE_MS = 2_000;

    /** The pause after the threads had no room for a read. */
    private static final int BUSY_MS = 100;

    /** A read takes this part of the cache's share, so that there is room for the next one and for decompression. */
    private static final int READS_PER_SHARE = 6;
    private static final int MIN_READ_BYTES = 16 << 10;

    private final SourceLog log;
    private final Shard shard;
    private final Decoders decoders;
    private final Consumer<DecodedRecords> onUncached;
    private final Runnable onRead;

    /** The most recently used one is the last. */
    private final List<DecodedRecords> ranges = new ArrayList<>();

    /** Null while there are no ranges. */
    private @Nullable MemoryAccount memory;
    private Shard.Timer idleTimer = () -> {};
    private boolean isUsed;
    private boolean isReading;
    private boolean hasFailed;
    private boolean isClosed;

    /**
     * @param onUncached gets a range for which there is no room, before it is dropped
     * @param onRead called when a read has ended
     */
    DecodedLog(SourceLog log, Shard shard, Decoders decoders, Consumer<DecodedRecords> onUncached,
            Runnable onRead) {
        this.log = log;
        this.shard = shard;
        this.decoders = decoders;
        this.onUncached = onUncached;
        this.onRead = onRead;
    }

    /** Returns the cached range that covers an offset; null if there is none. */
    @Nullable
    DecodedRecords find(long offset) {
        for (int i = ranges.size() - 1; i >= 0; i--) {
            if (!ranges.get(i).covers(offset))
                continue;
            if (i < ranges.size() - 1)
                ranges.add(ranges.remove(i));
            isUsed = true;
            return ranges.getLast();
        }
        return null;
    }

    /** Whether the result of a read can be cached, if need be in the place of other ranges. */
    boolean canCache() {
        return !ranges.isEmpty() || decoders.hasRoomToCache();
    }

    /** Whether another range of the same size can be cached beside one. */
    boolean hasRoomBeside(DecodedRecords range) {
        return decoders.hasRoomToCache() && 2 * range.heapBytes() < decoders.shareBytes();
    }

    /**
     * Starts a read, unless one is in progress.
     *
     * @return null if one is in progress now, or else why none is
     */
    @Nullable
    ReadResult read(long offset, int offsets, boolean isReadCommitted) {
        if (isReading)
            return null;
        if (hasFailed) {
            hasFailed = false;
            return new ReadResult.Failed(Errors.KAFKA_STORAGE_ERROR);
        }
        ReadResult result = log.read(offset, offsets,
                (int) Math.max(MIN_READ_BYTES, decoders.shareBytes() / READS_PER_SHARE), isReadCommitted);
        if (!(result instanceof ReadResult.Found found))
            return result;
        Set<Long> skipped = found.batches().stream().filter(each -> !each.isDeliverable())
                .map(ReadBatch::first)
                .collect(Collectors.toSet());
        isReading = true;
        decoders.decode(found.region(), offset, base -> !skipped.contains(base), shard, this::onDecoded);
        return null;
    }

    private void onDecoded(Decoders.Result result) {
        if (isClosed)
            return;
        switch (result) {
            case Decoders.Result.Decoded(DecodedRecords range) -> {
                add(range);
                endRead();
            }
            case Decoders.Result.Busy _ -> shard.schedule(BUSY_MS, this::endRead);
            case Decoders.Result.Failed _ -> {
                hasFailed = true;
                endRead();
            }
        }
    }

    private void endRead() {
        isReading = false;
        onRead.run();
    }

    private void add(DecodedRecords range) {
        while (memory != null && (ranges.size() >= MAX_RANGES || !decoders.hasRoomToCache()
                || memory.bytes() + range.heapBytes() > decoders.shareBytes())) {
            ranges.removeFirst();
            account();
        }
        if (!decoders.hasRoomToCache()) {
            onUncached.accept(range);
            return;
        }
        ranges.add(range);
        isUsed = true;
        account();
    }

    void removeIf(Predicate<DecodedRecords> isObsolete) {
        if (ranges.removeIf(isObsolete))
            account();
    }

    private void account() {
        if (memory == null) {
            memory = decoders.openCache();
            idleTimer = shard.schedule(IDLE_MS, this::dropIfIdle);
        }
        memory.set(ranges.stream().mapToLong(DecodedRecords::heapBytes).sum());
        if (ranges.isEmpty()) {
            decoders.closeCache(memory);
            memory = null;
            idleTimer.cancel();
        }
    }

    private void dropIfIdle() {
        if (isUsed)
            idleTimer = shard.schedule(IDLE_MS, this::dropIfIdle);
        else
            removeIf(_ -> true);
        isUsed = false;
    }

    void close() {
        isClosed = true;
        removeIf(_ -> true);
    }
}
