package io.tidemark.testing.bench.groups;

import io.tidemark.testing.bench.ClusterComparison;
import java.nio.file.Path;

/** Starts the two clusters that a part compares. In both, a new group does not wait for more members. */
final class GroupClusters {
    private GroupClusters() {}

    static ClusterComparison start(Path directory) throws Exception {
        return ClusterComparison.start(directory, "group.initial.rebalance.delay.ms=0");
    }
}
