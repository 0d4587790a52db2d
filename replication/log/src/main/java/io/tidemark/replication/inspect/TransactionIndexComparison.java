package io.tidemark.replication.inspect;

import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.producer.TransactionMarker;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.kafka.common.InvalidRecordException;

/** Compares a transaction index: for each entry there is an abort marker of its producer at its last offset. */
final class TransactionIndexComparison extends IndexComparison {
    TransactionIndexComparison(Path path, IndexScan scan, Findings findings) {
        super(path, scan, findings);
    }

    @Override
    void batch(RecordBatch batch, int position) throws IOException {
        while (hasEntry() && entry().aborted().lastOffset() <= batch.lastOffset()) {
            AbortedTransaction aborted = entry().aborted();
            if (!isAbortOf(batch, aborted))
                reportWrongEntry(
                        "it says that producer " + aborted.producerId() + " aborted a transaction at offset "
                                + aborted.lastOffset() + ", where no such marker is");
            else
                advance();
        }
    }

    private static boolean isAbortOf(RecordBatch batch, AbortedTransaction aborted) {
        if (!batch.isControl() || batch.producerId() != aborted.producerId()
                || batch.baseOffset() > aborted.lastOffset())
            return false;
        try {
            TransactionMarker marker = TransactionMarker.read(batch);
            return marker == null || marker.isAbort();
        } catch (InvalidRecordException noMarker) {
            return false;
        }
    }

    /** The damaged part may have had the marker. */
    @Override
    void damaged(int from, int to) {
        ignoreRest();
    }
}
