package io.tidemark.broker.produce;

import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.Partition;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Lets a batch be appended only where its writer expects the log to end, so that several writers can share a partition
 * without a lock. It travels in two fields of the batch's header that the leader overwrites, and that the checksum does
 * not cover. A broker that does not know it refuses the batch, since a producer's base offset must be 0.
 *
 * <pre>
 *   base offset:             0xC04D | log end offset: 48 bits
 *   partition leader epoch:  leader epoch
 * </pre>
 */
public record AppendCondition(int leaderEpoch, long logEndOffset) {

    /** The error for a batch that was not appended because of its condition. */
    public static final Errors NOT_MET = Errors.OFFSET_OUT_OF_RANGE;

    private static final long MARKER = 0xC04DL << 48;
    private static final long OFFSET_MASK = (1L << 48) - 1;
    private static final int LEADER_EPOCH_AT = 12;

    public void writeTo(ByteBuffer batch) {
        batch.putLong(batch.position(), MARKER | logEndOffset).putInt(batch.position() + LEADER_EPOCH_AT,
                leaderEpoch);
    }

    /** Removes the condition from a batch, and returns it; null if there is none. */
    public static @Nullable AppendCondition takeFrom(ByteBuffer batch) {
        long field = batch.getLong(batch.position());
        if ((field & ~OFFSET_MASK) != MARKER)
            return null;
        batch.putLong(batch.position(), 0);
        return new AppendCondition(batch.getInt(batch.position() + LEADER_EPOCH_AT), field & OFFSET_MASK);
    }

    /** Returns whether it holds for a batch that is appended in the same task. A move would delay that append. */
    public boolean isMetBy(Partition partition) {
        PartitionRegistration registration = partition.registration();
        return partition.isLeader() && !partition.isMoveCompleting() && !partition.isLogHeld()
                && registration != null
                && registration.leaderEpoch() == leaderEpoch && partition.log().nextOffset() == logEndOffset;
    }
}
