package io.tidemark.replication.metadata;

import io.tidemark.common.id.Era;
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
 * @param mirroring null unless the partition is or was copied from another cluster
 */
public record PartitionRegistration(int leader, int leaderEpoch, int partitionEpoch, BrokerIds replicas,
        BrokerIds isr, @Nullable Mirroring mirroring) {
    public PartitionRegistration {
        if (leaderEpoch < 0 || partitionEpoch < 0)
            throw new IllegalArgumentException("a negative epoch");
        if (!replicas.containsAll(isr))
            throw new IllegalArgumentException("ISR " + isr + " is not within the replicas " + replicas);
    }

    public static PartitionRegistration of(PartitionImage image, @Nullable Mirroring mirroring) {
        return new PartitionRegistration(image.leader(), image.leaderEpoch(), image.partitionEpoch(),
                image.replicas(), image.isr(), mirroring);
    }

    /** Returns the registration after the controllers have accepted an ISR proposal. */
    public PartitionRegistration withIsr(BrokerIds newIsr, int newPartitionEpoch) {
        return new PartitionRegistration(leader, leaderEpoch, newPartitionEpoch, replicas, newIsr, mirroring);
    }

    /** Returns whether only a mirror appends to the partition. */
    public boolean isReadOnly() {
        return mirroring != null && mirroring.isReadOnly();
    }

    /** Returns whether the partition was promoted in this era, so that older producers are another cluster's. */
    public boolean isPromoted() {
        return mirroring != null && !mirroring.isReadOnly() && mirroring.era() == Era.of(leaderEpoch);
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
