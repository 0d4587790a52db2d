package io.tidemark.controller.decision.partition;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of one topic that decides on its leaders: the topic's own value, else that of all brokers, else the
 * default; for unclean elections the controller's file comes before the default.
 *
 * <p>The number of replicas that must be in sync decides which replicas are eligible leaders, so it must not be larger
 * here than for any broker that may lead; therefore it cannot be set for a single broker, and the value in a
 * configuration file does not count.
 */
final class TopicReplicationConfig {
    private final Optional<Integer> minInsync;
    private final boolean unclean;

    private TopicReplicationConfig(Optional<Integer> minInsync, boolean unclean) {
        this.minInsync = minInsync;
        this.unclean = unclean;
    }

    /** Returns the configuration of a topic without values of its own. */
    static TopicReplicationConfig ofCluster(ClusterImage image, NodeConfig node) {
        ConfigImage all = image.configs().of(ConfigResource.CLUSTER_DEFAULT);
        Optional<Integer> minInsync = ReplicationKeys.MIN_INSYNC_REPLICAS.valueIn(all::value)
                .flatMap(set -> set);
        boolean unclean = ReplicationKeys.UNCLEAN_LEADER_ELECTION_ENABLE.valueIn(all::value)
                .orElseGet(() -> node.get(ReplicationKeys.UNCLEAN_LEADER_ELECTION_ENABLE));
        return new TopicReplicationConfig(minInsync, unclean);
    }

    /** Returns the configuration with a topic's own values. */
    TopicReplicationConfig with(ConfigImage own) {
        if (own.isEmpty())
            return this;
        Optional<Integer> ownMinInsync = TopicKeys.MIN_INSYNC_REPLICAS.valueIn(own::value)
                .flatMap(set -> set);
        return new TopicReplicationConfig(ownMinInsync.or(() -> minInsync),
                TopicKeys.UNCLEAN_LEADER_ELECTION_ENABLE.valueIn(own::value).orElse(unclean));
    }

    /** Returns how many of that many replicas must be in sync: at least one, and never more than there are. */
    int minInsyncReplicas(int replicas) {
        int wanted = minInsync.orElseGet(() -> TopicConfig.half(replicas));
        return Math.max(1, Math.min(replicas, wanted));
    }

    /** Returns whether a leader that may lack acknowledged records is better than none. */
    boolean allowUncleanElection() {
        return unclean;
    }

    /** Returns the configuration of each topic of one image. Not thread-safe. */
    static final class ByTopic {
        private final ClusterImage image;
        private final TopicReplicationConfig ofCluster;
        private @Nullable TopicImage last;
        private TopicReplicationConfig ofLast;

        ByTopic(ClusterImage image, NodeConfig node) {
            this.image = image;
            ofCluster = ofCluster(image, node);
            ofLast = ofCluster;
        }

        /** The result for the last topic is cached: most callers read many partitions of one topic in a row. */
        @SuppressWarnings("ReferenceEquality")
        TopicReplicationConfig of(TopicImage topic) {
            if (topic != last) {
                ofLast = ofCluster.with(image.configs().of(ConfigResource.topic(topic.name())));
                if (QuorumRecovery.isUnconfirmed(image)) // the permission may have been withdrawn since
                    ofLast = new TopicReplicationConfig(ofLast.minInsync, false);
                last = topic;
            }
            return ofLast;
        }
    }
}
