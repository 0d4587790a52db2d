package io.tidemark.broker.share.state;

import io.tidemark.broker.share.SharePartitionId;
import org.jspecify.annotations.Nullable;

/**
 * The state of a share partition and where it is in the log.
 *
 * @param state with all updates
 * @param snapshotOffset the offset of its last snapshot; the share partition needs no record before it
 * @param updates the number of updates since that snapshot
 */
record StoredShare(ShareSnapshot state, long snapshotOffset, int updates) {
    /** The heap of a state with its entries in {@link ShareStates}, and of each of its batches. */
    private static final int STATE_BYTES = 400;
    private static final int BATCH_BYTES = 52;

    /** Returns what is stored after one more record; null if there is no state. */
    static @Nullable StoredShare after(@Nullable StoredShare before, ShareRecord record, long offset) {
        return switch (record) {
            case ShareRecord.Snapshot(_, ShareSnapshot state) ->
                state == null ? null : new StoredShare(state, offset, 0);
            // Without a snapshot it is obsolete: its snapshot was deleted because there is a later one.
            case ShareRecord.Update update -> before == null ? null
                    : new StoredShare(before.state().with(update.change()), before.snapshotOffset(),
                            before.updates() + 1);
        };
    }

    /** Estimates the heap of a state with a number of batches. */
    static long bytes(SharePartitionId partition, int batches) {
        return STATE_BYTES + partition.groupId().length() + (long) BATCH_BYTES * batches;
    }

    /** The number of records that the state consists of. */
    int records() {
        return 1 + updates;
    }

    /** Whether both consist of the same records. */
    boolean isSame(StoredShare other) {
        return snapshotOffset == other.snapshotOffset && updates == other.updates;
    }
}
