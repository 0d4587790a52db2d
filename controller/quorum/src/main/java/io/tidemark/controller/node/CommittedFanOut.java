package io.tidemark.controller.node;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.image.ScramKey;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.active.QuorumListener;
import io.tidemark.controller.balance.AutomaticBalance;
import io.tidemark.controller.identity.ControllerIdentity;
import io.tidemark.controller.pull.MetadataPullService;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the quorum's events on to the controller's components. The service for committed metadata comes first, so
 * that a client gets its response only after its entry can be pulled. Confined to the controller's shard.
 */
public final class CommittedFanOut implements QuorumListener {
    private static final Logger LOG = LoggerFactory.getLogger(CommittedFanOut.class);

    private final QuorumController controller;
    private final MetadataPullService pulls;
    private final ControllerIdentity identity;
    private final UncleanElectionMonitor uncleanElections;
    private final AutomaticBalance balance;
    private volatile ClusterImage image = ClusterImage.EMPTY;
    /** The users that are still to be checked; none on a node that has been in a cluster before. */
    private List<ScramCredentialChanged> initialUsers;

    /** @param initialUsers the users with which this node would have formed the cluster */
    public CommittedFanOut(NodeConfig config, QuorumController controller, MetadataPullService pulls,
            ControllerIdentity identity, AutomaticBalance balance,
            List<ScramCredentialChanged> initialUsers) {
        this.controller = controller;
        this.pulls = pulls;
        this.identity = identity;
        this.balance = balance;
        this.uncleanElections = new UncleanElectionMonitor(config, controller);
        this.initialUsers = identity.clusterId().isEmpty() ? initialUsers : List.of();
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
        checkCluster(controller.committed());
        for (Committed each : entries) {
            uncleanElections.onCommitted(each.replayed().delta());
            balance.onCommitted(each.replayed().delta());
        }
    }

    /** Returns the committed metadata. Callable on any thread. */
    ClusterImage image() {
        return image;
    }

    /** Returns how many unclean elections this controller has made since the start. Callable on any thread. */
    long uncleanElections() {
        return uncleanElections.count();
    }

    @Override
    public void onSnapshot(ClusterImage image) {
        this.image = image;
        pulls.onSnapshot(image);
        controller.onSnapshot(image);
        checkCluster(image);
    }

    private void checkCluster(ClusterImage committed) {
        identity.onClusterId(committed.clusterId(), QuorumRecovery.id(committed));
        warnOfMissingUsers(committed);
    }

    /**
     * Only the first active controller adds its users, so another one may have formed the cluster without those that
     * this node was prepared with. Checks once, when the cluster is formed.
     */
    private void warnOfMissingUsers(ClusterImage committed) {
        if (initialUsers.isEmpty() || committed.clusterId().isEmpty())
            return;
        String missing = initialUsers.stream()
                .filter(user -> committed.access()
                        .credential(new ScramKey(user.getUser(), user.getMechanism())) == null)
                .map(ScramCredentialChanged::getUser).distinct().collect(Collectors.joining(", "));
        initialUsers = List.of();
        if (!missing.isEmpty())
            LOG.warn(
                    "The cluster lacks the first users of this node ({}): another controller formed it without them; "
                            + "'tidemark users add' adds them",
                    missing);
    }
}
