package io.tidemark.controller.decision.placement;

import io.tidemark.common.balance.RackLimit;
import java.util.Arrays;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/**
 * Computes how many of the new replicas each broker gets. The ready broker with the fewest gets the next one, unless it
 * has one of every partition already, or its rack is full: with nested limits like these, no other distribution is more
 * even. Brokers that are not ready get the rest in the same way.
 */
final class ReplicaQuotas {
    private ReplicaQuotas() {}

    /**
     * Returns the quotas by the brokers' indexes; their sum is {@code partitions * replicationFactor}.
     *
     * @param replicationFactor not above the number of brokers
     * @param load how many replicas of the topic each broker has already, by its index
     */
    static int[] of(BrokerOrder order, int partitions, int replicationFactor, int[] load) {
        int[] quotas = new int[order.size()];
        long[] roomInRack = new long[order.rackCount()];
        Arrays.fill(roomInRack, (long) partitions * RackLimit.of(order.rackSizes(), replicationFactor));
        PriorityQueue<Integer> next = new PriorityQueue<>(
                Comparator.comparing((Integer broker) -> !order.isReady(broker))
                        .thenComparingInt(broker -> load[broker] + quotas[broker])
                        .thenComparingInt(broker -> broker));
        IntStream.range(0, order.size()).forEach(next::add);
        long left = (long) partitions * replicationFactor;
        while (left > 0) {
            int broker = next.remove();
            int rack = order.rackOf(broker);
            if (roomInRack[rack] == 0 || quotas[broker] == partitions)
                continue;
            quotas[broker]++;
            roomInRack[rack]--;
            left--;
            next.add(broker);
        }
        return quotas;
    }
}
