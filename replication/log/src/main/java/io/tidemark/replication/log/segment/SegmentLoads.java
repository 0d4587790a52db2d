package io.tidemark.replication.log.segment;

import static io.tidemark.replication.log.segment.SegmentVerification.CHUNK_BYTES;

import io.tidemark.replication.cold.CacheMiss;
import io.tidemark.replication.cold.ColdReads;
import io.tidemark.replication.cold.PageLoad;
import io.tidemark.replication.pages.CachedPages;
import io.tidemark.replication.pages.ReadPriority;
import io.tidemark.replication.record.SharedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Loads and verifies the records of a segment that are not cached, in the chunks of {@link SegmentVerification}. It reads
 * ahead of a reader that needs one chunk after the other, and gives up the chunks that a backfill has passed. Used
 * during attempts only; owned by the shard.
 */
final class SegmentLoads {
    /** The number of chunks that are loaded beyond the one that a reader is at. */
    static final int AHEAD_CHUNKS = 4;

    private record ChunkKey(SharedFile file, int chunk) {}

    private final Segment segment;
    private final ColdReads cold;

    /** The chunks that were loaded or queued, and that no reader has passed yet. */
    private final BitSet loaded = new BitSet();

    /** Those of them that a backfill has been given. */
    private final BitSet served = new BitSet();

    SegmentLoads(Segment segment) {
        this.segment = segment;
        this.cold = segment.files().environment().coldReads();
    }

    /** Returns how far a range can be read and verified now, at least to {@code needed}, and loads the rest. */
    int cachedUntil(int from, int needed, int to) throws IOException {
        passBefore(from / CHUNK_BYTES);
        int last = (to - 1) / CHUNK_BYTES;
        int chunk = from / CHUNK_BYTES;
        while (chunk <= last && isReady(chunk, from, to)) chunk++;
        int ready = (int) Math.min(to, (long) chunk * CHUNK_BYTES);
        if (chunk <= last) {
            cold.load(keyOf(chunk), prepare(chunk, from));
            readAhead(chunk + 1, Math.min(last, chunk + AHEAD_CHUNKS));
        }
        if (ready < needed)
            throw new CacheMiss();
        if (loaded.get(chunk - 1) && from > 0)
            readAhead(chunk, chunk - 1 + AHEAD_CHUNKS);
        for (int each = from / CHUNK_BYTES; each < chunk && cold.priority() == ReadPriority.BACKFILL; each++)
            served.set(each, loaded.get(each));
        return ready;
    }

    /** Gives up the chunks right before one that a reader has reached: it has received them. */
    void passBefore(int chunk) {
        for (int each = chunk - 1; each >= 0 && served.get(each); each--) {
            served.clear(each);
            loaded.clear(each);
            cold.passed(segment.path(), (long) each * CHUNK_BYTES, CHUNK_BYTES);
        }
    }

    /** Whether a chunk's part of a range is cached; all of the chunk, if that must be verified first. */
    private boolean isReady(int chunk, int from, int to) throws IOException {
        int start = chunk * CHUNK_BYTES;
        CachedPages pages = Objects.requireNonNull(segment.openLog(false).pages());
        return needsVerification(chunk, from) ? pages.isCached(start, endOf(chunk))
                : pages.isCached(Math.max(start, from), Math.min(endOf(chunk), to));
    }

    private boolean needsVerification(int chunk, int from) {
        return Math.max(from, chunk * CHUNK_BYTES) < segment.verifiedFrom()
                && !segment.verification().isVerified(chunk);
    }

    private void readAhead(int first, int last) throws IOException {
        int end = Math.min(last + 1, Math.ceilDiv(segment.writtenSize(), CHUNK_BYTES));
        for (int chunk = first; chunk < end && cold.needsReadAhead(); chunk++) {
            if (!loaded.get(chunk) && !isReady(chunk, 0, Integer.MAX_VALUE))
                cold.loadAhead(keyOf(chunk), prepare(chunk, 0));
        }
    }

    private Supplier<PageLoad> prepare(int chunk, int from) throws IOException {
        int end = endOf(chunk);
        if (end < segment.writtenSize())
            segment.distrustBefore(end);
        SegmentVerification.ChunkCheck check = needsVerification(chunk, from)
                ? segment.verification().prepare(chunk) : null;
        int start = Math.max(chunk * CHUNK_BYTES, check == null ? from : 0);
        SharedFile file = segment.openLog(false);
        return () -> {
            loaded.set(chunk);
            return new ChunkLoad(file.retain(), start, end, check);
        };
    }

    private ChunkKey keyOf(int chunk) throws IOException {
        return new ChunkKey(segment.openLog(false), chunk);
    }

    private int endOf(int chunk) {
        return segment.verification().chunkEnd(chunk);
    }

    private record ChunkLoad(SharedFile file, int from, int to,
            SegmentVerification.@Nullable ChunkCheck check) implements PageLoad {
        @Override
        public void run(ByteBuffer buffer) {
            Objects.requireNonNull(file.pages()).load(from, to, buffer, () -> {
                if (check != null)
                    check.run(file.file(), buffer);
            });
            file.release();
        }

        @Override
        public void complete() {
            if (check != null)
                check.complete();
        }
    }
}
