package io.tidemark.replication.log;

import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.record.BatchMemory;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import io.tidemark.replication.record.TimestampedOffset;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.jspecify.annotations.Nullable;

/**
 * Finds records by timestamp: the segment by its greatest timestamp, the position by the time index, the batch by its
 * header, and the record by decompressing that one batch. Owned by the log's thread; may block.
 *
 * <p>If a header lacks the greatest timestamp, it and the time index have that of the first record. The record may then
 * be in one of the batches before the one found, or at the end of a segment that seems to be too old.
 */
public final class TimestampLookup {
    /** The number of segments that are opened in one call to read their greatest timestamps. */
    static final int SEGMENTS_AT_ONCE = 16;

    /** The assumed maximal difference between the timestamps of a batch whose header lacks the greatest one. */
    private static final long MAX_BATCH_SPAN_MS = 10_000;

    /** The maximal number of such batches that are decompressed before the one that the search finds. */
    private static final int MAX_UNPACKED_BEFORE = 16;

    private final SegmentList segments;
    private final OffsetBounds offsets;
    private final LogAvailability availability;
    private final LogIntegrity integrity;

    public TimestampLookup(PartitionLog log) {
        LogParts parts = log.parts();
        this.segments = parts.segments();
        this.offsets = parts.offsets();
        this.availability = parts.availability();
        this.integrity = parts.integrity();
    }

    /** Reads the greatest timestamps of a few segments per call; returns whether all are known now. */
    public boolean readTimestamps() throws DamagedLogException {
        return availability.lookUp(this::readNextTimestamps);
    }

    /** Returns the first record with this timestamp or a later one, or null; may block. */
    public @Nullable TimestampedOffset firstAtOrAfter(long timestampMs) throws DamagedLogException {
        return availability.lookUp(() -> findFirst(timestampMs));
    }

    /** Returns the first record with the greatest timestamp of the log (KIP-734), or null; may block. */
    public @Nullable TimestampedOffset ofMaxTimestamp() throws DamagedLogException {
        return availability.lookUp(this::findNewest);
    }

    private boolean readNextTimestamps() throws IOException {
        int left = SEGMENTS_AT_ONCE;
        for (int i = 0; i < segments.count(); i++) {
            Segment segment = segments.get(i);
            if (segment.timestamps().isMaxKnown())
                continue;
            if (left-- == 0)
                return false;
            segment.timestamps().max();
        }
        return true;
    }

    private @Nullable TimestampedOffset findFirst(long timestampMs) throws IOException {
        for (int i = 0; i < segments.count(); i++) {
            Segment segment = segments.get(i);
            if (segment.writtenSize() == 0 || isOlder(segment, timestampMs))
                continue;
            TimestampedOffset found = search(segment, startOffset(segment, timestampMs), timestampMs, false);
            if (found != null)
                return found;
        }
        return null;
    }

    /** Returns the offset at which the search of a segment begins. */
    private long startOffset(Segment segment, long timestampMs) throws IOException {
        long from = segment.timeIndex().offsetBefore(timestampMs);
        if (lacksMaxTimestamp(segment, from))
            from = segment.timeIndex().offsetBefore(timestampMs - MAX_BATCH_SPAN_MS);
        return Math.max(offsets.logStartOffset(), from);
    }

    private static boolean isOlder(Segment segment, long timestampMs) throws IOException {
        long newest = segment.timestamps().max();
        return newest < timestampMs
                && (newest < timestampMs - MAX_BATCH_SPAN_MS
                        || !lacksMaxTimestamp(segment, segment.timestamps().offsetOfMax()));
    }

    /** Whether the batch with {@code offset} may contain a later record than its header shows. */
    private static boolean lacksMaxTimestamp(Segment segment, long offset) throws IOException {
        BatchScanner found = segment.find(offset);
        return found.position() < segment.writtenSize() && found.batch().lacksMaxTimestamp();
    }

    private @Nullable TimestampedOffset findNewest() throws IOException {
        Segment newest = null;
        for (int i = 0; i < segments.count(); i++) {
            Segment segment = segments.get(i);
            if (segment.writtenSize() == 0 || segment.timestamps().max() < 0)
                continue;
            if (newest == null || segment.timestamps().max() > newest.timestamps().max())
                newest = segment;
        }
        if (newest == null)
            return null;
        return search(newest, Math.max(offsets.logStartOffset(), newest.timestamps().offsetOfMax()),
                newest.timestamps().max(), true);
    }

    private long endOffset(Segment segment) {
        int next = segments.floor(segment.baseOffset()) + 1;
        return next == segments.count() ? offsets.logEndOffset() : segments.get(next).baseOffset();
    }

    private @Nullable TimestampedOffset search(Segment segment, long from, long timestampMs, boolean isNewest)
            throws IOException {
        return new Search(segment, from, timestampMs, isNewest).run();
    }

    /** A search in one segment, from an offset on. */
    private final class Search {
        private final Segment segment;
        private final long from;
        private final long timestampMs;
        private final boolean isNewest;
        private final BatchScanner scanner;

        /** The positions of the batches that may contain the record. */
        private final ArrayDeque<Integer> candidates = new ArrayDeque<>(2);

        /** @param isNewest whether to find the newest record of the batch, or the first that is new enough */
        Search(Segment segment, long from, long timestampMs, boolean isNewest) throws IOException {
            this.segment = segment;
            this.from = from;
            this.timestampMs = timestampMs;
            this.isNewest = isNewest;
            int start = segment.positionOf(from);
            this.scanner = BatchScanner.ofHeaders(segment.bytes(), segment.writtenSize(),
                    segment.files().environment().window()).seek(start);
        }

        @Nullable
        TimestampedOffset run() throws IOException {
            long next = Long.MAX_VALUE;
            for (; scanner.peek() == Found.BATCH; scanner.advance()) {
                int here = scanner.position();
                next = scanner.batch().nextOffset();
                boolean isNewEnough = scanner.batch().maxOrBaseTimestamp() >= timestampMs;
                if (isNewEnough || scanner.batch().lacksMaxTimestamp())
                    candidates.add(here);
                if (isNewEnough) {
                    TimestampedOffset found = searchCandidates();
                    if (found != null)
                        return found;
                    scanner.seek(here).peek();
                } else if (candidates.size() > MAX_UNPACKED_BEFORE) {
                    candidates.remove();
                }
            }
            if (scanner.position() < segment.writtenSize())
                throw segment.damaged(scanner, from);
            if (integrity.isGapless() && next < endOffset(segment))
                throw new DamagedLogException(new Damage(segment.path(), scanner.position(), next,
                        "the records from here to the next segment are missing"));
            return searchCandidates();
        }

        private @Nullable TimestampedOffset searchCandidates() throws IOException {
            TimestampedOffset found = null;
            while (found == null && !candidates.isEmpty()) found = searchBatchAt(candidates.remove());
            return found;
        }

        private @Nullable TimestampedOffset searchBatchAt(int position) throws IOException {
            if (scanner.seek(position).peek() != Found.BATCH || scanner.loadWhole() != Found.BATCH)
                throw segment.damaged(scanner, from);
            try {
                return searchRecords(new RecordBatch().wrap(whole(), 0), position);
            } catch (RecordBatchTooLargeException e) {
                return TimestampedOffset.atStartOf(scanner.batch(), offsets.logStartOffset());
            }
        }

        private @Nullable TimestampedOffset searchRecords(RecordBatch batch, int position)
                throws IOException {
            if (batch.recordCount() == 0)
                return null;
            BatchMemory.requireForCodec(batch);
            TimestampedOffset best = null;
            try (RecordInput in = new RecordInput(batch)) {
                for (int i = 0; i < batch.recordCount() && (best == null || isNewest); i++) {
                    in.next(Integer.MAX_VALUE);
                    in.skipRemaining();
                    best = better(best, new TimestampedOffset(in.timestampMs(),
                            batch.baseOffset() + in.offsetDelta(), batch.leaderEpoch()));
                }
            } catch (IOException | RuntimeException unreadable) {
                // A leader may have appended it without reading its records; decompressors throw any exception.
                throw new DamagedLogException(new Damage(segment.path(), position,
                        batch.baseOffset(), "its records cannot be read: " + unreadable));
            }
            return best;
        }

        private @Nullable TimestampedOffset better(@Nullable TimestampedOffset best,
                TimestampedOffset record) {
            boolean isBetter = record.timestampMs() >= timestampMs
                    && record.offset() >= offsets.logStartOffset()
                    && (best == null || record.timestampMs() > best.timestampMs());
            return isBetter ? record : best;
        }

        /** Returns the bytes of the current batch, which may exceed the window. */
        private ByteBuffer whole() throws IOException {
            RecordBatch batch = scanner.batch();
            ByteBuffer window = batch.buffer();
            int size = batch.sizeInBytes();
            if (window.limit() - batch.position() >= size)
                return window.slice(batch.position(), size);
            BatchMemory.require(size);
            ByteBuffer bytes = ByteBuffer.allocate(size);
            segment.bytes().read(bytes, scanner.position(), size);
            return bytes.flip();
        }
    }
}
