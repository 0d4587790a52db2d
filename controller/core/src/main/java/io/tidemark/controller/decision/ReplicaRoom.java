package io.tidemark.controller.decision;

import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.key.MemoryKeys;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicsImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.Errors;

/**
 * How many further replicas each broker can take, while the topics or partitions of one request are decided. Replicas of
 * internal topics count but are never refused for lack of memory, since all clients depend on them. A cordoned broker
 * takes none. Not thread-safe.
 */
public final class ReplicaRoom {
    private final TopicsImage topics;
    private final ReplicaCapacities capacities;
    private final Set<Integer> cordoned;

    /** The replicas that the request has added so far, by broker id. */
    private final Map<Integer, Integer> added = new HashMap<>();

    public ReplicaRoom(ClusterImage image, DecisionContext context) {
        topics = image.topics();
        capacities = context.reports().capacities();
        cordoned = CordonedBrokers.of(image, context).ids();
    }

    /** Returns the brokers that get no new replicas. */
    public Set<Integer> cordoned() {
        return cordoned;
    }

    /** Returns how many further replicas fit on a broker. */
    public int of(int brokerId) {
        return Math.max(0, capacities.of(brokerId) - held(brokerId));
    }

    private int held(int brokerId) {
        return topics.replicaCount(brokerId) + added.getOrDefault(brokerId, 0);
    }

    /** Returns why new replicas of a topic do not fit; empty if they do. */
    public Optional<Refusal> refuse(String topic, List<BrokerIds> replicas) {
        Map<Integer, Integer> wanted = new TreeMap<>();
        count(replicas, wanted);
        Optional<Refusal> ofCordon = wanted.keySet().stream().filter(cordoned::contains).findFirst()
                .map(id -> new Refusal(Errors.INVALID_REPLICA_ASSIGNMENT, CordonedBrokers.explain(id)));
        if (ofCordon.isPresent() || InternalTopics.isInternal(topic))
            return ofCordon;
        return refuseByMemory(replicas);
    }

    /** The same for replicas that are on their brokers' disks already, so that a cordon does not matter. */
    public Optional<Refusal> refuseByMemory(List<BrokerIds> replicas) {
        Map<Integer, Integer> wanted = new TreeMap<>();
        count(replicas, wanted);
        return wanted.entrySet().stream().filter(each -> each.getValue() > of(each.getKey())).findFirst()
                .map(each -> refusal(each.getKey(), each.getValue()));
    }

    private Refusal refusal(int brokerId, int wanted) {
        return new Refusal(Errors.POLICY_VIOLATION, "Broker " + brokerId + " has " + held(brokerId)
                + " replicas and memory for " + of(brokerId) + " more, but would get " + wanted
                + ". Delete topics, add brokers, or raise its heap size or "
                + MemoryKeys.MEMORY_BUDGET_PARTITIONS_BYTES.name() + ".");
    }

    /** Counts new replicas that the request is granted. */
    public void take(List<BrokerIds> replicas) {
        count(replicas, added);
    }

    private static void count(List<BrokerIds> replicas, Map<Integer, Integer> byBroker) {
        for (BrokerIds each : replicas) {
            for (int i = 0; i < each.size(); i++) byBroker.merge(each.get(i), 1, Integer::sum);
        }
    }
}
