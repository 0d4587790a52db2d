package io.tidemark.broker.group.assignor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.assignor.SimpleAssignor.Sharer;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.sim.SeededRandomness;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class SimpleAssignorTest {
    private static final int SEEDS = 1_000;

    private static Uuid topic(int number) {
        return new Uuid(1, number);
    }

    private static PartitionSet partitions(SeededRandomness random) {
        PartitionSet all = PartitionSet.of(Map.of(topic(0), List.of(3)));
        for (int topic = 0; topic < 1 + random.nextInt(4); topic++)
            for (int number = 0; number < random.nextInt(12); number++)
                all = all.plus(PartitionSet.of(Map.of(topic(topic), List.of(number))));
        return all;
    }

    private static Map<String, Sharer> members(int count, Set<Uuid> topicIds) {
        Map<String, Sharer> members = new HashMap<>();
        for (int i = 0; i < count; i++)
            members.put("m" + i, new Sharer(topicIds, PartitionSet.EMPTY));
        return members;
    }

    private static Map<String, Sharer> after(Map<String, Sharer> members,
            Map<String, PartitionSet> assigned) {
        Map<String, Sharer> next = new HashMap<>();
        members.forEach((id, each) -> next.put(id,
                new Sharer(each.topicIds(), assigned.getOrDefault(id, PartitionSet.EMPTY))));
        return next;
    }

    private static PartitionSet of(Map<String, PartitionSet> assigned, String member) {
        return assigned.getOrDefault(member, PartitionSet.EMPTY);
    }

    private static Map<List<Object>, Integer> sharers(Map<String, PartitionSet> assigned) {
        Map<List<Object>, Integer> sharers = new HashMap<>();
        assigned.values().forEach(each -> each
                .forEach((topicId, number) -> sharers.merge(List.of(topicId, number), 1, Integer::sum)));
        return sharers;
    }

    private static int difference(Iterable<Integer> counts) {
        Set<Integer> all = new HashSet<>();
        counts.forEach(all::add);
        return Collections.max(all) - Collections.min(all);
    }

    private static void requireEven(String when, PartitionSet partitions,
            Map<String, PartitionSet> assigned) {
        Map<List<Object>, Integer> sharers = sharers(assigned);
        assertThat(sharers).as(when).hasSize(partitions.size());
        assertThat(difference(sharers.values())).as("members of partitions, %s", when).isZero();
        List<Integer> loads = assigned.values().stream().map(PartitionSet::size).toList();
        assertThat(difference(loads)).as("partitions of members, %s", when).isLessThanOrEqualTo(1);
        assertThat(Collections.min(loads)).as(when).isPositive();
    }

    @Test
    void membersAndPartitionsAreSpreadEvenlyAndStay() {
        for (int seed = 0; seed < SEEDS; seed++) {
            SeededRandomness random = new SeededRandomness(seed);
            PartitionSet partitions = partitions(random);
            int count = 1 + random.nextInt(partitions.size());
            Map<String, Sharer> members = members(random.oneIn(2) ? count : 4 * count, partitions.topicIds());
            Map<String, PartitionSet> assigned = SimpleAssignor.assign(partitions, members);
            requireEven("seed " + seed, partitions, assigned);
            assertThat(SimpleAssignor.assign(partitions, after(members, assigned))).as("again, seed %d", seed)
                    .isEqualTo(assigned);
        }
    }

    @Test
    void whoJoinsOrLeavesMovesLittle() {
        PartitionSet partitions = PartitionSet
                .of(Map.of(topic(0), List.of(0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11)));
        Map<String, Sharer> members = members(3, partitions.topicIds());
        Map<String, PartitionSet> before = SimpleAssignor.assign(partitions, members);

        Map<String, Sharer> more = after(members, before);
        more.put("new", new Sharer(partitions.topicIds(), PartitionSet.EMPTY));
        Map<String, PartitionSet> joined = SimpleAssignor.assign(partitions, more);
        requireEven("joined", partitions, joined);
        before.forEach((member, had) -> assertThat(had.minus(of(joined, member)).size()).isEqualTo(1));

        Map<String, Sharer> fewer = after(more, joined);
        fewer.remove("m0");
        Map<String, PartitionSet> left = SimpleAssignor.assign(partitions, fewer);
        requireEven("left", partitions, left);
        left.forEach((member, has) -> assertThat(has.containsAll(of(joined, member))).isTrue());
    }

    @Test
    void eachPartitionHasAMemberThatSubscribesToIt() {
        for (int seed = 0; seed < SEEDS; seed++) {
            SeededRandomness random = new SeededRandomness(seed);
            PartitionSet partitions = partitions(random);
            Map<String, Sharer> members = new HashMap<>();
            for (int i = 0; i < 1 + random.nextInt(20); i++) {
                Set<Uuid> topicIds = new HashSet<>(partitions.topicIds());
                topicIds.removeIf(_ -> random.oneIn(3));
                topicIds.add(topic(99));
                members.put("m" + i, new Sharer(topicIds, partitions(random)));
            }
            Map<String, PartitionSet> assigned = SimpleAssignor.assign(partitions, members);

            Set<Uuid> read = new HashSet<>();
            members.forEach((id, each) -> {
                read.addAll(each.topicIds());
                assertThat(each.topicIds()).containsAll(of(assigned, id).topicIds());
            });
            assertThat(sharers(assigned)).as("seed %d", seed).hasSize(partitions.ofTopics(read).size());
        }
    }
}
