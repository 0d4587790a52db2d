package io.tidemark.replication.repair;

import java.nio.ByteBuffer;

/** The response to a {@link RepairRequest}. */
public sealed interface RepairResponse {
    /** Batches of the range may follow after the last whole one. */
    long MORE = -1;

    /**
     * The batches of the range as they are in the log of another replica, from the one that contains the first offset
     * or follows it. The receiver verifies them.
     *
     * @param brokerId the broker that has sent them
     * @param records batches, possibly none if that replica's log was compacted; the last one may be partial
     * @param endOffset the offset up to which that replica has no other batches; {@link #MORE} if they end
     *     because of the request's maximal size
     */
    record Batches(int brokerId, ByteBuffer records, long endOffset) implements RepairResponse {}

    /** Every replica has responded or was excluded, and none has an intact copy. */
    record NoCopy() implements RepairResponse {}

    /** A replica that may have an intact copy has not responded. A later request may succeed. */
    record Unavailable() implements RepairResponse {}
}
