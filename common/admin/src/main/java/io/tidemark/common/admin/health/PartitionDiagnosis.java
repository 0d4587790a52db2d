package io.tidemark.common.admin.health;

import io.tidemark.common.admin.health.ReplicaCause.Behind;
import io.tidemark.common.admin.health.ReplicaCause.InFailedDirectory;
import io.tidemark.common.admin.health.ReplicaCause.OnFullDisk;
import io.tidemark.common.admin.health.ReplicaCause.OnStalledDisk;
import io.tidemark.common.admin.health.ReplicaCause.OnUnavailableBroker;
import io.tidemark.common.status.LogDirectoryDisk;
import io.tidemark.common.status.OutOfSyncReplica;
import io.tidemark.common.status.ResourcesPart;
import io.tidemark.common.status.SlowDisk;
import io.tidemark.common.status.TroublePart;
import io.tidemark.common.status.TroubledPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Judges partitions, with what the nodes know of them beyond the metadata. */
final class PartitionDiagnosis {
    private record ReplicaKey(String topic, int partition, int brokerId) {}

    private final ObservedCluster cluster;
    private final BrokerStates brokers;
    private final Map<TopicPartition, Long> leaderless = new HashMap<>();
    private final Map<ReplicaKey, OutOfSyncReplica> outOfSync = new HashMap<>();
    private final Map<Integer, ObservedNode> nodes = new HashMap<>();
    private final List<SlowDisk> stalledDisks;

    PartitionDiagnosis(ObservedCluster cluster, BrokerStates brokers) {
        this.cluster = cluster;
        this.brokers = brokers;
        this.stalledDisks = cluster.slowDisks().stream()
                .filter(each -> each.getStalled() && !each.getMetadataLog()).toList();
        for (ObservedNode node : cluster.nodes()) {
            nodes.put(node.id(), node);
            node.part(TroublePart.class).getTroubledPartitionsList().forEach(this::remember);
        }
    }

    private void remember(TroubledPartition partition) {
        if (partition.hasLeaderlessSinceMs())
            leaderless.merge(new TopicPartition(partition.getTopic(), partition.getPartition()),
                    partition.getLeaderlessSinceMs(), Math::max);
        for (OutOfSyncReplica replica : partition.getOutOfSyncList())
            outOfSync.merge(
                    new ReplicaKey(partition.getTopic(), partition.getPartition(), replica.getBrokerId()),
                    replica, PartitionDiagnosis::joined);
    }

    /** Joins two nodes' answers: the longer memory, and the distance that only the leader knows. */
    private static OutOfSyncReplica joined(OutOfSyncReplica one, OutOfSyncReplica other) {
        OutOfSyncReplica.Builder joined = one.toBuilder().mergeFrom(other);
        if (one.hasSinceMs() && one.getSinceMs() > other.getSinceMs())
            joined.setSinceMs(one.getSinceMs());
        return joined.build();
    }

    /** Judges all partitions that were read. */
    List<PartitionHealth> all() {
        return cluster.partitions().stream().map(this::state).toList();
    }

    private PartitionHealth state(ObservedPartition partition) {
        Integer required = cluster.requiredInSync(partition);
        boolean hasLeader = partition.hasLeader();
        return new PartitionHealth(partition, condition(partition, required), required,
                hasLeader ? null
                        : leaderless.get(new TopicPartition(partition.topic(), partition.partition())),
                causes(partition, partition.outOfSync()),
                hasLeader ? List.of() : causes(partition, partition.isr()));
    }

    private List<ReplicaCause> causes(ObservedPartition partition, List<Integer> brokerIds) {
        return brokerIds.isEmpty() ? List.of()
                : brokerIds.stream().map(id -> cause(partition, id)).toList();
    }

    private PartitionCondition condition(ObservedPartition partition, @Nullable Integer required) {
        int inSync = partition.isr().size();
        if (!partition.hasLeader())
            return PartitionCondition.NO_LEADER;
        if (brokers.isDown(partition.leader())
                || brokers.get(partition.leader()).silence() == BrokerState.SilenceCause.STALLED_DISK)
            return PartitionCondition.LEADER_DOWN;
        if (required != null && inSync < required)
            return PartitionCondition.BELOW_MIN_ISR;
        if (cluster.isMetadataOld() && partition.isr().stream().anyMatch(brokers::isDown))
            return PartitionCondition.WRITES_WAIT;
        if (inSync == partition.replicas().size())
            return PartitionCondition.IN_SYNC;
        return required != null && inSync == required ? PartitionCondition.AT_MIN_ISR
                : PartitionCondition.UNDER_REPLICATED;
    }

    private ReplicaCause cause(ObservedPartition partition, int id) {
        OutOfSyncReplica known = outOfSync
                .get(new ReplicaKey(partition.topic(), partition.partition(), id));
        Long sinceMs = known != null && known.hasSinceMs() ? (Long) known.getSinceMs() : null;
        BrokerState broker = brokers.get(id);
        if (!broker.condition().isAvailable() || broker.silence() == BrokerState.SilenceCause.STALLED_DISK)
            return new OnUnavailableBroker(broker, sinceMs);
        String failedDirectory = failedDirectory(partition, id);
        if (failedDirectory != null)
            return new InFailedDirectory(id, failedDirectory, sinceMs);
        SlowDisk stalledDisk = stalledDisk(partition, id);
        if (stalledDisk != null)
            return new OnStalledDisk(id, stalledDisk.getDirectory(), sinceMs);
        if (broker.condition() == BrokerCondition.UNREACHABLE)
            return new OnUnavailableBroker(broker, sinceMs);
        Behind behind = new Behind(id, sinceMs,
                known != null && known.hasLagRecords() ? (Long) known.getLagRecords() : null,
                known != null && known.hasLastFetchMs() ? (Long) known.getLastFetchMs() : null);
        String fullDisk = behind.isFetching() ? null : fullDisk(partition, id);
        return fullDisk == null ? behind : new OnFullDisk(id, fullDisk, sinceMs);
    }

    /** A stalled log directory of a broker, unless the replica is known to be in another one; otherwise null. */
    @Nullable
    SlowDisk stalledDisk(ObservedPartition partition, int brokerId) {
        ObservedNode node = nodes.get(brokerId);
        if (node == null)
            return null;
        TopicPartition name = new TopicPartition(partition.topic(), partition.partition());
        return stalledDisks.stream().filter(each -> each.getNodeId() == brokerId)
                .filter(stalled -> node.directories().stream()
                        .noneMatch(each -> !each.path().equals(stalled.getDirectory())
                                && each.replicas().contains(name)))
                .findFirst().orElse(null);
    }

    /** The log directory with the replica, if its disk is full; otherwise null. */
    private @Nullable String fullDisk(ObservedPartition partition, int brokerId) {
        ObservedNode node = nodes.get(brokerId);
        if (node == null)
            return null;
        TopicPartition name = new TopicPartition(partition.topic(), partition.partition());
        return node.part(ResourcesPart.class).getDisksList().stream().filter(LogDirectoryDisk::getFull)
                .map(LogDirectoryDisk::getDirectory)
                .filter(full -> node.directories().stream()
                        .anyMatch(each -> each.path().equals(full) && each.replicas().contains(name)))
                .findFirst().orElse(null);
    }

    /** The failed directory of a broker that must have the replica, since no other one has it; null if there is none. */
    private @Nullable String failedDirectory(ObservedPartition partition, int brokerId) {
        ObservedNode node = nodes.get(brokerId);
        if (node == null)
            return null;
        TopicPartition name = new TopicPartition(partition.topic(), partition.partition());
        if (node.directories().stream()
                .anyMatch(each -> each.failure() == null && each.replicas().contains(name)))
            return null;
        return node.directories().stream().filter(each -> each.failure() != null).map(ObservedDirectory::path)
                .findFirst().orElse(null);
    }
}
