package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.common.metadata.image.ClusterImage;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The leader that this node follows, and how many voters start an election before this node when that leader fails: in
 * the order of their node ids, so that they do not split the vote. Safe on any thread.
 */
final class ElectionOrder {
    /** The leader that this node follows, and its term. */
    record FollowedLeader(PeerId leader, long term) {}

    private static final int NO_NODE = -1;

    private final int nodeId;
    private volatile @Nullable FollowedLeader followedLeader;
    private volatile int lastLeader = NO_NODE;
    private volatile boolean followedSinceLeading;
    private volatile int formerLeader = NO_NODE;
    private volatile ClusterImage image = ClusterImage.EMPTY;

    ElectionOrder(int nodeId) {
        this.nodeId = nodeId;
    }

    int nodeId() {
        return nodeId;
    }

    /** Called when this node begins to follow a leader. */
    void onFollowing(PeerId leader, long term) {
        lastLeader = leader.getIdx();
        followedSinceLeading = true;
        followedLeader = new FollowedLeader(leader, term);
    }

    /** Called when this node becomes the leader. */
    void onLeading() {
        formerLeader = followedSinceLeading ? lastLeader : NO_NODE;
        followedSinceLeading = false;
    }

    /** Whether this node followed the given one immediately before it last became the leader. */
    boolean isFormerLeader(int node) {
        return formerLeader == node;
    }

    /** Called when this node no longer follows a leader. */
    void onNoLeader() {
        followedLeader = null;
    }

    /** Updates the voters from the latest image. */
    void onImage(ClusterImage latest) {
        image = latest;
    }

    /** The leader that this node follows; null if there is none. */
    @Nullable
    FollowedLeader followedLeader() {
        return followedLeader;
    }

    /** Whether a node is a voter, or may be one because no voters are known yet. */
    boolean mayBeVoter(int node) {
        Set<Integer> voters = image.quorum().voters().keySet();
        return voters.isEmpty() || voters.contains(node);
    }

    /**
     * The number of voters that start an election before this node, without the leader that it followed last; empty
     * when this node is not known as a voter.
     */
    OptionalInt votersBefore() {
        int before = 0;
        for (int voter : image.quorum().voters().keySet()) {
            if (voter == nodeId)
                return OptionalInt.of(before);
            if (voter != lastLeader)
                before++;
        }
        return OptionalInt.empty();
    }
}
