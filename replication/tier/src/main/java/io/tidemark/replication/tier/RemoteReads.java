package io.tidemark.replication.tier;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.IoSupplier;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.StoreHealth;
import io.tidemark.replication.objectstore.Transfers;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.SharedFile;
import io.tidemark.replication.record.TimestampedOffset;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.tier.SegmentIndex.Chunk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads records from the store for the partitions of one shard. Downloaded chunks stay in a cache on the local disk for a
 * while, and each is downloaded once for all readers. A reader that finds nothing here is called when it can read again.
 * One that needs a damaged part gets an error ({@link DamagedSegments}). Owned by the shard, which it never blocks.
 */
public final class RemoteReads {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteReads.class);

    /** How many downloads run or wait at a time; other readers ask again later. */
    private static final int MAX_DOWNLOADS = 32;

    /** How long nobody tries to download an object again after a failure, in milliseconds. */
    private static final long RETRY_MS = 1_000;

    /** How many chunks are downloaded ahead of a reader, as far as the cache has room for that. */
    private static final int READ_AHEAD = 4;
    private static final int SCRATCH_BYTES = 6 << 10;

    /**
     * The node's parts that all shards share.
     *
     * @param executor runs downloads; it may reject them
     * @param cacheBytes the size of a shard's cache, which may change
     * @param limit limits the bytes per second that the node downloads
     */
    public record Settings(ObjectStore store, StoreHealth health, Executor executor, CacheFiles files,
            LongSupplier cacheBytes, BackgroundCopyThrottle limit) {}

    /**
     * What a reader gets.
     *
     * @param region the batches, which it releases; null if there are none
     * @param aborted the aborted transactions with records there
     */
    public record Found(@Nullable LogRegion region, List<AbortedTransaction> aborted) {
        /** The first batch is larger than the reader's limit. */
        static final Found TOO_LARGE = new Found(null, List.of());

        /** The store has no record from the offset on. */
        static final Found AT_END = new Found(null, List.of());

        /** The objects with the records are missing or damaged. */
        static final Found DAMAGED = new Found(null, List.of());

        /** Whether the objects with the records are missing or damaged. */
        @SuppressWarnings("ReferenceEquality") // There is one.
        public boolean isDamaged() {
            return this == DAMAGED;
        }

        /** Whether the store has no record from the offset on. */
        @SuppressWarnings("ReferenceEquality") // There is one.
        public boolean isAtEnd() {
            return this == AT_END;
        }
    }

    /** A chunk of a segment, or with the number {@link SegmentPart#INDEX} its index. */
    private record Source(String folder, RemoteSegment segment, int chunk) {
        static Source indexOf(String folder, RemoteSegment segment) {
            return new Source(folder, segment, SegmentPart.INDEX);
        }

        SegmentPart part() {
            return new SegmentPart(segment, chunk);
        }
    }

    /**
     * A download that runs, or a load from the local disk.
     *
     * @param bytes how much it will add to the page cache
     * @param readers who is called afterwards
     */
    private record Download(int bytes, Set<Runnable> readers) {}

    private final Shard shard;
    private final Clock clock;
    private final Settings settings;
    private final Transfers transfers;
    private final ByteBuffer scratch = ByteBuffer.allocateDirect(SCRATCH_BYTES);
    /** Keeps the result of each download that can run, so that its readers find it. */
    private final IndexCache<Source> indexes;
    private final ChunkCache<Source> chunks;
    private final Map<Source, Download> downloads = new HashMap<>();

    /** The damage of each partition that this shard leads, by its folder. */
    private final Map<String, DamagedSegments> damage = new HashMap<>();

    /** Readers that are called again after a pause, or one by one as downloads end. */
    private final SequencedSet<Runnable> waiting = new LinkedHashSet<>();
    private boolean isRetryScheduled;

    public RemoteReads(Shard shard, Clock clock, Settings settings) {
        this.shard = shard;
        this.clock = clock;
        this.settings = settings;
        this.transfers = new Transfers(shard, settings.executor, settings.health);
        this.indexes = new IndexCache<>(shard, MAX_DOWNLOADS);
        this.chunks = new ChunkCache<>(transfers, settings.cacheBytes);
    }

    CacheFiles files() {
        return settings.files;
    }

    /** Runs work on the threads for downloads. */
    Transfers transfers() {
        return transfers;
    }

    void register(String folder, DamagedSegments segments) {
        damage.put(folder, segments);
    }

    void unregister(String folder, DamagedSegments segments) {
        damage.remove(folder, segments);
    }

    private boolean isDamaged(Source source) {
        DamagedSegments known = damage.get(source.folder);
        return known != null && known.contains(source.part());
    }

    /**
     * Finds the batches from the one with {@code offset} on.
     *
     * @param folder the folder of the partition's objects
     * @param localStart the first offset on the leader's disk
     * @param reader called when it can read again, after a download that it needs; the same object each time
     * @return null if they must be downloaded first
     */
    public @Nullable Found read(String folder, RemoteLog log, long localStart, PartitionFetch fetch,
            boolean atLeastOneBatch, Runnable reader) {
        long offset = fetch.fetchOffset();
        List<RemoteSegment> segments = log.between(offset, localStart);
        for (int i = 0; i < segments.size(); i++) {
            SegmentIndex index = index(folder, segments.get(i), reader);
            if (index == null)
                return isDamaged(Source.indexOf(folder, segments.get(i))) ? Found.DAMAGED : null;
            Source source = new Source(folder, segments.get(i), index.chunkWith(offset));
            if (source.chunk == index.chunks().size())
                continue;
            RemoteChunk chunk = chunk(source, index, log, reader);
            readAhead(folder, log, segments.subList(i, segments.size()), source.chunk + 1);
            if (chunk == null)
                return isDamaged(source) ? Found.DAMAGED : null;
            if (chunk.endOffset() > offset)
                return isLoaded(source, chunk, reader)
                        ? read(source, index, chunk, fetch, atLeastOneBatch, reader) : null;
        }
        return Found.AT_END;
    }

    private @Nullable Found read(Source source, SegmentIndex index, RemoteChunk chunk, PartitionFetch fetch,
            boolean atLeastOneBatch, Runnable reader) {
        long offset = fetch.fetchOffset();
        try {
            LogRegion region = chunk.find(offset, fetch.maxBytes(), atLeastOneBatch, scratch.clear());
            if (region == null)
                return Found.TOO_LARGE;
            if (chunk.endsWith(region))
                chunks.passed(chunk);
            return new Found(region, index.aborted().stream()
                    .filter(each -> each.lastOffset() >= offset && each.firstOffset() < region.endOffset())
                    .toList());
        } catch (IOException e) {
            drop(source, e);
            retry(reader);
            return null;
        }
    }

    /** Begins to download what follows, from a chunk of the first of these segments on. */
    private void readAhead(String folder, RemoteLog log, List<RemoteSegment> segments, int firstChunk) {
        int left = READ_AHEAD;
        for (int i = 0; i < Math.min(segments.size(), READ_AHEAD + 1) && left > 0; i++) {
            SegmentIndex index = index(folder, segments.get(i), null);
            if (index == null)
                return;
            for (int number = i == 0 ? firstChunk : 0; number < index.chunks().size()
                    && left > 0; number++, left--) {
                Source source = new Source(folder, segments.get(i), number);
                if (chunks.get(source) != null || downloads.containsKey(source))
                    continue;
                if (index.chunks().get(number).size() > roomAhead())
                    return;
                download(source, index, log, null);
            }
        }
    }

    private long roomAhead() {
        return chunks.roomAhead() - downloads.values().stream().mapToLong(Download::bytes).sum();
    }

    /** Removes a chunk that the local disk cannot read; it is downloaded again. */
    private void drop(Source source, IOException cause) {
        LOG.warn("{}{} cannot be read from the cache for remote storage: {}", source.folder,
                source.segment.name(),
                cause.toString());
        chunks.remove(source);
    }

    /**
     * Finds the first record with this timestamp or a later one in the segments that begin below {@code localStart}.
     *
     * @param reader as for {@link #read}
     * @return null if there is none; {@link FoundOffset#PENDING} if something must be downloaded first
     */
    public @Nullable FoundOffset find(String folder, RemoteLog log, long localStart, long timestampMs,
            Runnable reader) {
        for (RemoteSegment each : log.between(log.startOffset(), localStart)) {
            FoundOffset found = each.maxTimestampMs() < timestampMs ? null
                    : find(folder, log, each, timestampMs, reader);
            if (found != null)
                return found;
        }
        return null;
    }

    private @Nullable FoundOffset find(String folder, RemoteLog log, RemoteSegment segment, long timestampMs,
            Runnable reader) {
        SegmentIndex index = index(folder, segment, reader);
        if (index == null)
            return unavailable(Source.indexOf(folder, segment));
        for (int i = index.chunkWith(log.startOffset()); i < index.chunks().size(); i++) {
            if (index.chunks().get(i).maxTimestampMs() < timestampMs)
                continue;
            Source source = new Source(folder, segment, i);
            RemoteChunk chunk = chunk(source, index, log, reader);
            if (chunk == null)
                return unavailable(source);
            if (!isLoaded(source, chunk, reader))
                return FoundOffset.PENDING;
            try {
                TimestampedOffset found = chunk.find(log.startOffset(), timestampMs);
                if (found != null)
                    return FoundOffset.of(found.timestampMs(), found.offset(), found.leaderEpoch());
            } catch (IOException e) {
                drop(source, e);
                retry(reader);
                return FoundOffset.PENDING;
            }
        }
        return null;
    }

    private FoundOffset unavailable(Source source) {
        return isDamaged(source) ? FoundOffset.failed(Errors.CORRUPT_MESSAGE) : FoundOffset.PENDING;
    }

    // ---- the cache

    /** Returns the index of a segment, or null if it must be downloaded first. */
    private @Nullable SegmentIndex index(String folder, RemoteSegment segment, @Nullable Runnable reader) {
        Source source = Source.indexOf(folder, segment);
        SegmentIndex known = indexes.get(source);
        if (known == null)
            download(source, 0, reader, () -> SegmentIndex.read(settings.store, folder, segment),
                    read -> indexes.add(source, read));
        return known;
    }

    /** Returns a chunk, or null if it must be downloaded first. */
    private @Nullable RemoteChunk chunk(Source source, SegmentIndex index, RemoteLog log, Runnable reader) {
        RemoteChunk known = chunks.get(source);
        if (known == null)
            download(source, index, log, reader);
        return known;
    }

    private void download(Source source, SegmentIndex index, RemoteLog log, @Nullable Runnable reader) {
        download(source, index.chunks().get(source.chunk).size(), reader,
                () -> downloadChunk(source, index, log.startOffset()), read -> chunks.add(source, read));
    }

    private RemoteChunk downloadChunk(Source source, SegmentIndex index, long logStartOffset)
            throws IOException {
        Chunk part = index.chunks().get(source.chunk);
        ByteBuffer memory = settings.files.borrowBuffer(part.size());
        try {
            DownloadedBatches batches = DownloadedBatches.read(settings.store, source.folder, source.part(),
                    index,
                    logStartOffset, memory);
            settings.limit.copied(part.size());
            settings.health.fetched(part.size());
            return cache(batches);
        } finally {
            settings.files.giveBack(memory);
        }
    }

    /** A missing file of the cache must not look like a missing object. */
    private RemoteChunk cache(DownloadedBatches batches) throws IOException {
        try {
            return RemoteChunk.write(settings.files, batches);
        } catch (NoSuchFileException e) {
            throw new IOException(
                    "Failed to create " + e.getFile() + ": the directory of the cache is missing", e);
        }
    }

    /** Returns whether the shard can read a chunk; if not, it is loaded from the local disk. */
    private boolean isLoaded(Source source, RemoteChunk chunk, @Nullable Runnable reader) {
        if (chunk.isLoaded())
            return true;
        if (mayStart(source, chunk.size(), reader, false)) {
            RemoteChunk.Copy copy = chunk.copy();
            copy.file().retain();
            transfers.execute(() -> load(source, copy));
        }
        return false;
    }

    /** Blocks. Its outcome does not count for the health of the store. */
    private void load(Source source, RemoteChunk.Copy copy) {
        try {
            SharedFile inMemory = copy.load(settings.files);
            shard.execute(() -> ended(source, () -> chunks.load(source, inMemory)));
        } catch (IOException e) {
            shard.execute(() -> ended(source, () -> drop(source, e)));
        }
    }

    // ---- downloads

    private <T> void download(Source source, int bytes, @Nullable Runnable reader, IoSupplier<T> work,
            Consumer<T> keep) {
        if (isDamaged(source)
                || !mayStart(source, bytes, reader, settings.limit.waitMs(clock.monotonicNanos()) > 0))
            return;
        transfers.run(() -> unlessDamaged(work),
                found -> found.ifPresentOrElse(result -> ended(source, () -> keep.accept(result)),
                        () -> suspect(source)),
                _ -> failed(source));
    }

    /** A missing or damaged object is no outage of the store. Blocks. */
    private static <T> Optional<T> unlessDamaged(IoSupplier<T> work) throws IOException {
        try {
            return Optional.of(work.run());
        } catch (DamagedObjectException | NoSuchFileException e) {
            return Optional.empty();
        }
    }

    private void suspect(Source source) {
        DamagedSegments known = damage.get(source.folder);
        if (known != null)
            known.suspect(source.part());
        failed(source);
    }

    /** Makes a reader wait for a download, and returns whether the caller must start that. */
    private boolean mayStart(Source source, int bytes, @Nullable Runnable reader, boolean isThrottled) {
        boolean isNew = !downloads.containsKey(source);
        if (isNew && (isThrottled || downloads.size() >= MAX_DOWNLOADS)) {
            if (reader != null)
                retry(reader);
            return false;
        }
        Download running = downloads.computeIfAbsent(source, _ -> new Download(bytes, new LinkedHashSet<>()));
        if (reader != null)
            running.readers.add(reader);
        return isNew;
    }

    /** Calls a reader again later, once however often it has asked meanwhile. */
    private void retry(Runnable reader) {
        if (!isRetryScheduled)
            shard.schedule(RETRY_MS, () -> {
                isRetryScheduled = false;
                List<Runnable> all = List.copyOf(waiting);
                waiting.clear();
                all.forEach(Runnable::run);
            });
        isRetryScheduled = true;
        waiting.add(reader);
    }

    /** Lets the download count as running for a while, so that nobody repeats it at once. */
    private void failed(Source source) {
        shard.schedule(RETRY_MS, () -> ended(source, () -> {}));
    }

    private void ended(Source source, Runnable result) {
        result.run();
        Download ended = downloads.remove(source);
        if (ended != null)
            new ArrayList<>(ended.readers).forEach(Runnable::run);
        if (!waiting.isEmpty())
            waiting.removeFirst().run();
    }
}
