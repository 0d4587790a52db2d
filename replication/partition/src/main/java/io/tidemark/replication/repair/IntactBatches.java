package io.tidemark.replication.repair;

import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.log.LogRestoration.BatchStart;
import io.tidemark.replication.log.LogRestoration.Expected;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the intact batches of segments, piece by piece, and skips damage. Used by one thread at a time; blocks. */
final class IntactBatches implements AutoCloseable {
    private final Iterator<Expected> segments;
    private final ByteBuffer window = ByteBuffer.allocate(BatchScanner.WHOLE_WINDOW_BYTES);
    private @Nullable SegmentScan scan;

    IntactBatches(List<Expected> segments) {
        this.segments = segments.iterator();
    }

    /**
     * Reads the next piece; returns false if there is none.
     *
     * @param onDamage gets the offset after each damaged range
     */
    boolean step(CommittedBatches.Receiver receiver, LongConsumer onDamage) throws IOException {
        SegmentScan now = scan;
        if (now == null || now.isAtEnd()) {
            close();
            if (!segments.hasNext())
                return false;
            Expected next = segments.next();
            now = new SegmentScan(next, new BatchStart(0, next.segment().baseOffset()), false, window);
            scan = now;
        }
        DamagedRange damage = now.step(BatchScanner.WHOLE_WINDOW_BYTES,
                (batch, file, position) -> receiver.accept(whole(batch, file, position)));
        if (damage != null) {
            now.skip(damage);
            onDamage.accept(damage.endOffset());
        }
        return true;
    }

    private static RecordBatch whole(RecordBatch batch, DiskFile file, int position) throws IOException {
        if (batch.buffer().limit() - batch.position() >= batch.sizeInBytes())
            return batch;
        ByteBuffer bytes = ByteBuffer.allocate(batch.sizeInBytes());
        file.read(bytes, position);
        return new RecordBatch().wrap(bytes.flip(), 0);
    }

    @Override
    public void close() throws IOException {
        SegmentScan open = scan;
        scan = null;
        if (open != null)
            open.close();
    }
}
