package io.tidemark.broker.status;

import io.tidemark.broker.repair.DamagedReplicas;
import io.tidemark.common.status.DamagedReplica;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusResponse;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Describes the damaged replicas of the node. Safe on any thread. */
public final class DamageStatus {
    private final DamagedReplicas damaged;

    public DamageStatus(DamagedReplicas damaged) {
        this.damaged = damaged;
    }

    /**
     * Adds the damaged replicas to a response.
     *
     * @param topics the names of the topics that are wanted; all if empty
     */
    public void addTo(NodeStatusResponse.Builder response, Collection<String> topics) {
        Set<String> wanted = Set.copyOf(topics);
        List<DamagedReplica> found = damaged.sinceMs().entrySet().stream()
                .filter(each -> wanted.isEmpty() || wanted.contains(each.getKey().topic()))
                .map(each -> DamagedReplica.newBuilder().setTopic(each.getKey().topic())
                        .setPartition(each.getKey().partition()).setSinceMs(each.getValue()).build())
                .sorted(Comparator.comparing(DamagedReplica::getTopic)
                        .thenComparingInt(DamagedReplica::getPartition))
                .toList();
        response.setDamagedReplicaCount(found.size())
                .addAllDamagedReplicas(
                        found.subList(0, Math.min(found.size(), NodeStatusApi.MAX_PARTITIONS)));
    }
}
