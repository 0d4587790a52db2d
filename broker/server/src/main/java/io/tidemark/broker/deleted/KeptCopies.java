package io.tidemark.broker.deleted;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KeptTopic;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.KeptReplicasSuspected;
import io.tidemark.controller.decision.CordonedBrokers;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds which brokers a deleted topic depends on. No drain moves its replicas, since they have no leader. */
final class KeptCopies {
    private final Set<Integer> registered;
    private final Set<Integer> cordoned = new HashSet<>();
    private final Set<Integer> running = new HashSet<>();

    KeptCopies(ClusterImage image, NodeConfig node) {
        registered = image.brokers().byId().keySet();
        for (BrokerImage each : image.brokers().all()) {
            if (CordonedBrokers.config(image, node, each.id()).isCordonedInMetadata(each.id()))
                cordoned.add(each.id());
            if (!each.isFenced())
                running.add(each.id());
        }
    }

    /** Returns the brokers of a topic that should not have replicas any more. */
    List<Integer> drainedBrokers(KeptTopic topic) {
        return topic.brokers().stream().filter(id -> cordoned.contains(id) || !registered.contains(id))
                .toList();
    }

    /**
     * Returns whether some brokers have a copy of a partition, and no other that is as good stays. A broker that is
     * fenced or cordoned may be on its way out too, so its copy does not count.
     */
    boolean dependsOn(KeptTopic topic, Set<Integer> leaving) {
        if (leaving.isEmpty())
            return false;
        for (PartitionImage each : topic.topic().partitions()) {
            Set<Integer> best = bestCopies(topic, each);
            if (best.stream().anyMatch(leaving::contains) && best.stream()
                    .noneMatch(id -> running.contains(id) && !cordoned.contains(id) && !leaving.contains(id)))
                return true;
        }
        return false;
    }

    /** Returns the brokers that are known to have all records, or else those that may have, or else those with any. */
    private Set<Integer> bestCopies(KeptTopic topic, PartitionImage partition) {
        Set<Integer> present = new HashSet<>(partition.replicas().toList());
        present.removeIf(
                id -> !registered.contains(id) || partition.isLost(id));
        List<KeptReplicasSuspected> suspicions = topic.event().getSuspicionsList();
        suspicions.stream().filter(KeptReplicasSuspected::getLost)
                .forEach(each -> present.remove(each.getBrokerId()));
        Set<Integer> electable = present.stream().filter(partition::isLeaderCandidate)
                .collect(Collectors.toSet());
        Set<Integer> complete = new HashSet<>(electable);
        complete.removeIf(
                id -> !partition.isr().contains(id) && !partition.eligibleLeaderReplicas().contains(id));
        suspicions.forEach(each -> complete.remove(each.getBrokerId()));
        return Stream.of(complete, electable).filter(each -> !each.isEmpty()).findFirst().orElse(present);
    }
}
