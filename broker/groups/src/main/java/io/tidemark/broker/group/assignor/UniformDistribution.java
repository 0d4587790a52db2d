package io.tidemark.broker.group.assignor;

import io.tidemark.broker.group.assignor.Subscriptions.Partitions;
import io.tidemark.broker.group.assignor.Subscriptions.Subscriber;
import io.tidemark.broker.group.state.PartitionSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/** The state of {@link UniformAssignor} while it distributes partitions. Members and topics have numbers here. */
final class UniformDistribution {
    private static final int NOBODY = -1;

    private final List<Uuid> topicIds;
    private final List<Partitions> topics;
    private final List<String> memberIds;
    private final List<Subscriber> members;

    /** The members that subscribe to each topic; topics with the same subscribers share the array. */
    private final int[][] subscribers;

    /** The member of each partition of each topic. */
    private final int[][] owners;

    /** The number of partitions of each member. */
    private final int[] loads;

    UniformDistribution(Subscriptions subscriptions) {
        topicIds = List.copyOf(subscriptions.topics().keySet());
        topics = List.copyOf(subscriptions.topics().values());
        memberIds = List.copyOf(subscriptions.members().keySet());
        members = List.copyOf(subscriptions.members().values());
        loads = new int[members.size()];
        owners = new int[topics.size()][];
        for (int topic = 0; topic < topics.size(); topic++) {
            owners[topic] = new int[topics.get(topic).count()];
            Arrays.fill(owners[topic], NOBODY);
        }
        subscribers = subscribers();
    }

    private int[][] subscribers() {
        Map<Set<Uuid>, List<Integer>> alike = new HashMap<>();
        for (int member = 0; member < members.size(); member++)
            alike.computeIfAbsent(members.get(member).topicIds(), _ -> new ArrayList<>()).add(member);
        Map<List<Set<Uuid>>, int[]> known = new HashMap<>();
        int[][] all = new int[topics.size()][];
        for (int topic = 0; topic < topics.size(); topic++) {
            Uuid topicId = topicIds.get(topic);
            List<Set<Uuid>> with = alike.keySet().stream().filter(each -> each.contains(topicId)).toList();
            all[topic] = known.computeIfAbsent(with, sets -> sets.stream()
                    .flatMap(each -> alike.getOrDefault(each, List.of()).stream()).sorted()
                    .mapToInt(Integer::intValue).toArray());
        }
        return all;
    }

    /** Gives each member the partitions that it had, if it still subscribes to them. */
    void keep() {
        for (int member = 0; member < members.size(); member++) {
            Subscriber subscriber = members.get(member);
            for (int topic = 0; topic < topics.size(); topic++) {
                if (!subscriber.topicIds().contains(topicIds.get(topic)))
                    continue;
                for (int partition : subscriber.before().numbers(topicIds.get(topic))) {
                    if (partition < owners[topic].length && owners[topic][partition] == NOBODY)
                        give(topic, partition, member);
                }
            }
        }
    }

    private void give(int topic, int partition, int member) {
        int before = owners[topic][partition];
        if (before != NOBODY)
            loads[before]--;
        owners[topic][partition] = member;
        loads[member]++;
    }

    /** Gives each partition that nobody has to the subscriber with the fewest, if possible in a replica's rack. */
    void distribute() {
        for (int topic = 0; topic < topics.size(); topic++) {
            if (subscribers[topic].length == 0)
                continue;
            PriorityQueue<Integer> byLoad = new PriorityQueue<>(
                    Comparator.comparingInt((Integer member) -> loads[member])
                            .thenComparing(Comparator.naturalOrder()));
            IntStream.of(subscribers[topic]).forEach(byLoad::add);
            for (int partition = 0; partition < owners[topic].length; partition++) {
                if (owners[topic][partition] != NOBODY)
                    continue;
                int member = take(byLoad, topic, partition);
                give(topic, partition, member);
                byLoad.add(member);
            }
        }
    }

    /** Removes a member with the fewest partitions from the queue, which is ordered by the present loads. */
    private int take(PriorityQueue<Integer> byLoad, int topic, int partition) {
        int first = byLoad.remove();
        if (topics.get(topic).racks().isEmpty() || isNear(topic, partition, first))
            return first;
        List<Integer> passed = new ArrayList<>();
        int found = first;
        while (!byLoad.isEmpty() && loads[byLoad.element()] == loads[first]) {
            int next = byLoad.remove();
            if (isNear(topic, partition, next)) {
                found = next;
                passed.add(first);
                break;
            }
            passed.add(next);
        }
        byLoad.addAll(passed);
        return found;
    }

    private boolean isNear(int topic, int partition, int member) {
        return topics.get(topic).isIn(partition, members.get(member).rack());
    }

    /**
     * Moves partitions from members with many to members with few, until no move makes the group more uniform. Each
     * move reduces the sum of the squared loads, so there is an end.
     */
    void level() {
        boolean hasMoved = true;
        while (hasMoved) {
            hasMoved = false;
            for (int topic = 0; topic < topics.size(); topic++)
                hasMoved |= level(topic);
        }
    }

    /** Moves partitions of one topic; returns whether any has moved. */
    private boolean level(int topic) {
        if (!isUneven(topic))
            return false;
        Comparator<Integer> byLoad = Comparator.comparingInt((Integer member) -> loads[member])
                .thenComparing(Comparator.naturalOrder());
        NavigableMap<Integer, List<Integer>> givers = new TreeMap<>(byLoad);
        NavigableSet<Integer> takers = new TreeSet<>(byLoad);
        IntStream.of(subscribers[topic]).forEach(takers::add);
        for (int partition = 0; partition < owners[topic].length; partition++) {
            if (owners[topic][partition] != NOBODY)
                givers.computeIfAbsent(owners[topic][partition], _ -> new ArrayList<>()).add(partition);
        }
        boolean hasMoved = false;
        while (!givers.isEmpty() && loads[givers.lastKey()] - loads[takers.first()] >= 2) {
            move(topic, givers, takers);
            hasMoved = true;
        }
        return hasMoved;
    }

    /** Moves one partition. The collections are ordered by load, so that a member must be out while its load changes. */
    private void move(int topic, NavigableMap<Integer, List<Integer>> givers, NavigableSet<Integer> takers) {
        int from = givers.lastKey();
        int to = takers.first();
        List<Integer> given = Objects.requireNonNull(givers.remove(from));
        List<Integer> taken = Objects.requireNonNullElseGet(givers.remove(to), ArrayList::new);
        takers.removeAll(List.of(from, to));
        int index = indexToMove(topic, given, from, to);
        int partition = given.get(index);
        given.remove(/* index */ index);
        taken.add(partition);
        give(topic, partition, to);
        takers.addAll(List.of(from, to));
        givers.put(to, taken);
        if (!given.isEmpty())
            givers.put(from, given);
    }

    private boolean isUneven(int topic) {
        int most = IntStream.of(owners[topic]).filter(owner -> owner != NOBODY).map(owner -> loads[owner])
                .max()
                .orElse(0);
        return IntStream.of(subscribers[topic]).anyMatch(member -> most - loads[member] >= 2);
    }

    /** Prefers a partition that is near to its new member, then one that is not near to the present one. */
    private int indexToMove(int topic, List<Integer> partitions, int from, int to) {
        int last = partitions.size() - 1;
        if (topics.get(topic).racks().isEmpty())
            return last;
        return IntStream.rangeClosed(0, last).boxed()
                .max(Comparator.comparingInt(index -> (isNear(topic, partitions.get(index), to) ? 2 : 0)
                        + (isNear(topic, partitions.get(index), from) ? 0 : 1)))
                .orElse(last);
    }

    Map<String, PartitionSet> result() {
        List<Map<Uuid, List<Integer>>> shares = new ArrayList<>();
        members.forEach(_ -> shares.add(new HashMap<>()));
        for (int topic = 0; topic < topics.size(); topic++) {
            Uuid topicId = topicIds.get(topic);
            for (int partition = 0; partition < owners[topic].length; partition++) {
                if (owners[topic][partition] != NOBODY)
                    shares.get(owners[topic][partition]).computeIfAbsent(topicId, _ -> new ArrayList<>())
                            .add(partition);
            }
        }
        Map<String, PartitionSet> result = new HashMap<>();
        for (int member = 0; member < memberIds.size(); member++)
            result.put(memberIds.get(member), PartitionSet.of(shares.get(member)));
        return result;
    }
}
