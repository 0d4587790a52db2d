package io.tidemark.broker.backup.restore;

import io.tidemark.replication.producer.TransactionMarker;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** The batches that a restore writes in place of saved ones. */
final class SyntheticBatches {
    private SyntheticBatches() {}

    /** Returns an abort marker for each transaction, with consecutive offsets. A marker has no negative time or epoch. */
    static ByteBuffer aborts(List<RestoredLog.UnendedTransaction> transactions, long offset, int leaderEpoch,
            long timestampMs) {
        EndTransactionMarker abort = new EndTransactionMarker(ControlRecordType.ABORT,
                TransactionMarker.NO_COORDINATOR);
        List<ByteBuffer> markers = new ArrayList<>();
        for (RestoredLog.UnendedTransaction each : transactions)
            markers.add(MemoryRecords
                    .withEndTransactionMarker(offset + markers.size(), Math.max(0, timestampMs),
                            leaderEpoch, each.producerId(), (short) Math.max(0, each.producerEpoch()), abort)
                    .buffer());
        ByteBuffer joined = ByteBuffer.allocate(markers.stream().mapToInt(ByteBuffer::remaining).sum());
        markers.forEach(joined::put);
        return joined.flip();
    }

    /** Returns an abort marker that takes the place of another marker. */
    static ByteBuffer abortInsteadOf(RecordBatch batch) {
        TransactionMarker marker = TransactionMarker.read(batch);
        return MemoryRecords.withEndTransactionMarker(batch.baseOffset(), batch.maxTimestamp(),
                batch.leaderEpoch(), batch.producerId(), batch.producerEpoch(),
                new EndTransactionMarker(ControlRecordType.ABORT,
                        marker == null ? TransactionMarker.NO_COORDINATOR : marker.coordinatorEpoch()))
                .buffer();
    }
}
