package io.tidemark.broker.share.state;

import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.StateBatch;
import io.tidemark.broker.share.StateUpdate;
import java.util.List;

/**
 * The whole state of a share partition.
 *
 * @param snapshotEpoch the number of the snapshot since the state began
 * @param leaderEpoch the newest leader that has read or written the state
 * @param writerEpoch see {@link ShareState#writerEpoch}
 * @param deliveryCompleteCount how many records from the start offset on will never be delivered again; -1 if unknown
 * @param createdMs when the state was initialized
 * @param writtenMs when the snapshot was written; later updates do not change it
 * @param redriveStep see {@link ShareState#redriveStep}
 */
record ShareSnapshot(int snapshotEpoch, int stateEpoch, int leaderEpoch, int writerEpoch, long startOffset,
        int deliveryCompleteCount, long createdMs, long writtenMs, List<StateBatch> batches,
        int redriveStep) {
    static final int UNKNOWN_COUNT = -1;

    ShareSnapshot {
        batches = List.copyOf(batches);
    }

    /** The state after a change. */
    ShareSnapshot with(StateUpdate update) {
        long start = update.startOffsetAfter(startOffset);
        // The update that a read appends has no start offset.
        int writer = update.startOffset() == ShareState.UNDECIDED ? writerEpoch : update.leaderEpoch();
        return new ShareSnapshot(snapshotEpoch, stateEpoch, Math.max(leaderEpoch, update.leaderEpoch()),
                writer,
                start,
                update.deliveryCompleteCount() < 0 ? deliveryCompleteCount : update.deliveryCompleteCount(),
                createdMs, writtenMs, StateBatches.replace(batches, update.batches(), start),
                Math.max(redriveStep, update.redriveStep()));
    }

    /** The same state as the next snapshot. It is never as old as the first one, which shows that it is not the first. */
    ShareSnapshot next(long nowMs) {
        return new ShareSnapshot(snapshotEpoch + 1, stateEpoch, leaderEpoch, writerEpoch, startOffset,
                deliveryCompleteCount, createdMs, Math.max(nowMs, createdMs + 1), batches, redriveStep);
    }

    ShareState toShareState() {
        return new ShareState(stateEpoch, startOffset, batches, writerEpoch, redriveStep);
    }
}
