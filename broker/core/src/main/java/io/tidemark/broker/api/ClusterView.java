package io.tidemark.broker.api;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.Listener;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;

/**
 * The cluster's metadata as clients of one listener see it: with each broker's advertised address of that listener,
 * and without fenced brokers. Immutable.
 *
 * @param image a single image, so that a response is consistent
 * @param listenerName the listener that the client is connected to
 */
public record ClusterView(ClusterImage image, String listenerName) {
    /** Returns the broker's address on this listener; empty if the broker is fenced or has no such listener. */
    public Optional<Listener> endpoint(int brokerId) {
        BrokerImage broker = image.brokers().broker(brokerId);
        return broker == null || broker.isFenced() ? Optional.empty() : broker.listener(listenerName);
    }

    /** Returns the brokers that are reachable on this listener, in the order of their ids. */
    public List<BrokerImage> reachable() {
        return image.brokers().all().stream().filter(each -> endpoint(each.id()).isPresent()).toList();
    }

    /** Returns the brokers that have this listener, including fenced ones, in the order of their ids. */
    public List<BrokerImage> registered() {
        return image.brokers().all().stream().filter(each -> each.listener(listenerName).isPresent())
                .toList();
    }

    /** Returns whether the broker is registered and not fenced, on whatever listener. */
    public boolean isAlive(int brokerId) {
        BrokerImage broker = image.brokers().broker(brokerId);
        return broker != null && !broker.isFenced();
    }

    /** Returns the replicas that are offline or not reachable on this listener. */
    public List<Integer> offlineReplicas(PartitionImage partition) {
        List<Integer> offline = List.of();
        for (int i = 0; i < partition.replicas().size(); i++) {
            if (isReachable(partition, i))
                continue;
            if (offline.isEmpty())
                offline = new ArrayList<>();
            offline.add(partition.replicas().get(i));
        }
        return offline;
    }

    /**
     * Returns whether a replica's broker is reachable and its log directory online; an unknown directory counts as
     * online.
     */
    private boolean isReachable(PartitionImage partition, int index) {
        BrokerImage broker = image.brokers().broker(partition.replicas().get(index));
        return broker != null && !broker.isFenced() && broker.listener(listenerName).isPresent()
                && broker.isOnline(partition.directories().get(index));
    }

    /**
     * Returns a reachable member of the ISR other than the leader, or {@link PartitionImage#NO_LEADER}. If it has not
     * replaced a stale leader, it has newer metadata.
     *
     * @param attempt selects the member; it is hashed, since a client's correlation ids may grow in any fixed step
     */
    public int possibleSuccessor(PartitionImage partition, int attempt) {
        List<Integer> others = reachable(partition.isr()).stream().filter(each -> each != partition.leader())
                .toList();
        int hash = Utils.murmur2(ByteBuffer.allocate(Integer.BYTES).putInt(attempt).array());
        return others.isEmpty() ? PartitionImage.NO_LEADER : others.get(Math.floorMod(hash, others.size()));
    }

    /** Returns the reachable replica that the controllers elect if the leader fails, or {@link PartitionImage#NO_LEADER}. */
    public int likelySuccessor(PartitionImage partition) {
        return reachable(partition.replicas()).stream()
                .filter(each -> each != partition.leader() && partition.isr().contains(each)).findFirst()
                .orElse(PartitionImage.NO_LEADER);
    }

    /** Returns those of the given brokers that are reachable on this listener. */
    public List<Integer> reachable(BrokerIds brokers) {
        return brokers.stream().filter(each -> endpoint(each).isPresent()).boxed().toList();
    }
}
