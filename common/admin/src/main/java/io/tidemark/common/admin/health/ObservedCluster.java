package io.tidemark.common.admin.health;

import io.tidemark.common.admin.cluster.BrokerPlacements;
import io.tidemark.common.admin.cluster.HiddenTopics;
import io.tidemark.common.status.BalancePart;
import io.tidemark.common.status.SlowDisk;
import io.tidemark.common.status.SlowDisksPart;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What was read from a cluster at about the same time.
 *
 * @param clusterId empty if it is not known
 * @param nodes the brokers, ordered by id
 * @param partitions the partitions that were asked for, ordered by topic and number
 * @param minInsyncReplicas {@code min.insync.replicas} by topic; absent for topics whose configs were not read
 * @param letters the dead letters of share groups; only read with all partitions
 * @param unread sentences about what could not be read
 */
public record ObservedCluster(String clusterId, List<ObservedNode> nodes, ObservedQuorum quorum,
        List<ObservedPartition> partitions, Map<String, Integer> minInsyncReplicas,
        List<ObservedFeature> features, List<ObservedLetters> letters, List<String> unread) {
    public ObservedCluster {
        nodes = List.copyOf(nodes);
        partitions = List.copyOf(partitions);
        minInsyncReplicas = Map.copyOf(minInsyncReplicas);
        features = List.copyOf(features);
        letters = List.copyOf(letters);
        unread = List.copyOf(unread);
    }

    /** The same cluster with only some of its partitions. */
    public ObservedCluster with(List<ObservedPartition> some) {
        return new ObservedCluster(clusterId, nodes, quorum, some, minInsyncReplicas, features, letters,
                unread);
    }

    /** What the automatic balance is doing, as far as a broker has been told; empty while it is off. */
    public Optional<String> automaticBalance() {
        return nodes.stream().map(each -> each.part(BalancePart.class).getAutomaticBalance())
                .filter(each -> !each.isEmpty()).findFirst();
    }

    /** The placements according to the brokers that are not fenced. */
    public BrokerPlacements placements() {
        return BrokerPlacements
                .of(nodes.stream().filter(each -> !each.isFenced()).map(ObservedNode::result).toList());
    }

    /** The topics that {@link #partitions} lacks, since the client may not describe them. */
    public HiddenTopics hiddenTopics() {
        return placements().hiddenTopics();
    }

    /** The number of partitions, including those of hidden topics. */
    public int partitionCount() {
        return partitions.size() + hiddenTopics().counts().getPartitions();
    }

    /** The worst report about each directory, ordered by node. */
    Collection<SlowDisk> slowDisks() {
        Set<SlowDisk> worst = new TreeSet<>(
                Comparator.comparingInt(SlowDisk::getNodeId).thenComparing(SlowDisk::getDirectory));
        nodes.stream().flatMap(each -> each.part(SlowDisksPart.class).getSlowDisksList().stream())
                .sorted(Comparator.comparing(SlowDisk::getStalled).thenComparingLong(SlowDisk::getDurationMs)
                        .reversed())
                .forEach(worst::add);
        return worst;
    }

    /** Whether a controller's metadata log hangs. It may still answer, but cannot help to commit. */
    boolean isStalledController(int id) {
        return slowDisks().stream()
                .anyMatch(each -> each.getNodeId() == id && each.getMetadataLog() && each.getStalled());
    }

    /** Returns whether one of a broker's log directories does not respond. */
    boolean isStalledBroker(int id) {
        return slowDisks().stream()
                .anyMatch(each -> each.getNodeId() == id && !each.getMetadataLog() && each.getStalled());
    }

    /** The brokers that get no new replicas. */
    public List<Integer> cordoned() {
        BrokerPlacements placements = placements();
        return nodes.stream().map(ObservedNode::id).filter(id -> placements.get(id).getCordoned()).toList();
    }

    /** Whether no majority of the controllers is there, so that the metadata is that of an earlier time. */
    public boolean isMetadataOld() {
        return quorum instanceof ObservedQuorum.Lost;
    }

    /** Returns {@code min.insync.replicas} as leaders apply it: at most the number of replicas. Null if it was not read. */
    public @Nullable Integer requiredInSync(ObservedPartition partition) {
        Integer configured = minInsyncReplicas.get(partition.topic());
        return configured == null ? null : Math.min(configured, partition.replicas().size());
    }

    /**
     * A feature whose level the cluster has agreed on.
     *
     * @param level the cluster's level
     * @param supported the highest level that the responding node supports
     */
    public record ObservedFeature(String name, int level, int supported) {}
}
