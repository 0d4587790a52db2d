package io.tidemark.common.metadata.image;

import com.google.protobuf.UnknownFieldSet;
import io.tidemark.common.metadata.record.PartitionChanged;
import io.tidemark.common.metadata.record.PartitionCreated;
import io.tidemark.common.metadata.record.UnknownFields;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.function.IntUnaryOperator;

/**
 * Applies the events of one replay to single partitions. A million partitions on ten brokers have only 720 different
 * lists of three replicas, so partitions with equal lists share one object. Owned by one thread.
 */
final class PartitionReplay {

    /** The number of different lists of each kind that are interned. */
    static final int MAX_SHARED = 1 << 16;

    private final Map<BrokerIds, BrokerIds> brokerLists = new HashMap<>();
    private final Map<ReplicaDirectories, ReplicaDirectories> directoryLists = new HashMap<>();

    PartitionImage created(PartitionCreated event) {
        BrokerIds replicas = internBrokers(event.getReplicasCount(), event::getReplicas);
        PartitionImage.RareFields rareFields = PartitionImage.RareFields.of( //
                internBrokers(event.getEligibleLeaderReplicasCount(), event::getEligibleLeaderReplicas),
                event.getLastKnownLeader(),
                internBrokers(event.getAddingReplicasCount(), event::getAddingReplicas),
                internBrokers(event.getRemovingReplicasCount(), event::getRemovingReplicas),
                event.getAwaitsReplicas(), event.getUnknownFields());
        boolean allInSync = event.getIsrList().equals(event.getReplicasList());
        BrokerIds isr = allInSync ? replicas : internBrokers(event.getIsrCount(), event::getIsr);
        return new PartitionImage(replicas, isr, event.getLeader(), event.getLeaderEpoch(),
                event.getPartitionEpoch(),
                internDirectories(event.getDirectoriesCount(), event::getDirectories), rareFields);
    }

    PartitionImage changed(PartitionImage was, PartitionChanged event) {
        BrokerIds replicas = brokers(PartitionChanged.REPLICAS_FIELD_NUMBER, was.replicas(),
                event.getReplicasCount(), event::getReplicas, event);
        BrokerIds isr = brokers(PartitionChanged.ISR_FIELD_NUMBER, was.isr(), event.getIsrCount(),
                event::getIsr, event);
        // Among many brokers few partitions have equal lists, so a complete ISR would keep a copy of its own.
        PartitionImage now = new PartitionImage(replicas, isr.equals(replicas) ? replicas : isr,
                event.hasLeader() ? event.getLeader() : was.leader(),
                event.hasLeaderEpoch() ? event.getLeaderEpoch() : was.leaderEpoch(),
                event.getPartitionEpoch(),
                directories(was, event), rare(was.rareFields(), event));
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

    private PartitionImage.RareFields rare(PartitionImage.RareFields was, PartitionChanged event) {
        return PartitionImage.RareFields.of( //
                brokers(PartitionChanged.ELIGIBLE_LEADER_REPLICAS_FIELD_NUMBER, was.eligibleLeaderReplicas(),
                        event.getEligibleLeaderReplicasCount(), event::getEligibleLeaderReplicas, event),
                event.hasLastKnownLeader() ? event.getLastKnownLeader() : was.lastKnownLeader(),
                brokers(PartitionChanged.ADDING_REPLICAS_FIELD_NUMBER, was.addingReplicas(),
                        event.getAddingReplicasCount(), event::getAddingReplicas, event),
                brokers(PartitionChanged.REMOVING_REPLICAS_FIELD_NUMBER, was.removingReplicas(),
                        event.getRemovingReplicasCount(), event::getRemovingReplicas, event),
                event.hasAwaitsReplicas() ? event.getAwaitsReplicas() : was.awaitsReplicas(),
                unknown(was.unknown(), event));
    }

    private BrokerIds brokers(int field, BrokerIds was, int size, IntUnaryOperator now,
            PartitionChanged event) {
        if (size > 0)
            return internBrokers(size, now);
        return isEmptied(event, field) ? BrokerIds.NONE : was;
    }

    /**
     * Directories are stored by the index of their replica, so an event that changes only the replicas invalidates
     * them.
     */
    private ReplicaDirectories directories(PartitionImage was, PartitionChanged event) {
        if (event.getDirectoriesCount() > 0)
            return internDirectories(event.getDirectoriesCount(), event::getDirectories);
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

    /** Reads the ids of a record through {@code element}, which avoids boxing them. */
    BrokerIds internBrokers(int size, IntUnaryOperator element) {
        return size == 0 ? BrokerIds.NONE : shared(brokerLists, BrokerIds.of(size, element));
    }

    ReplicaDirectories internDirectories(int size, IntToLongFunction element) {
        return size == 0 ? ReplicaDirectories.UNKNOWN
                : shared(directoryLists, ReplicaDirectories.ofHalves(size, element));
    }

    private static <T> T shared(Map<T, T> known, T value) {
        T first = known.get(value);
        if (first != null)
            return first;
        if (known.size() < MAX_SHARED)
            known.put(value, value);
        return value;
    }
}
