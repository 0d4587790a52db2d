package io.tidemark.controller.node;

import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ConfigImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.decision.partition.UncleanElectionSweep;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts elections after a change of {@code unclean.leader.election.enable}: partitions without a leader may now get
 * one. Confined to the controller's shard.
 */
public final class UncleanElectionTrigger {
    private static final Logger LOG = LoggerFactory.getLogger(UncleanElectionTrigger.class);

    private final QuorumController controller;

    public UncleanElectionTrigger(QuorumController controller) {
        this.controller = controller;
    }

    /** Called for each change of the committed image. */
    void onCommitted(ClusterDelta delta) {
        if (delta.configs().isEmpty() || !controller.isActive())
            return;
        boolean isConfirmation = QuorumRecovery.isUnconfirmed(delta.before())
                && !QuorumRecovery.isUnconfirmed(delta.after());
        for (ConfigResource resource : delta.configs()) {
            if (isConfirmation || hasChanged(delta, resource))
                elect(delta, resource);
        }
    }

    private static boolean hasChanged(ClusterDelta delta, ConfigResource resource) {
        return !Objects.equals(value(delta.before().configs().of(resource)),
                value(delta.after().configs().of(resource)));
    }

    private static @Nullable String value(ConfigImage config) {
        return config.value(TopicKeys.UNCLEAN_LEADER_ELECTION_ENABLE.name());
    }

    private void elect(ClusterDelta delta, ConfigResource resource) {
        if (resource.type() == ConfigResourceType.TOPIC) {
            TopicImage topic = delta.after().topics().topic(resource.name());
            if (topic != null)
                start(UncleanElectionSweep.ofTopic(topic.id()));
        } else if (resource.type() == ConfigResourceType.CLUSTER_DEFAULT
                || resource.type() == ConfigResourceType.BROKER)
            start(UncleanElectionSweep.ofAllTopics());
    }

    private void start(UncleanElectionSweep sweep) {
        controller.start(sweep, Set.of(), outcome -> LOG.debug("{} ended: {}", sweep, outcome));
    }
}
