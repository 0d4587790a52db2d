package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.PartitionImage;

/**
 * The replicas of a partition during and after a reassignment (KIP-455).
 *
 * @param replicas all current and future replicas, the preferred leader first
 * @param adding those that are being added, and do not count yet
 * @param removing those that are removed once the others are in sync
 */
record Assignment(BrokerIds replicas, BrokerIds adding, BrokerIds removing) {
    static Assignment of(PartitionImage partition) {
        return new Assignment(partition.replicas(), partition.addingReplicas(), partition.removingReplicas());
    }

    /**
     * Returns the assignment that leads from the current replicas to a target. The target is compared with the replicas
     * before any running reassignment: replicas that were being added are still to be added, or are removed at once if
     * the new target does not have them. Only those that may be needed as leader are removed in the normal way, when
     * the target can do without them.
     */
    static Assignment towards(PartitionImage was, BrokerIds target) {
        BrokerIds settled = of(was).originalReplicas();
        BrokerIds removing = without(was.replicas(), target);
        BrokerIds replicas = target;
        for (int i = 0; i < was.replicas().size(); i++) {
            int id = was.replicas().get(i);
            boolean needed = settled.contains(id) || was.isr().contains(id)
                    || was.eligibleLeaderReplicas().contains(id) || was.lastKnownLeader() == id;
            if (needed)
                replicas = replicas.plus(id);
            else
                removing = removing.minus(id);
        }
        return new Assignment(replicas, without(target, settled), removing);
    }

    boolean isUnderWay() {
        return !adding.isEmpty() || !removing.isEmpty();
    }

    /** Returns the replicas after the reassignment. */
    BrokerIds target() {
        return without(replicas, removing);
    }

    /** Returns the replicas before the reassignment: all but those that are being added. */
    BrokerIds originalReplicas() {
        return without(replicas, adding);
    }

    Assignment completed() {
        return new Assignment(target(), BrokerIds.NONE, BrokerIds.NONE);
    }

    /** Returns {@code ids} without those in {@code gone}, in their order. */
    static BrokerIds without(BrokerIds ids, BrokerIds gone) {
        BrokerIds rest = ids;
        for (int i = 0; i < gone.size(); i++)
            rest = rest.minus(gone.get(i));
        return rest;
    }

    /** Returns those of {@code order} that are in {@code ids}, in the order of the former. */
    static BrokerIds among(BrokerIds order, BrokerIds ids) {
        if (ids.isEmpty() || ids.equals(order))
            return ids;
        BrokerIds found = order;
        for (int i = 0; i < order.size(); i++) {
            if (!ids.contains(order.get(i)))
                found = found.minus(order.get(i));
        }
        return found;
    }
}
