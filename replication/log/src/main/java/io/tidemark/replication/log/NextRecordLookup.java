package io.tidemark.replication.log;

import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.NextRecordSearch;
import io.tidemark.replication.record.NextRecordTime;
import java.io.IOException;

/**
 * Finds the time of the next record from an offset on, as a fetch from there would: by the offset index and the headers
 * of a few batches. Owned by the log's thread.
 */
public final class NextRecordLookup {
    private final SegmentList segments;
    private final LogAvailability availability;

    public NextRecordLookup(PartitionLog log) {
        LogParts parts = log.parts();
        this.segments = parts.segments();
        this.availability = parts.availability();
    }

    /**
     * Returns the time of the next record.
     *
     * @param offset not below the log start offset
     * @param upTo the offset from which on the consumer may not read
     * @throws DamagedLogException if the batch that contains the offset cannot be found
     */
    public NextRecordTime from(long offset, long upTo) throws DamagedLogException {
        NextRecordSearch search = new NextRecordSearch(offset, upTo);
        return availability.isHeld() ? search.nothingFound()
                : availability.lookUp(() -> run(search, offset, upTo));
    }

    private NextRecordTime run(NextRecordSearch search, long offset, long upTo) throws IOException {
        for (int i = Math.max(0, segments.floor(offset)); i < segments.count(); i++) {
            Segment segment = segments.get(i);
            if (segment.baseOffset() >= upTo)
                break;
            if (segment.writtenSize() == 0)
                continue;
            for (BatchScanner batches = segment.find(offset); batches.peek() == Found.BATCH; batches
                    .advance()) {
                NextRecordTime found = search.add(batches.batch());
                if (found != null)
                    return found;
            }
        }
        return search.nothingFound();
    }
}
