package io.tidemark.broker.status;

import io.tidemark.common.metadata.image.PartitionImage;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Decides whether something is wrong with a partition. Immutable.
 *
 * @param silentBrokers brokers that do not respond although the metadata does not say so, since no controller can
 *     change it; with the milliseconds since they last did
 */
record PartitionTrouble(Map<Integer, Long> silentBrokers) {
    /** Decides by the metadata alone. */
    static final PartitionTrouble BY_METADATA = new PartitionTrouble(Map.of());

    /** Returns for how many milliseconds one of the silent brokers has not responded; empty for another broker. */
    OptionalLong silentMs(int brokerId) {
        Long silentMs = silentBrokers.get(brokerId);
        return silentMs == null ? OptionalLong.empty() : OptionalLong.of(silentMs);
    }

    /** Returns whether the partition has a leader and all its replicas are in sync. */
    boolean isWell(PartitionImage partition) {
        if (isLeaderless(partition))
            return false;
        if (silentBrokers.isEmpty() && partition.isr().size() == partition.replicas().size())
            return true;
        return partition.replicas().stream().noneMatch(each -> isOutOfSync(partition, each));
    }

    boolean isLeaderless(PartitionImage partition) {
        return !partition.hasLeader() || silentBrokers.containsKey(partition.leader());
    }

    /**
     * Returns whether a broker's replica is out of sync. A replica that a reassignment is still creating does not
     * count, as in Kafka's tools.
     */
    boolean isOutOfSync(PartitionImage partition, int brokerId) {
        return partition.replicas().contains(brokerId) && !partition.addingReplicas().contains(brokerId)
                && (!partition.isr().contains(brokerId) || silentBrokers.containsKey(brokerId));
    }
}
