package io.tidemark.controller.decision.placement;

import io.tidemark.common.port.Randomness;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;

/**
 * The brokers in a random order in which the racks alternate; an earlier broker is preferred where nothing else
 * decides. The placement identifies a broker by its index in this order, and a rack by a number.
 */
final class BrokerOrder {
    private final List<UsableBroker> brokers = new ArrayList<>();
    private final int[] rackOf;
    private final int[][] racks;

    BrokerOrder(List<UsableBroker> candidates, Randomness randomness) {
        List<List<UsableBroker>> byRack = shuffledRacks(candidates, randomness);
        List<List<Integer>> indexes = new ArrayList<>();
        byRack.forEach(rack -> indexes.add(new ArrayList<>()));
        rackOf = new int[candidates.size()];
        for (int round = 0; brokers.size() < candidates.size(); round++) {
            for (int rack = 0; rack < byRack.size(); rack++) {
                if (round >= byRack.get(rack).size())
                    continue;
                rackOf[brokers.size()] = rack;
                indexes.get(rack).add(brokers.size());
                brokers.add(byRack.get(rack).get(round));
            }
        }
        racks = indexes.stream().map(rack -> rack.stream().mapToInt(Integer::intValue).toArray())
                .toArray(int[][]::new);
    }

    private static List<List<UsableBroker>> shuffledRacks(List<UsableBroker> candidates,
            Randomness randomness) {
        TreeMap<String, List<UsableBroker>> byName = new TreeMap<>();
        for (UsableBroker each : candidates)
            byName.computeIfAbsent(each.rack(), name -> new ArrayList<>()).add(each);
        List<List<UsableBroker>> racks = new ArrayList<>(byName.values());
        shuffle(racks, randomness);
        racks.forEach(rack -> shuffle(rack, randomness));
        return racks;
    }

    private static void shuffle(List<?> list, Randomness randomness) {
        for (int i = list.size() - 1; i > 0; i--)
            Collections.swap(list, i, randomness.nextInt(i + 1));
    }

    int size() {
        return brokers.size();
    }

    int id(int broker) {
        return brokers.get(broker).id();
    }

    boolean isReady(int broker) {
        return brokers.get(broker).ready();
    }

    int[] rackSizes() {
        return Arrays.stream(racks).mapToInt(rack -> rack.length).toArray();
    }

    int rackCount() {
        return racks.length;
    }

    int rackOf(int broker) {
        return rackOf[broker];
    }

    /** Returns the brokers of a rack; not to be changed. */
    int[] rack(int rack) {
        return racks[rack];
    }
}
