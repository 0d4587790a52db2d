package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.PartitionImage;

/**
 * The requested change of a partition, before the rules are applied.
 *
 * @param assignment the requested replicas
 * @param isr the requested ISR
 * @param electPreferred whether the first replica is to be elected if possible, though there is another leader
 * @param electUnclean whether a replica may be elected that may lack records, though the topic does not allow it
 * @param uncleanReplica a broker that stopped uncleanly and may lack its last records; {@link PartitionImage#NO_LEADER}
 *             for none
 * @param lostLog whether that broker lost its log of this partition, with the log directory
 */
record RequestedChange(Assignment assignment, BrokerIds isr, boolean electPreferred, boolean electUnclean,
        int uncleanReplica, boolean lostLog) {
    /** Returns a request without changes, to which the rules are applied. */
    static RequestedChange none(PartitionImage was) {
        return new RequestedChange(Assignment.of(was), was.isr(), false, false, PartitionImage.NO_LEADER,
                false);
    }

    RequestedChange withIsr(BrokerIds wanted) {
        return new RequestedChange(assignment, wanted, electPreferred, electUnclean, uncleanReplica, lostLog);
    }

    RequestedChange withAssignment(Assignment wanted) {
        return new RequestedChange(wanted, isr, electPreferred, electUnclean, uncleanReplica, lostLog);
    }

    RequestedChange withPreferredLeader() {
        return new RequestedChange(assignment, isr, true, electUnclean, uncleanReplica, lostLog);
    }

    RequestedChange withUncleanLeader() {
        return new RequestedChange(assignment, isr, electPreferred, true, uncleanReplica, lostLog);
    }

    RequestedChange withUncleanReplica(int brokerId, boolean lostLog) {
        return new RequestedChange(assignment, isr, electPreferred, electUnclean, brokerId, lostLog);
    }
}
