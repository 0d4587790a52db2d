package io.tidemark.broker.share.state;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.StateUpdate;
import org.jspecify.annotations.Nullable;

/** A record of the topic {@code __share_group_state}. */
sealed interface ShareRecord {
    SharePartitionId partition();

    /**
     * The whole state; it replaces all earlier records of the share partition.
     *
     * @param state null if it is deleted
     */
    record Snapshot(SharePartitionId partition, @Nullable ShareSnapshot state) implements ShareRecord {}

    /**
     * A change of the state.
     *
     * @param snapshotEpoch of the snapshot that it belongs to
     * @param change its state epoch is not in the log, since it is that of the snapshot
     */
    record Update(SharePartitionId partition, int snapshotEpoch, StateUpdate change) implements ShareRecord {}
}
