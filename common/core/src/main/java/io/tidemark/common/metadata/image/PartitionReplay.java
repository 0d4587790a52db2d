package io.tidemark.common.metadata.image;

import com.google.protobuf.UnknownFieldSet;
import io.tidemark.common.metadata.record.PartitionChanged;
import io.tidemark.common.metadata.record.PartitionCreated;
import io.tidemark.common.metadata.record.UnknownFields;
import java.util.function.IntUnaryOperator;

/** Applies events to one partition. */
final class PartitionReplay {
    private PartitionReplay() {}

    static PartitionImage created(PartitionCreated event, ListInterner interner) {
        BrokerIds replicas = interner.brokers(event.getReplicasCount(), event::getReplicas);
        PartitionImage.RareFields rareFields = PartitionImage.RareFields.of( //
                interner.brokers(event.getEligibleLeaderReplicasCount(), event::getEligibleLeaderReplicas),
                event.getLastKnownLeader(),
                interner.brokers(event.getAddingReplicasCount(), event::getAddingReplicas),
                interner.brokers(event.getRemovingReplicasCount(), event::getRemovingReplicas),
                event.getAwaitsReplicas(), event.getUnknownFields());
        boolean allInSync = event.getIsrList().equals(event.getReplicasList());
        BrokerIds isr = allInSync ? replicas : interner.brokers(event.getIsrCount(), event::getIsr);
        return new PartitionImage(replicas, isr, event.getLeader(), event.getLeaderEpoch(),
                event.getPartitionEpoch(),
                interner.directories(event.getDirectoriesCount(), event::getDirectories), rareFields);
    }

    static PartitionImage changed(PartitionImage was, PartitionChanged event, ListInterner interner) {
        BrokerIds replicas = brokers(PartitionChanged.REPLICAS_FIELD_NUMBER, was.replicas(),
                event.getReplicasCount(),
                event::getReplicas, event, interner);
        BrokerIds isr = brokers(PartitionChanged.ISR_FIELD_NUMBER, was.isr(), event.getIsrCount(),
                event::getIsr, event,
                interner);
        // Among many brokers few partitions have equal lists, so a complete ISR would keep a copy of its own.
        PartitionImage now = new PartitionImage(replicas, isr.equals(replicas) ? replicas : isr,
                event.hasLeader() ? event.getLeader() : was.leader(),
                event.hasLeaderEpoch() ? event.getLeaderEpoch() : was.leaderEpoch(),
                event.getPartitionEpoch(),
                directories(was, event, interner), rare(was.rareFields(), event, interner));
        requireEpochsRise(was, now);
        return now;
    }

    private static void requireEpochsRise(PartitionImage was, PartitionImage now) {
        if (now.partitionEpoch() <= was.partitionEpoch())
            throw new IllegalArgumentException("its partition epoch would go from " + was.partitionEpoch()
                    + " to " + now.partitionEpoch());
        if (now.leaderEpoch() < was.leaderEpoch())
            throw new IllegalArgumentException(
                    "its leader epoch would go from " + was.leaderEpoch() + " to " + now.leaderEpoch());
        if (now.leader() != was.leader() && now.leaderEpoch() == was.leaderEpoch())
            throw new IllegalArgumentException("its leader would go from " + was.leader() + " to "
                    + now.leader() + " within leader epoch " + now.leaderEpoch());
    }

    private static PartitionImage.RareFields rare(PartitionImage.RareFields was, PartitionChanged event,
            ListInterner interner) {
        return PartitionImage.RareFields.of( //
                brokers(PartitionChanged.ELIGIBLE_LEADER_REPLICAS_FIELD_NUMBER, was.eligibleLeaderReplicas(),
                        event.getEligibleLeaderReplicasCount(), event::getEligibleLeaderReplicas, event,
                        interner),
                event.hasLastKnownLeader() ? event.getLastKnownLeader() : was.lastKnownLeader(),
                brokers(PartitionChanged.ADDING_REPLICAS_FIELD_NUMBER, was.addingReplicas(),
                        event.getAddingReplicasCount(), event::getAddingReplicas, event, interner),
                brokers(PartitionChanged.REMOVING_REPLICAS_FIELD_NUMBER, was.removingReplicas(),
                        event.getRemovingReplicasCount(), event::getRemovingReplicas, event, interner),
                event.hasAwaitsReplicas() ? event.getAwaitsReplicas() : was.awaitsReplicas(),
                unknown(was.unknown(), event));
    }

    private static BrokerIds brokers(int field, BrokerIds was, int size, IntUnaryOperator now,
            PartitionChanged event, ListInterner interner) {
        if (size > 0)
            return interner.brokers(size, now);
        return isEmptied(event, field) ? BrokerIds.NONE : was;
    }

    /**
     * Directories are stored by the index of their replica, so an event that changes only the replicas invalidates
     * them.
     */
    private static ReplicaDirectories directories(PartitionImage was, PartitionChanged event,
            ListInterner interner) {
        if (event.getDirectoriesCount() > 0)
            return interner.directories(event.getDirectoriesCount(), event::getDirectories);
        boolean stay = event.getReplicasCount() == 0
                && !isEmptied(event, PartitionChanged.DIRECTORIES_FIELD_NUMBER);
        return stay ? was.directories() : ReplicaDirectories.UNKNOWN;
    }

    private static UnknownFieldSet unknown(UnknownFieldSet was, PartitionChanged event) {
        UnknownFieldSet now = UnknownFields.replace(was, event.getUnknownFields());
        for (int i = 0; i < event.getEmptiedCount(); i++)
            now = UnknownFields.without(now, event.getEmptied(i));
        return now;
    }

    private static boolean isEmptied(PartitionChanged event, int field) {
        for (int i = 0; i < event.getEmptiedCount(); i++) {
            if (event.getEmptied(i) == field)
                return true;
        }
        return false;
    }
}
