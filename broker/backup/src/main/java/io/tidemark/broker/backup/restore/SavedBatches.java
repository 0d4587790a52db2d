package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.JobQueue;
import io.tidemark.common.port.IoSupplier;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;

/** Only a restore up to a time looks into batches, and their checksums do not show that the records can be read. */
final class SavedBatches {
    private SavedBatches() {}

    /** Runs a parser of a batch's records. Decompressors throw unchecked exceptions of many types. */
    static <T> T parse(RecordBatch batch, IoSupplier<T> parser) throws IOException {
        try {
            return parser.run();
        } catch (IOException | RuntimeException e) {
            throw new IOException("Failed to read the saved " + batch + " (" + JobQueue.describe(e)
                    + "). --until needs its records: use --at.", e);
        }
    }
}
