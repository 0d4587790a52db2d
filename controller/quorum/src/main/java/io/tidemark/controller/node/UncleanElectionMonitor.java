package io.tidemark.controller.node;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ConfigImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.image.TopicDelta;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metrics.OwnedCounter;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.decision.partition.UncleanElectionSweep;
import io.tidemark.controller.decision.partition.UncleanElections;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts unclean elections when a config allows them. Counts the leaders that this controller has elected although they
 * may lack acknowledged records, and names their partitions in the log. Confined to the controller's shard.
 */
final class UncleanElectionMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(UncleanElectionMonitor.class);

    private final QuorumController controller;
    private final NodeConfig config;
    private final OwnedCounter elections = new OwnedCounter();

    UncleanElectionMonitor(NodeConfig config, QuorumController controller) {
        this.config = config;
        this.controller = controller;
    }

    /** Called for each change of the committed image. */
    void onCommitted(ClusterDelta delta) {
        if (!controller.isActive())
            return;
        if (!delta.configs().isEmpty())
            startElections(delta);
        countElections(delta);
    }

    /** After a change of {@code unclean.leader.election.enable}, partitions without a leader may get one. */
    private void startElections(ClusterDelta delta) {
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

    /** Counts the elections of a decision that this node has committed as the active controller. */
    private void countElections(ClusterDelta delta) {
        UncleanElections unclean = new UncleanElections(delta, config);
        for (TopicDelta topic : delta.topics().values()) {
            int[] partitions = unclean.of(topic).toArray();
            elections.add(partitions.length);
            if (partitions.length > 0)
                LOG.warn(
                        "Unclean leader election: acknowledged records of {} may be lost, since an out-of-sync"
                                + " replica leads partitions {}",
                        topic.name(), Arrays.toString(partitions));
        }
    }

    /** Returns the number of elections since the start. Callable on any thread. */
    long count() {
        return elections.get();
    }
}
