package io.tidemark.replication.pages;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells which bytes of an open file can be read without waiting for the disk, and loads the others. It asks the system,
 * except about bytes that are in the tail or were confirmed a moment ago. If the system does not report what was just loaded, as on macOS
 * or ZFS, that is assumed to be cached for a while; so a reader always gets further after a load. Safe on any thread
 * that keeps the file open.
 */
public final class CachedPages {
    /** For so long the system's answer holds. A fetch asks about its records when it finds them and when it sends them. */
    public static final long CONFIRMED_NANOS = 50_000_000;

    /** For so long the outcome of a load holds, if the system does not confirm it. */
    public static final long ASSUMED_NANOS = 10_000_000_000L;

    /** The number of such outcomes that are kept. */
    private static final int MAX_ASSUMED = 64;

    /** A range of which the system has reported each page since a time. */
    private record ConfirmedRange(long from, long to, long nanos) {}

    /** A range that was loaded, or has failed to load. */
    private record AssumedRange(long from, long to, long nanos, @Nullable IOException failure) {}

    private final DiskFile file;
    private final Clock clock;
    private final ReadThreads threads;
    private final AtomicReference<List<AssumedRange>> assumed = new AtomicReference<>(List.of());
    private volatile @Nullable ConfirmedRange confirmed;
    private final AtomicLong loadedUntil = new AtomicLong();

    public CachedPages(DiskFile file, Clock clock, ReadThreads threads) {
        this.file = file;
        this.clock = clock;
        this.threads = threads;
    }

    /** The threads of the file's log directory. */
    public ReadThreads threads() {
        return threads;
    }

    /** Whether a position is before the end of the furthest load, so that its reader is probably far behind. */
    public boolean isBeforeLoaded(long position) {
        return position < loadedUntil.get();
    }

    /**
     * Returns the position of the first byte of a range that is not cached, or the end of the range.
     *
     * @throws IOException if a load of the range's first byte has just failed
     */
    public long cachedUntil(long from, long to) throws IOException {
        long inFileUntil = Math.min(to, file.bufferedFrom());
        for (long at = from; at < inFileUntil;) {
            long nowNanos = clock.monotonicNanos();
            at = reportedUntil(at, inFileUntil, nowNanos);
            if (at == inFileUntil)
                break;
            AssumedRange range = assumedAt(at, nowNanos);
            if (range == null || (range.failure != null && at > from))
                return at;
            if (range.failure != null)
                throw new IOException(range.failure.getMessage(), range.failure);
            at = range.to;
        }
        return to;
    }

    /** Pages that had to be loaded are always asked about: memory is short then, and backfills evict them. */
    private long reportedUntil(long from, long to, long nowNanos) throws IOException {
        ConfirmedRange known = confirmed;
        if (known == null || from < known.from || from > known.to || isBeforeLoaded(from)
                || nowNanos - known.nanos >= CONFIRMED_NANOS)
            known = new ConfirmedRange(from, from, nowNanos);
        if (to <= known.to)
            return to;
        long until = known.to + Math.max(0, file.cachedBytes(known.to, to - known.to));
        confirmed = new ConfirmedRange(known.from, until, known.nanos);
        return until;
    }

    /**
     * Returns whether a whole range is cached.
     *
     * @throws IOException if a load of its first missing byte has just failed
     */
    public boolean isCached(long from, long to) throws IOException {
        long missing = cachedUntil(from, to);
        return missing == to || (missing > from && cachedUntil(missing, to) == to);
    }

    private @Nullable AssumedRange assumedAt(long position, long nowNanos) {
        for (AssumedRange each : assumed.get()) {
            if (each.from <= position && position < each.to && nowNanos - each.nanos < ASSUMED_NANOS)
                return each;
        }
        return null;
    }

    /**
     * Reads a range into the page cache. Blocks.
     *
     * @return false if that has failed; {@link #isCached} throws the failure
     */
    public boolean load(long from, long to, ByteBuffer buffer) {
        return load(from, to, buffer, () -> {});
    }

    /** The same after a scan of the range, which may fail. What the scan has brought into the cache is not read again. */
    public boolean load(long from, long to, ByteBuffer buffer, Runnable scan) {
        loadedUntil.accumulateAndGet(to, Math::max);
        long at = from;
        try {
            // The kernel's read-ahead would continue on the shard that reads these pages next.
            file.disableReadAhead();
            scan.run();
            for (at += Math.max(0, file.cachedBytes(from, to - from)); at < to; at += buffer.capacity())
                file.read(buffer.clear().limit((int) Math.min(buffer.capacity(), to - at)), at);
            if (file.cachedBytes(from, to - from) < to - from)
                assume(from, to, null);
            return true;
        } catch (IOException e) {
            assume(from, at, null);
            assume(at, to, e);
            return false;
        }
    }

    /** As {@link #load}, for a range that may not fit into the cache: its reader proceeds even if parts are evicted. */
    public void loadOnce(long from, long to, ByteBuffer buffer) {
        if (load(from, to, buffer))
            assume(from, to, null);
    }

    private void assume(long from, long to, @Nullable IOException failure) {
        AssumedRange added = new AssumedRange(from, to, clock.monotonicNanos(), failure);
        assumed.updateAndGet(known -> Stream.concat(Stream.of(added), known.stream())
                .filter(each -> added.nanos - each.nanos < ASSUMED_NANOS).limit(MAX_ASSUMED).toList());
    }
}
