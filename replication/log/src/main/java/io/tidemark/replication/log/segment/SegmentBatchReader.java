package io.tidemark.replication.log.segment;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.record.BatchMemory;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.FileBytes;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.SharedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads closed segments one after the other, batch by batch, each batch whole and verified. Fails at damage, and does not fill the page cache.
 * Used by
 * one thread at a time; blocks.
 */
public final class SegmentBatchReader implements AutoCloseable {
    /**
     * One of the segments.
     *
     * @param baseOffset its base offset
     * @param endOffset the base offset of the next segment
     * @param size its size in bytes
     */
    public record SourceSegment(long baseOffset, long endOffset, int size) {}

    private final SegmentFiles files;
    private final List<SourceSegment> sources;
    private final ByteBuffer window;
    private final RecordBatch batch = new RecordBatch();
    private @Nullable SharedFile file;
    private @Nullable BatchScanner scanner;
    private int index = -1;
    private long nextOffset;

    /** @param sources the segments, ascending, none of them empty */
    public SegmentBatchReader(SegmentFiles files, List<SourceSegment> sources) {
        this.files = files;
        this.sources = sources;
        this.window = files.environment().window();
    }

    /** Returns the next batch, which stays in memory until the next call; null at the end. */
    public @Nullable RecordBatch next() throws IOException {
        BatchScanner at = scanner;
        while (at == null || at.position() >= sources.get(index).size()) {
            if (index == sources.size() - 1)
                return null;
            at = open(sources.get(++index));
        }
        SourceSegment sourceSegment = sources.get(index);
        if (at.peek() != Found.BATCH)
            throw damaged(at, at.damageReason());
        RecordBatch found = at.batch();
        if (found.baseOffset() < nextOffset || found.nextOffset() > sourceSegment.endOffset())
            throw damaged(at, "its offsets are out of order");
        nextOffset = found.nextOffset();
        int position = at.position();
        int size = found.sizeInBytes();
        if (found.buffer().limit() - found.position() >= size)
            batch.wrap(found.buffer(), found.position());
        else
            batch.wrap(readLarge(position, size), 0);
        at.advance();
        return batch;
    }

    /** Whether the last returned batch is the last of all. */
    public boolean isAtEnd() {
        BatchScanner at = scanner;
        return at != null && index == sources.size() - 1 && at.position() >= sources.get(index).size();
    }

    private BatchScanner open(SourceSegment sourceSegment) throws IOException {
        close();
        SharedFile opened = new SharedFile(files.environment().disk()
                .open(files.path(sourceSegment.baseOffset(), SegmentFiles.LOG), Disk.Mode.READ));
        file = opened;
        nextOffset = sourceSegment.baseOffset();
        BatchScanner started = BatchScanner.ofBatches(FileBytes.withoutCaching(opened.file()),
                sourceSegment.size(), window);
        scanner = started;
        return started;
    }

    /** Reads a batch that exceeds the window. */
    private ByteBuffer readLarge(int position, int size) throws IOException {
        SharedFile open = file;
        if (open == null)
            throw new IllegalStateException("nothing is open");
        BatchMemory.require(size);
        ByteBuffer bytes = ByteBuffer.allocate(size);
        open.file().read(bytes, position);
        return bytes.flip();
    }

    private DamagedLogException damaged(BatchScanner at, String what) {
        return new DamagedLogException(
                new Damage(files.path(sources.get(index).baseOffset(), SegmentFiles.LOG), at.position(),
                        nextOffset, what));
    }

    @Override
    public void close() {
        SharedFile open = file;
        file = null;
        if (open != null)
            open.release();
    }
}
