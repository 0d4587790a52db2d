package io.tidemark.broker.share.state;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/**
 * The epoch in which a broker coordinates a share group. Requests to initialize or delete a state carry it: one of a
 * coordinator that was replaced may arrive late, and would delete what its successor has initialized since.
 */
public final class GroupLeadership {
    /** The epoch of a coordinator that does not send it. */
    public static final int UNKNOWN = -1;

    private GroupLeadership() {}

    /** Returns the newest epoch of a group's coordinator. */
    public static int epochOf(ClusterImage image, String groupId) {
        PartitionImage coordinator = coordinator(image, groupId);
        return coordinator == null ? UNKNOWN : coordinator.leaderEpoch();
    }

    /** Whether a broker coordinates a group, or nobody does yet. */
    public static boolean mayCoordinate(ClusterImage image, String groupId, int brokerId) {
        PartitionImage coordinator = coordinator(image, groupId);
        return coordinator == null || coordinator.leader() == brokerId;
    }

    private static @Nullable PartitionImage coordinator(ClusterImage image, String groupId) {
        return image.topics().coordinator(Topic.GROUP_METADATA_TOPIC_NAME, groupId);
    }
}
