package io.tidemark.controller.node;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.active.ControllerActivationListener;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.config.StaticMinInsyncReplicas;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes cluster-wide settings from the active controller's configuration file into the metadata when they are not set
 * there yet; see {@link StaticMinInsyncReplicas}. Confined to the controller's shard.
 */
public record BootstrapConfigWriter(NodeConfig config, QuorumController controller)
        implements
            ControllerActivationListener {
    private static final Logger LOG = LoggerFactory.getLogger(BootstrapConfigWriter.class);

    @Override
    public void onActive(int epoch, ClusterImage image) {
        if (StaticMinInsyncReplicas.isMissing(image, config))
            controller.submit(StaticMinInsyncReplicas::decide, BootstrapConfigWriter::onOutcome);
    }

    private static void onOutcome(Outcome<Optional<Refusal>> outcome) {
        if (outcome instanceof Outcome.Answered<Optional<Refusal>>(Optional<Refusal> refusal)
                && refusal.isEmpty())
            LOG.info("Set min.insync.replicas of this node's file as the cluster default");
        else
            LOG.warn("Failed to set min.insync.replicas of this node's file as the cluster default: {}",
                    outcome);
    }

    @Override
    public void onInactive(int epoch) {
        // The next active controller checks again.
    }
}
