package io.tidemark.replication.compaction;

import io.tidemark.replication.log.SegmentReplacement;
import io.tidemark.replication.log.segment.SegmentBatchReader;
import io.tidemark.replication.log.segment.SegmentBatchReader.SourceSegment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Filters the batches of adjacent segments into the one that replaces them. Used by one thread at a time; blocks. */
final class SegmentRewrite implements AutoCloseable {
    private final CompactionRecordFilter filter;
    private final long keptFrom;
    private final SegmentBatchReader reader;
    private final SegmentReplacement replacement;
    private final long bytesBefore;

    /**
     * @param log the log's files, with the environment of the current thread
     * @param keptFrom the offset from which on batches are copied unchanged
     */
    SegmentRewrite(List<SourceSegment> sources, SegmentFiles log, CompactionRecordFilter filter,
            long keptFrom, int indexIntervalBytes) throws IOException {
        this.filter = filter;
        this.keptFrom = keptFrom;
        this.reader = new SegmentBatchReader(log, sources);
        this.replacement = new SegmentReplacement(sources, log, indexIntervalBytes);
        this.bytesBefore = sources.stream().mapToLong(SourceSegment::size).sum();
    }

    SegmentReplacement replacement() {
        return replacement;
    }

    /** The size of the old segments. */
    long bytesBefore() {
        return bytesBefore;
    }

    /**
     * Filters the next batches, about {@code bytes} of them; returns the number of bytes that were read, 0 at the end.
     */
    int step(int bytes) throws IOException {
        int read = 0;
        while (read < bytes) {
            RecordBatch batch = reader.next();
            if (batch == null)
                break;
            read += batch.sizeInBytes();
            filter.prepare(batch, reader.isAtEnd());
            ByteBuffer whole = batch.buffer().duplicate()
                    .limit(batch.position() + batch.sizeInBytes()).position(batch.position());
            append(batch.baseOffset() >= keptFrom ? whole : filter.filter(batch));
        }
        return read;
    }

    private void append(ByteBuffer batch) throws IOException {
        if (!batch.hasRemaining())
            return;
        if ((long) replacement.size() + batch.remaining() > Integer.MAX_VALUE)
            throw new LogCleaningAbortedException(
                    "the segment " + replacement.baseOffset() + " would have more than 2^31 - 1 bytes");
        filter.onRetained(replacement.append(batch));
    }

    /**
     * Commits the replacement.
     *
     * @param aborted the aborted transactions whose markers are in the new segment
     */
    void commit(List<AbortedTransaction> aborted) throws IOException {
        reader.close();
        replacement.commit(aborted);
    }

    /** Closes the files. */
    @Override
    public void close() {
        reader.close();
        replacement.close();
    }
}
