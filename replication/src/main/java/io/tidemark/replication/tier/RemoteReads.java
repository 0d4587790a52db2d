package io.tidemark.replication.tier;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.SharedFile;
import io.tidemark.replication.record.TimestampedOffset;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.tier.SegmentIndex.Chunk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads records from the store for the partitions of one shard. Downloaded chunks stay in a cache on the local disk for a
 * while, and each is downloaded once for all readers. A reader that finds nothing here is called when it can read again.
 * Owned by the shard, which it never blocks.
 */
public final class RemoteReads {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteReads.class);

    /** How many indexes of segments are kept: some 10 KiB each. */
    private static final int MAX_INDEXES = 1_000;

    /** How many downloads run or wait at a time; other readers ask again later. */
    private static final int MAX_DOWNLOADS = 32;

    /** How long nobody tries to download an object again after a failure, in milliseconds. */
    private static final long RETRY_MS = 1_000;

    /** How many chunks are downloaded ahead of a reader, as far as the cache has room for that. */
    private static final int READ_AHEAD = 4;
    private static final int SCRATCH_BYTES = 6 << 10;
    private static final int INDEX = -1;
    private static final int LOAD_FACTOR_ENTRIES = 16;
    private static final float LOAD_FACTOR = 0.75f;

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

        /** Whether the store has no record from the offset on. */
        @SuppressWarnings("ReferenceEquality") // There is one.
        public boolean isAtEnd() {
            return this == AT_END;
        }
    }

    /** A chunk of a segment, or with the number {@link #INDEX} its index. */
    private record Source(String folder, RemoteSegment segment, int chunk) {}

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
    private final Map<Source, SegmentIndex> indexes = new LinkedHashMap<>(LOAD_FACTOR_ENTRIES, LOAD_FACTOR,
            true);
    private final ChunkCache<Source> chunks;
    private final Map<Source, Download> downloads = new HashMap<>();

    /** Readers that are called again after a pause. */
    private final Set<Runnable> waiting = new LinkedHashSet<>();
    private @Nullable Source lastMissing;

    public RemoteReads(Shard shard, Clock clock, Settings settings) {
        this.shard = shard;
        this.clock = clock;
        this.settings = settings;
        this.transfers = new Transfers(shard, settings.executor, settings.health);
        this.chunks = new ChunkCache<>(transfers, settings.cacheBytes);
    }

    CacheFiles files() {
        return settings.files;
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
                return null;
            Source source = new Source(folder, segments.get(i), index.chunkWith(offset));
            if (source.chunk == index.chunks().size())
                continue;
            RemoteChunk chunk = chunk(source, index, reader);
            readAhead(folder, segments.subList(i, segments.size()), source.chunk + 1);
            if (chunk == null)
                return null;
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
    private void readAhead(String folder, List<RemoteSegment> segments, int firstChunk) {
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
                download(source, index, null);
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
     * @return empty if there is none; null if something must be downloaded first
     */
    @SuppressWarnings("NullableOptional") // "Not known yet" is not "none".
    public @Nullable Optional<TimestampedOffset> find(String folder, RemoteLog log, long localStart,
            long timestampMs) {
        for (RemoteSegment each : log.between(log.startOffset(), localStart)) {
            if (each.maxTimestampMs() < timestampMs)
                continue;
            Optional<TimestampedOffset> found = find(folder, each, log.startOffset(), timestampMs);
            if (found == null || found.isPresent())
                return found;
        }
        return Optional.empty();
    }

    @SuppressWarnings("NullableOptional") // As above.
    private @Nullable Optional<TimestampedOffset> find(String folder, RemoteSegment segment, long offset,
            long timestampMs) {
        SegmentIndex index = index(folder, segment, null);
        if (index == null)
            return null;
        for (int i = index.chunkWith(offset); i < index.chunks().size(); i++) {
            if (index.chunks().get(i).maxTimestampMs() < timestampMs)
                continue;
            Source source = new Source(folder, segment, i);
            RemoteChunk chunk = chunk(source, index, null);
            if (chunk == null || !isLoaded(source, chunk, null))
                return null;
            try {
                TimestampedOffset found = chunk.find(offset, timestampMs);
                if (found != null)
                    return Optional.of(found);
            } catch (IOException e) {
                drop(source, e);
                return null;
            }
        }
        return Optional.empty();
    }

    // ---- the cache

    /** Returns the index of a segment, or null if it must be downloaded first. */
    private @Nullable SegmentIndex index(String folder, RemoteSegment segment, @Nullable Runnable reader) {
        Source source = new Source(folder, segment, INDEX);
        SegmentIndex known = indexes.get(source);
        if (known == null)
            download(source, 0, reader, () -> SegmentIndex.read(settings.store, folder, segment),
                    read -> add(source, read));
        return known;
    }

    private void add(Source source, SegmentIndex index) {
        indexes.put(source, index);
        if (indexes.size() > MAX_INDEXES)
            indexes.remove(indexes.keySet().iterator().next());
    }

    /** Returns a chunk, or null if it must be downloaded first. */
    private @Nullable RemoteChunk chunk(Source source, SegmentIndex index, @Nullable Runnable reader) {
        RemoteChunk known = chunks.get(source);
        if (known == null)
            download(source, index, reader);
        return known;
    }

    private void download(Source source, SegmentIndex index, @Nullable Runnable reader) {
        Chunk part = index.chunks().get(source.chunk);
        download(source, part.size(), reader, () -> download(source, part),
                read -> chunks.add(source, read));
    }

    private RemoteChunk download(Source source, Chunk part) throws IOException {
        ByteBuffer memory = settings.files.borrowBuffer(part.size());
        try {
            DownloadedBatches batches = DownloadedBatches.read(settings.store, source.folder, source.segment,
                    part, memory);
            settings.limit.copied(part.size());
            settings.health.fetched(part.size());
            return RemoteChunk.write(settings.files, batches);
        } finally {
            settings.files.giveBack(memory);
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

    private <T> void download(Source source, int bytes, @Nullable Runnable reader, Transfers.Work<T> work,
            Consumer<T> keep) {
        if (mayStart(source, bytes, reader, settings.limit.waitMs(clock.monotonicNanos()) > 0))
            transfers.run(work, result -> ended(source, () -> keep.accept(result)),
                    failure -> failed(source, failure));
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
        if (waiting.isEmpty())
            shard.schedule(RETRY_MS, () -> {
                List<Runnable> all = List.copyOf(waiting);
                waiting.clear();
                all.forEach(Runnable::run);
            });
        waiting.add(reader);
    }

    /**
     * Lets the download count as running for a while, so that nobody repeats it at once. An object that is missing once is
     * no trouble: retention or compaction may just have deleted it.
     */
    private void failed(Source source, IOException cause) {
        shard.schedule(RETRY_MS, () -> ended(source, () -> {}));
        if (!(cause instanceof NoSuchFileException))
            return;
        if (source.equals(lastMissing))
            settings.health.failed(new DamagedObjectException(
                    "the objects of the segment " + source.folder + source.segment.name() + " are missing"));
        lastMissing = source;
    }

    private void ended(Source source, Runnable result) {
        result.run();
        Download ended = downloads.remove(source);
        if (ended != null)
            new ArrayList<>(ended.readers).forEach(Runnable::run);
    }
}
