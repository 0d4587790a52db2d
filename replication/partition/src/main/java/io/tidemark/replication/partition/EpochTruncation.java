package io.tidemark.replication.partition;

import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.log.PartitionLog;

/**
 * Computes the offset to which a follower truncates its log when the leader reports a divergence (KIP-101, KIP-279,
 * KIP-320, KIP-595). The leader has returned the greatest epoch it knows that is not above the epoch of the
 * follower's last record, and that epoch's end offset. If the follower knows this epoch too, the logs agree up to the
 * smaller of the two end offsets. If not, they agree at most up to the end of the follower's next smaller epoch,
 * which the leader evaluates in the next round. So each round removes at least one batch, and none that the leader
 * has.
 */
final class EpochTruncation {
    private EpochTruncation() {}

    /** Returns the offset to truncate to. It is below the log end offset if the leader's response was correct. */
    static long truncationOffset(PartitionLog log, EpochEndOffset leader) {
        EpochEndOffset own = log.endOffsetForEpoch(leader.leaderEpoch());
        if (own.equals(EpochEndOffset.UNDEFINED))
            return Math.min(leader.endOffset(), log.logEndOffset());
        long end = own.leaderEpoch() == leader.leaderEpoch() ? Math.min(own.endOffset(), leader.endOffset())
                : own.endOffset();
        return Math.min(end, log.logEndOffset());
    }
}
