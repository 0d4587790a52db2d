package io.tidemark.replication.metadata;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.PartitionImage;
import org.jspecify.annotations.Nullable;

/**
 * The part of a partition's metadata that its replicas act on.
 *
 * @param leader the leader's broker id, or {@link PartitionImage#NO_LEADER}
 * @param leaderEpoch increases with each new leader
 * @param partitionEpoch increases with each change
 * @param replicas all assigned brokers, including those that are being added or removed
 * @param isr the committed ISR, a subset of the replicas
 */
public record PartitionRegistration(int leader, int leaderEpoch, int partitionEpoch, BrokerIds replicas,
        BrokerIds isr) {
    public PartitionRegistration {
        if (leaderEpoch < 0 || partitionEpoch < 0)
            throw new IllegalArgumentException("a negative epoch");
        if (!replicas.containsAll(isr))
            throw new IllegalArgumentException("ISR " + isr + " is not within the replicas " + replicas);
    }

    public static PartitionRegistration of(PartitionImage image) {
        return new PartitionRegistration(image.leader(), image.leaderEpoch(), image.partitionEpoch(),
                image.replicas(), image.isr());
    }

    /** Returns the registration after the controllers have accepted an ISR proposal. */
    public PartitionRegistration withIsr(BrokerIds newIsr, int newPartitionEpoch) {
        return new PartitionRegistration(leader, leaderEpoch, newPartitionEpoch, replicas, newIsr);
    }

    public boolean isLedBy(int brokerId) {
        return leader == brokerId;
    }

    public boolean hasLeader() {
        return leader != PartitionImage.NO_LEADER;
    }

    /** Returns whether it is newer than another registration, which may be null. */
    public boolean isLaterThan(@Nullable PartitionRegistration known) {
        return known == null || leaderEpoch > known.leaderEpoch
                || (leaderEpoch == known.leaderEpoch && partitionEpoch > known.partitionEpoch);
    }
}
