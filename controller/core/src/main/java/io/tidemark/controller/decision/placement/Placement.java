package io.tidemark.controller.decision.placement;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.port.Randomness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The result of placing partitions. */
public sealed interface Placement {
    /**
     * All partitions are placed.
     *
     * @param replicas the replicas of each partition, the preferred leader first, and brokers that are not ready last
     */
    record Placed(List<BrokerIds> replicas) implements Placement {
        public Placed {
            replicas = List.copyOf(replicas);
        }
    }

    /**
     * There are too few brokers.
     *
     * @param why one sentence, with the number of brokers
     */
    record TooFewBrokers(String why) implements Placement {}

    /**
     * Places partitions. Takes time with {@code partitions * replicationFactor} and the number of brokers; the caller
     * bounds the former.
     *
     * @param partitions the number of partitions, at least 1
     * @param replicationFactor the replicas of each, at least 1
     * @param load the replicas and leaders that the topic's existing partitions have on each broker
     */
    static Placement place(List<UsableBroker> candidates, int partitions, int replicationFactor,
            TopicLoad load, Randomness randomness) {
        int ready = (int) candidates.stream().filter(UsableBroker::ready).count();
        if (replicationFactor > candidates.size())
            return new TooFewBrokers("A replication factor of " + replicationFactor
                    + " needs as many brokers, but " + there(candidates.size(), ready) + ".");
        if (ready == 0)
            return new TooFewBrokers("At least one broker must be available to lead, but "
                    + there(candidates.size(), ready) + ".");
        BrokerOrder order = new BrokerOrder(candidates, randomness);
        int[] quotas = ReplicaQuotas.of(order, partitions, replicationFactor,
                byIndex(order, load.replicas()));
        ReplicaPicker picker = new ReplicaPicker(order, partitions, replicationFactor, quotas, randomness);
        int[][] drawn = new int[partitions][];
        for (int partition = 0; partition < partitions; partition++)
            drawn[partition] = picker.next();
        int[] leaders = new LeaderBalancer(order, drawn, byIndex(order, load.leaders())).leaders();
        List<BrokerIds> replicas = new ArrayList<>(partitions);
        for (int partition = 0; partition < partitions; partition++)
            replicas.add(inOrder(order, leaders[partition], drawn[partition]));
        return new Placed(replicas);
    }

    private static String there(int brokers, int ready) {
        String count = brokers == 1 ? "there is 1" : "there are " + brokers;
        int others = brokers - ready;
        if (others == 0)
            return count;
        return count + ", of which " + others + (others == 1 ? " is" : " are") + " fenced or shutting down";
    }

    private static int[] byIndex(BrokerOrder order, Map<Integer, Integer> byId) {
        int[] byIndex = new int[order.size()];
        for (int broker = 0; broker < byIndex.length; broker++)
            byIndex[broker] = byId.getOrDefault(order.id(broker), 0);
        return byIndex;
    }

    private static BrokerIds inOrder(BrokerOrder order, int leader, int[] drawn) {
        int[] ids = new int[drawn.length];
        int count = 0;
        ids[count++] = order.id(leader);
        for (int broker : drawn) {
            if (broker != leader && order.isReady(broker))
                ids[count++] = order.id(broker);
        }
        for (int broker : drawn) {
            if (!order.isReady(broker))
                ids[count++] = order.id(broker);
        }
        return BrokerIds.of(ids);
    }
}
