package io.tidemark.common.balance;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The brokers of an input, numbered from 0 in the order of their ids, and the racks that they are in. */
final class BrokerTable {
    private final List<BalanceBroker> brokers;
    private final Map<Integer, Integer> numbers = new HashMap<>();
    private final int[] racks;

    /** How many brokers each rack has that may keep replicas. */
    private final int[] rackSizes;
    private final int rackCount;
    private final int active;

    BrokerTable(BalanceInput input) {
        Map<Integer, BalanceBroker> byId = new TreeMap<>();
        input.brokers().forEach(each -> byId.put(each.id(), each));
        for (BalancePartition partition : input.partitions())
            for (int id : partition.replicas())
                byId.computeIfAbsent(id, _ -> new BalanceBroker(id, null, BrokerRole.DOWN, 0));
        brokers = List.copyOf(byId.values());
        racks = new int[brokers.size()];
        rackSizes = new int[brokers.size()];
        Map<String, Integer> rackNumbers = new HashMap<>();
        for (int i = 0; i < racks.length; i++) {
            numbers.put(brokers.get(i).id(), i);
            String rack = brokers.get(i).rack();
            racks[i] = rackNumbers.computeIfAbsent(rack == null ? "" : "=" + rack, _ -> rackNumbers.size());
            if (brokers.get(i).role() != BrokerRole.DRAINED)
                rackSizes[racks[i]]++;
        }
        rackCount = rackNumbers.size();
        active = (int) brokers.stream().filter(each -> each.role() == BrokerRole.ACTIVE).count();
    }

    int size() {
        return racks.length;
    }

    /** How many brokers can get replicas. */
    int active() {
        return active;
    }

    boolean isActive(int broker) {
        return brokers.get(broker).role() == BrokerRole.ACTIVE;
    }

    boolean isDrained(int broker) {
        return brokers.get(broker).role() == BrokerRole.DRAINED;
    }

    BalanceBroker broker(int broker) {
        return brokers.get(broker);
    }

    int id(int broker) {
        return brokers.get(broker).id();
    }

    int rack(int broker) {
        return racks[broker];
    }

    /** How many racks there are. */
    int racks() {
        return rackCount;
    }

    int numberOf(int id) {
        return Objects.requireNonNull(numbers.get(id));
    }

    int[] numbersOf(List<Integer> ids) {
        return ids.stream().mapToInt(numbers::get).toArray();
    }

    List<Integer> idsOf(int[] some) {
        return Arrays.stream(some).mapToObj(this::id).toList();
    }

    /** The least number with which the racks can hold that many replicas, as new partitions are placed. */
    int mostInOneRack(int replicas) {
        return RackLimit.of(rackSizes, replicas);
    }
}
