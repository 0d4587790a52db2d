package io.tidemark.broker.share.state;

import io.tidemark.broker.share.SharePartitionId;

/** What the coordinators of share partitions need of the cluster's metadata. */
interface StateMetadata {
    /** Whether the partition of a share partition exists. */
    boolean exists(SharePartitionId partition);

    /** Returns the newest epoch of a group's coordinator; {@link GroupLeadership#UNKNOWN} if it has none. */
    default int groupEpoch(String groupId) {
        return GroupLeadership.UNKNOWN;
    }

    /** Whether the state of a share partition is still needed: its partition may exist, or can be undeleted. */
    default boolean isNeeded(SharePartitionId partition) {
        return exists(partition);
    }
}
