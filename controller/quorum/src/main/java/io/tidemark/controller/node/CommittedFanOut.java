package io.tidemark.controller.node;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.active.QuorumListener;
import io.tidemark.controller.balance.AutomaticBalance;
import io.tidemark.controller.identity.ControllerIdentity;
import io.tidemark.controller.pull.MetadataPullService;
import java.util.List;

/**
 * Passes the quorum's events on to the controller's components. The service for committed metadata comes first, so
 * that a client gets its response only after its entry can be pulled. Confined to the controller's shard.
 */
public final class CommittedFanOut implements QuorumListener {
    private final QuorumController controller;
    private final MetadataPullService pulls;
    private final UncleanElectionTrigger followUps;
    private final ControllerIdentity identity;
    private final InitialUsersCheck initialUsers;
    private final UncleanElectionCount uncleanElections;
    private final AutomaticBalance balance;
    private volatile ClusterImage image = ClusterImage.EMPTY;

    /** @param initialUsers the users with which this node would have formed the cluster */
    public CommittedFanOut(NodeConfig config, QuorumController controller, MetadataPullService pulls,
            ControllerIdentity identity, AutomaticBalance balance,
            List<ScramCredentialChanged> initialUsers) {
        this.controller = controller;
        this.pulls = pulls;
        this.identity = identity;
        this.balance = balance;
        this.followUps = new UncleanElectionTrigger(controller);
        this.uncleanElections = new UncleanElectionCount(config);
        this.initialUsers = new InitialUsersCheck(initialUsers, identity);
    }

    @Override
    public void onLeaderStart(int term) {
        controller.onLeaderStart(term);
    }

    @Override
    public void onLeaderStop() {
        controller.onLeaderStop();
    }

    @Override
    public void onProposalFailed(int term, String reason) {
        controller.onProposalFailed(term, reason);
    }

    @Override
    public void onCommitted(List<Committed> entries) {
        for (Committed each : entries) {
            image = each.replayed().after();
            pulls.onCommitted(each.offset(), each.bytes(), image);
        }
        controller.onCommitted(entries);
        identity.onClusterId(controller.committed().clusterId(), QuorumRecovery.id(controller.committed()));
        initialUsers.onCommitted(controller.committed());
        for (Committed each : entries) {
            followUps.onCommitted(each.replayed().delta());
            balance.onCommitted(each.replayed().delta());
            if (controller.isActive())
                uncleanElections.onCommitted(each.replayed().delta());
        }
    }

    /** Returns the committed metadata. Callable on any thread. */
    ClusterImage image() {
        return image;
    }

    /** Returns how many unclean elections this controller has made since the start. Callable on any thread. */
    long uncleanElections() {
        return uncleanElections.get();
    }

    @Override
    public void onSnapshot(ClusterImage image) {
        this.image = image;
        pulls.onSnapshot(image);
        controller.onSnapshot(image);
        identity.onClusterId(image.clusterId(), QuorumRecovery.id(image));
        initialUsers.onCommitted(image);
    }
}
