package io.tidemark.broker.share;

import java.util.List;

/**
 * A change of a share partition's state, by the leader of the partition.
 *
 * @param stateEpoch the epoch that the leader has read
 * @param leaderEpoch the leader's own epoch; a write of an earlier leader is refused
 * @param startOffset the first record that may still be delivered
 * @param deliveryCompleteCount how many records from that offset on will never be delivered again
 * @param batches what has changed; it replaces what was stored for the same offsets
 * @param isRewind whether the start offset may go back, for a redrive or because the log ends before the stored one
 * @param redriveStep see {@link ShareState#redriveStep}; only a rewind has one
 */
public record StateUpdate(int stateEpoch, int leaderEpoch, long startOffset, int deliveryCompleteCount,
        List<StateBatch> batches, boolean isRewind, int redriveStep) {
    public StateUpdate {
        batches = List.copyOf(batches);
    }

    public StateUpdate(int stateEpoch, int leaderEpoch, long startOffset, int deliveryCompleteCount,
            List<StateBatch> batches) {
        this(stateEpoch, leaderEpoch, startOffset, deliveryCompleteCount, batches, false,
                ShareState.NO_REDRIVE);
    }

    /** Returns the start offset after this change. */
    public long startOffsetAfter(long before) {
        return isRewind ? startOffset : Math.max(before, startOffset);
    }
}
