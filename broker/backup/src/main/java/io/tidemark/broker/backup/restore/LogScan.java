package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.store.LogExtent;
import io.tidemark.broker.backup.store.SavedLog;
import io.tidemark.broker.backup.store.TransferWindow;
import io.tidemark.replication.cursor.BatchCursor;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads the batches of a saved log between two offsets. Used by the thread of its job. */
record LogScan(IntactBlocks blocks, TransferWindow downloads, boolean skipsDamage, BackupJob job) {
    /** Receives the batches in order. */
    interface ScannedBatches {
        void accept(RecordBatch batch) throws IOException;

        /** Called in place of the batches of an extent that cannot be read. */
        default void skip(LogExtent extent) {}
    }

    /** Starts the scan; it has ended once the window is drained. */
    void start(SavedLog log, long fromOffset, long endOffset, ScannedBatches sink) throws IOException {
        blocks.download(log, downloads, new IntactBlocks.ExtentSink() {
            @Override
            public boolean wants(LogExtent extent) {
                return extent.getEndOffset() > fromOffset && extent.getBaseOffset() < endOffset;
            }

            @Override
            public void accept(LogExtent extent, ByteBuffer batches) throws IOException {
                job.checkCancelled();
                for (BatchCursor cursor = BatchCursor.of(batches); cursor.next();) {
                    RecordBatch batch = cursor.batch();
                    if (batch.nextOffset() > fromOffset && batch.baseOffset() < endOffset)
                        sink.accept(batch);
                }
                job.advance(extent.getBytes());
            }

            @Override
            public void lose(LogExtent extent, String cause) throws DamagedObjectException {
                if (!skipsDamage)
                    throw new DamagedObjectException(cause
                            + " --until needs its timestamps and transactions: use --skip-damaged, or --at.");
                sink.skip(extent);
            }
        });
    }
}
