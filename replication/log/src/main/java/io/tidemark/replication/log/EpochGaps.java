package io.tidemark.replication.log;

import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.DamagedLogException;
import java.io.IOException;

/**
 * Finds the latest offset at which a leader epoch may have ended. A log that has copied a gap between two epochs lets
 * the later one start at the first missing offset, which is the safe choice for followers. A consumer's position may
 * be anywhere in that gap, and it would take an earlier end for a truncation. Owned by the log's thread.
 */
public final class EpochGaps {
    private final LogParts parts;

    public EpochGaps(PartitionLog log) {
        parts = log.parts();
    }

    /** Returns the end of the gap that begins at an epoch's end offset, or that offset if it is exact. May block. */
    public long latestEnd(long endOffset) throws DamagedLogException {
        long logEnd = parts.offsets().logEndOffset();
        if (endOffset < parts.offsets().logStartOffset() || endOffset >= logEnd
                || !parts.integrity().hasCopiedGaps())
            return endOffset;
        try {
            SegmentList segments = parts.segments();
            for (int i = Math.max(0, segments.floor(endOffset)); i < segments.count(); i++) {
                Segment segment = segments.get(i);
                BatchScanner found = segment.find(endOffset);
                if (found.position() < segment.writtenSize())
                    return Math.max(endOffset, found.batch().baseOffset());
            }
            return logEnd;
        } catch (DamagedLogException e) {
            throw e;
        } catch (IOException e) {
            throw parts.availability().fail(e);
        }
    }
}
