package io.tidemark.testing.bench.log;

import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome;
import io.tidemark.replication.record.AppendOutcome.Appended;

/** Fills a log with batches of equal size. */
final class LogFilling {
    private static final int BATCHES_PER_WRITE = 16;
    private static final int VALUE_BYTES = 100;

    private LogFilling() {}

    /**
     * Appends as many batches of {@code batchBytes} as fit into {@code bytes}.
     *
     * @return the number of records in each batch
     */
    static int fill(PartitionLog log, long bytes, int batchBytes) {
        PreparedBatches batches = new PreparedBatches(BATCHES_PER_WRITE, batchBytes, VALUE_BYTES, 7);
        append(log, batches, bytes / batchBytes);
        return batches.recordsPerBatch();
    }

    /** Appends {@code count} batches to an empty log. */
    static void append(PartitionLog log, PreparedBatches batches, long count) {
        for (long i = 0; i < count; i++) {
            int slot = (int) (i % batches.count());
            AppendOutcome outcome = log.append(batches.nextOf(slot, i), 0, AppendOrigin.CLIENT);
            if (!(outcome instanceof Appended))
                throw new IllegalStateException(outcome.toString());
            if (slot == batches.count() - 1)
                log.write();
        }
        log.write();
    }
}
