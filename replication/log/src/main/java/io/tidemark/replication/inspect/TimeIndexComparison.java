package io.tidemark.replication.inspect;

import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Compares a time index: each entry has the greatest timestamp of all batches up to the one that contains its offset.
 */
final class TimeIndexComparison extends IndexComparison {
    private long maxTimestampMs = RecordBatch.NO_TIMESTAMP;

    /** As {@link #maxTimestampMs}, including batches without records, which Kafka counts when it compacts. */
    private long maxOfHeadersMs = RecordBatch.NO_TIMESTAMP;
    private long previousOffset = -1;

    TimeIndexComparison(Path path, IndexScan scan, Findings findings) {
        super(path, scan, findings);
    }

    @Override
    void batch(RecordBatch batch, int position) throws IOException {
        maxTimestampMs = Math.max(maxTimestampMs, batch.newestRecordMs());
        maxOfHeadersMs = Math.max(maxOfHeadersMs, batch.maxTimestamp());
        while (hasEntry() && entry().offset() <= batch.lastOffset() && !entry().isBlank()) {
            compare();
            if (hasEntry())
                advance();
        }
    }

    private void compare() {
        long timestampMs = entry().timestampMs();
        long offset = entry().offset();
        if (offset < previousOffset)
            reportWrongEntry("it names offset " + offset + " after " + previousOffset);
        else if (timestampMs != maxTimestampMs && timestampMs != maxOfHeadersMs)
            reportWrongEntry(
                    "it says that " + timestampMs + " ms is the greatest timestamp up to offset " + offset
                            + ", where it is " + maxTimestampMs);
        previousOffset = offset;
    }

    /** The damaged part may have had the greatest timestamp. */
    @Override
    void damaged(int from, int to) {
        ignoreRest();
    }
}
