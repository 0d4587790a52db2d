package io.tidemark.broker.group.assignor;

import io.tidemark.broker.group.state.PartitionSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;

/**
 * Distributes partitions over members that all subscribe to them; see {@link SimpleAssignor}. Members and partitions
 * have numbers here.
 */
final class SharedDistribution {
    private record Partition(Uuid topicId, int number) {}

    private final List<Partition> partitions = new ArrayList<>();
    private final List<String> memberIds;

    /** The partitions of each member. */
    private final List<BitSet> owned = new ArrayList<>();

    /** The number of partitions of each member. */
    private final int[] loads;

    /** The number of members of each partition. */
    private final int[] sharers;

    /** The members by their loads; one must be out of it while its load changes. */
    private final TreeSet<Integer> byLoad;

    /** @param before those of these partitions that each member had */
    SharedDistribution(PartitionSet shared, Map<String, PartitionSet> before) {
        shared.forEach((topicId, number) -> partitions.add(new Partition(topicId, number)));
        memberIds = List.copyOf(before.keySet());
        loads = new int[memberIds.size()];
        sharers = new int[partitions.size()];
        Map<Partition, Integer> numbers = new HashMap<>();
        for (Partition each : partitions)
            numbers.put(each, numbers.size());
        for (int i = 0; i < loads.length; i++) {
            int member = i;
            owned.add(new BitSet(partitions.size()));
            before.getOrDefault(memberIds.get(i), PartitionSet.EMPTY)
                    .forEach((topicId, number) -> count(member,
                            Objects.requireNonNull(numbers.get(new Partition(topicId, number))), true));
        }
        byLoad = new TreeSet<>(Comparator.comparingInt((Integer member) -> loads[member])
                .thenComparing(Comparator.naturalOrder()));
        for (int member = 0; member < loads.length; member++)
            byLoad.add(member);
    }

    private void count(int member, int partition, boolean isGiven) {
        owned.get(member).set(partition, isGiven);
        loads[member] += isGiven ? 1 : -1;
        sharers[partition] += isGiven ? 1 : -1;
    }

    private void change(int member, int partition, boolean isGiven) {
        byLoad.remove(member);
        count(member, partition, isGiven);
        byLoad.add(member);
    }

    Map<String, PartitionSet> result() {
        // Enough for each member to have a partition, and each partition a member.
        int each = (memberIds.size() + partitions.size() - 1) / partitions.size();
        for (int partition = 0; partition < sharers.length; partition++) {
            while (sharers[partition] > each)
                change(first(byLoad.descendingSet(), partition, true), partition, false);
        }
        for (int partition = 0; partition < sharers.length; partition++) {
            while (sharers[partition] < each)
                change(first(byLoad, partition, false), partition, true);
        }
        level();
        Map<String, PartitionSet> result = new HashMap<>();
        for (int member = 0; member < loads.length; member++)
            result.put(memberIds.get(member), partitions(owned.get(member)));
        return result;
    }

    /** Returns the first of these members that has a partition, or has not. */
    private int first(Iterable<Integer> members, int partition, boolean hasIt) {
        for (int member : members) {
            if (owned.get(member).get(partition) == hasIt)
                return member;
        }
        throw new IllegalStateException(
                "A partition has " + sharers[partition] + " of " + loads.length + " members.");
    }

    /**
     * Moves partitions from the member with the most to the one with the fewest, until they differ by one at most. The one
     * with two more has a partition that the other one has not.
     */
    private void level() {
        while (loads[byLoad.last()] - loads[byLoad.first()] >= 2) {
            int from = byLoad.last();
            int to = byLoad.first();
            BitSet movable = (BitSet) owned.get(from).clone();
            movable.andNot(owned.get(to));
            int partition = movable.nextSetBit(0);
            change(from, partition, false);
            change(to, partition, true);
        }
    }

    private PartitionSet partitions(BitSet numbers) {
        Map<Uuid, List<Integer>> topics = new HashMap<>();
        numbers.stream().mapToObj(partitions::get).forEach(
                each -> topics.computeIfAbsent(each.topicId(), _ -> new ArrayList<>()).add(each.number()));
        return PartitionSet.of(topics);
    }
}
