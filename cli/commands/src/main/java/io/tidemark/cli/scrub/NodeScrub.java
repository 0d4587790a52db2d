package io.tidemark.cli.scrub;

import io.tidemark.common.status.DamagedReplica;
import io.tidemark.common.status.ScrubStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is known of one node's scrub. Immutable.
 *
 * @param status its last answer; null before the first one
 * @param damaged its replicas with damage that is not repaired, up to a limit
 * @param damagedCount how many there are in all
 * @param problem why the node does not scrub, as a sentence about it; null if it does
 */
record NodeScrub(int brokerId, @Nullable ScrubStatus status, List<DamagedReplica> damaged, int damagedCount,
        @Nullable String problem) {
    static NodeScrub unknown(int brokerId) {
        return new NodeScrub(brokerId, null, List.of(), 0, null);
    }

    NodeScrub failed(String newProblem) {
        return new NodeScrub(brokerId, status, damaged, damagedCount, newProblem);
    }

    /** Whether it has read everything. */
    boolean isDone() {
        return status != null && status.getDone();
    }

    /** Whether nothing more is expected from the node. */
    boolean isOver() {
        return problem != null || isDone();
    }
}
