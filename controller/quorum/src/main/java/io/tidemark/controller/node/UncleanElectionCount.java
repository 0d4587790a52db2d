package io.tidemark.controller.node;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.TopicDelta;
import io.tidemark.common.metrics.OwnedCounter;
import io.tidemark.controller.decision.partition.UncleanElections;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the leaders that this controller has elected although they may lack acknowledged records, and names their
 * partitions in the log. Confined to the controller's shard, except {@link #get}.
 */
final class UncleanElectionCount {
    private static final Logger LOG = LoggerFactory.getLogger(UncleanElectionCount.class);

    private final NodeConfig config;
    private final OwnedCounter elections = new OwnedCounter();

    UncleanElectionCount(NodeConfig config) {
        this.config = config;
    }

    /** Counts the elections of a decision that this node has committed as the active controller. */
    void onCommitted(ClusterDelta delta) {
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
    long get() {
        return elections.get();
    }
}
