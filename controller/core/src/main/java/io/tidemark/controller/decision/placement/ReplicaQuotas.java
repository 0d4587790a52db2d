package io.tidemark.controller.decision.placement;

import java.util.PriorityQueue;

/**
 * Computes how many of the new replicas each broker gets. The broker with the fewest gets the next one, unless it has
 * one of every partition already, or its rack is full: with nested limits like these, no other distribution is more
 * even.
 */
final class ReplicaQuotas {
    private final BrokerOrder order;
    private final int partitions;
    private final int replicationFactor;

    /** Whether the ready brokers are too few, and each has a replica of every partition. */
    private final boolean allReadyTaken;

    /** By rack, the replicas of every partition that are there in any case. */
    private final int[] takenInRack;

    /** By rack, the number of brokers that may get further replicas. */
    private final int[] openInRack;

    private final int[] quotas;

    private ReplicaQuotas(BrokerOrder order, int partitions, int replicationFactor) {
        this.order = order;
        this.partitions = partitions;
        this.replicationFactor = replicationFactor;
        allReadyTaken = order.readyCount() < replicationFactor;
        takenInRack = new int[order.rackCount()];
        openInRack = new int[order.rackCount()];
        quotas = new int[order.size()];
        for (int broker = 0; broker < order.size(); broker++) {
            if (isOpen(broker))
                openInRack[order.rackOf(broker)]++;
            if (isTaken(broker)) {
                takenInRack[order.rackOf(broker)]++;
                quotas[broker] = partitions;
            }
        }
    }

    private boolean isTaken(int broker) {
        return allReadyTaken && order.isReady(broker);
    }

    private boolean isOpen(int broker) {
        return order.isReady(broker) != allReadyTaken;
    }

    /**
     * Returns the quotas by the brokers' indexes; their sum is {@code partitions * replicationFactor}.
     *
     * @param replicationFactor not above the number of brokers
     * @param load how many replicas of the topic each broker has already, by its index
     */
    static int[] of(BrokerOrder order, int partitions, int replicationFactor, int[] load) {
        ReplicaQuotas quotas = new ReplicaQuotas(order, partitions, replicationFactor);
        quotas.fill(load);
        return quotas.quotas;
    }

    private void fill(int[] load) {
        long[] roomInRack = roomInRack();
        PriorityQueue<Long> fewestFirst = new PriorityQueue<>();
        long left = (long) partitions * replicationFactor;
        for (int broker = 0; broker < quotas.length; broker++) {
            left -= quotas[broker];
            if (isOpen(broker))
                fewestFirst.add(key(load[broker], broker));
        }
        while (left > 0) {
            int broker = fewestFirst.remove().intValue();
            int rack = order.rackOf(broker);
            if (roomInRack[rack] == 0 || quotas[broker] == partitions)
                continue;
            quotas[broker]++;
            roomInRack[rack]--;
            left--;
            fewestFirst.add(key(load[broker] + quotas[broker], broker));
        }
    }

    /** Sorts by load first, then by index; the lower half is the broker. */
    private static long key(int load, int broker) {
        return (long) load << 32 | broker;
    }

    private long[] roomInRack() {
        int most = mostInRack();
        long[] room = new long[order.rackCount()];
        for (int rack = 0; rack < room.length; rack++)
            room[rack] = (long) partitions * (inRack(rack, most) - takenInRack[rack]);
        return room;
    }

    /** Returns the least number of replicas of one partition that a rack must be allowed to have. */
    private int mostInRack() {
        int most = 1;
        while (inAllRacks(most) < replicationFactor)
            most++;
        return most;
    }

    private int inAllRacks(int most) {
        int sum = 0;
        for (int rack = 0; rack < order.rackCount(); rack++)
            sum += inRack(rack, most);
        return sum;
    }

    private int inRack(int rack, int most) {
        return Math.min(takenInRack[rack] + openInRack[rack], Math.max(takenInRack[rack], most));
    }
}
