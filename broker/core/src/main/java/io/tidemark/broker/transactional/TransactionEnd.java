package io.tidemark.broker.transactional;

import io.tidemark.replication.record.AppendOrigin;
import java.nio.ByteBuffer;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * The outcome of a transaction, as it is sent to the transaction's partitions.
 *
 * @param producerId of the transaction's producer
 * @param producerEpoch of the marker: the transaction's own, or from transaction version 2 on the next one
 * @param isCommit whether the transaction commits
 * @param coordinatorEpoch the leader epoch of the coordinator's partition; it fences earlier coordinators
 * @param version the transaction version (KIP-890) that the producer uses
 */
public record TransactionEnd(long producerId, short producerEpoch, boolean isCommit, int coordinatorEpoch,
        short version) {
    /** From this transaction version on, each transaction ends with a new producer epoch (KIP-890). */
    public static final short FIRST_WITH_NEW_EPOCH = 2;

    /** Builds the control batch that is appended to the log. The log sets its offset and leader epoch. */
    public ByteBuffer marker(long nowMs) {
        ControlRecordType type = isCommit ? ControlRecordType.COMMIT : ControlRecordType.ABORT;
        return MemoryRecords.withEndTransactionMarker(nowMs, producerId, producerEpoch,
                new EndTransactionMarker(type, coordinatorEpoch)).buffer();
    }

    /** The origin that selects the log's checks for the marker. */
    public AppendOrigin origin() {
        return version >= FIRST_WITH_NEW_EPOCH ? AppendOrigin.LATER_MARKER : AppendOrigin.MARKER;
    }
}
