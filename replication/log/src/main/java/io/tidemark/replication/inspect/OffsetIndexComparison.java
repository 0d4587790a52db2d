package io.tidemark.replication.inspect;

import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Compares an offset index: each entry has the last offset of the batch at its position. With Kafka's followers before
 * 4.0 it is the last offset of all batches in one fetch response, the first of which is at the position.
 */
final class OffsetIndexComparison extends IndexComparison {
    private static final long NONE = -1;

    private long expectedLastOffset = NONE;
    private long previousOffset = NONE;

    OffsetIndexComparison(Path path, IndexScan scan, Findings findings) {
        super(path, scan, findings);
    }

    @Override
    void batch(RecordBatch batch, int position) throws IOException {
        while (hasEntry() && entry().position() <= position && !isBlankEntry()) {
            compare(batch, position);
            if (hasEntry())
                advance();
        }
        if (expectedLastOffset == NONE)
            return;
        if (batch.lastOffset() == expectedLastOffset)
            expectedLastOffset = NONE;
        else if (batch.lastOffset() > expectedLastOffset)
            reportWrongEntry(
                    "an entry before this names offset " + expectedLastOffset + ", with which no batch ends");
    }

    private void compare(RecordBatch batch, int position) {
        long offset = entry().offset();
        if (entry().position() < position)
            reportWrongEntry(
                    "it points at position " + entry().position() + " of its segment, where no batch begins");
        else if (offset <= previousOffset)
            reportWrongEntry("it names offset " + offset + " after " + previousOffset);
        else if (offset < batch.lastOffset())
            reportWrongEntry(
                    "it names offset " + offset + " for a batch that ends with " + batch.lastOffset());
        else if (offset > batch.lastOffset())
            expectedLastOffset = offset;
        previousOffset = offset;
    }

    /** A blank entry is none: a real one never points to the segment's first batch. */
    private boolean isBlankEntry() {
        return entry().position() == 0 && entry().isBlank();
    }

    @Override
    void damaged(int from, int to) throws IOException {
        expectedLastOffset = NONE;
        while (hasEntry() && !isBlankEntry() && entry().position() < to && entry().position() >= from) {
            previousOffset = entry().offset();
            advance();
        }
    }

    @Override
    void end(int position, boolean isMoving) throws IOException {
        if (expectedLastOffset != NONE && !isMoving && hasEntry())
            reportWrongEntry("an entry before this names offset " + expectedLastOffset
                    + ", beyond the end of its segment");
        super.end(position, isMoving);
    }
}
