package io.tidemark.replication.request;

import io.tidemark.replication.record.AppendOrigin;
import java.nio.ByteBuffer;

/**
 * A request to append one batch to one partition.
 *
 * @param records the batch, from the position to the limit; owned by the partition, which also modifies it, until
 *     {@link ProduceListener#recordsDone}
 * @param acks 0, 1, or {@link #ALL}
 * @param timeoutMs how long the request may wait for replication
 * @param leaderEpoch the leader epoch that the caller expects; {@link #ANY_EPOCH} for clients, which send none
 */
public record ProduceRequest(ByteBuffer records, AppendOrigin origin, int acks, int timeoutMs,
        int leaderEpoch,
        ProduceListener listener) {
    /** The request waits for all in-sync replicas. */
    public static final int ALL = -1;

    public static final int ANY_EPOCH = -1;

    public ProduceRequest {
        if (acks < ALL || acks > 1)
            throw new IllegalArgumentException("acks " + acks);
    }

    /** Returns this request for the time after its batch has been written. */
    public ProduceRequest withoutRecords() {
        return new ProduceRequest(ByteBuffer.allocate(0), origin, acks, timeoutMs, leaderEpoch, listener);
    }

    public void refuse(ProduceResult result) {
        listener.recordsDone();
        listener.answered(result);
    }
}
