package io.tidemark.broker.group.assignor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.assignor.Subscriptions.Partitions;
import io.tidemark.broker.group.assignor.Subscriptions.Subscriber;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.sim.SeededRandomness;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AssignorsTest {
    private static final int SEEDS = 500;

    private final UniformAssignor uniform = new UniformAssignor();

    static List<Assignor> all() {
        return List.of(new UniformAssignor(), new RangeAssignor());
    }

    private static Uuid topic(int number) {
        return new Uuid(1, number);
    }

    private static Subscriber subscriber(Set<Uuid> topics, PartitionSet before) {
        return new Subscriber(null, null, topics, before);
    }

    private static Subscriptions random(SeededRandomness random, boolean isSame) {
        Map<Uuid, Partitions> topics = new HashMap<>();
        for (int i = 0; i < 1 + random.nextInt(5); i++)
            topics.put(topic(i), new Partitions(random.nextInt(12), List.of()));
        Map<String, Subscriber> members = new HashMap<>();
        for (int i = 0; i < 1 + random.nextInt(7); i++) {
            Set<Uuid> read = new HashSet<>(topics.keySet());
            if (!isSame)
                read.removeIf(_ -> random.oneIn(3));
            members.put("m" + i, subscriber(read, PartitionSet.EMPTY));
        }
        return new Subscriptions(topics, members);
    }

    private static Subscriptions after(Subscriptions before, Map<String, PartitionSet> assigned) {
        Map<String, Subscriber> members = new TreeMap<>();
        before.members().forEach((id, each) -> members.put(id,
                subscriber(each.topicIds(), assigned.getOrDefault(id, PartitionSet.EMPTY))));
        return new Subscriptions(before.topics(), new TreeMap<>(members));
    }

    @ParameterizedTest
    @MethodSource("all")
    void eachPartitionHasOneSubscriberAndStaysThere(Assignor assignor) {
        for (long seed = 0; seed < SEEDS; seed++) {
            Subscriptions subscriptions = random(new SeededRandomness(seed), seed % 2 == 0);
            Map<String, PartitionSet> assigned = assignor.assign(subscriptions);
            requireComplete(seed, subscriptions, assigned);
            assertThat(assignor.assign(after(subscriptions, assigned))).as("again, seed %d", seed)
                    .isEqualTo(assigned);
        }
    }

    private static void requireComplete(long seed, Subscriptions subscriptions,
            Map<String, PartitionSet> assigned) {
        Map<Uuid, List<Integer>> found = new HashMap<>();
        assertThat(assigned).containsOnlyKeys(subscriptions.members().keySet());
        assigned.forEach((member, partitions) -> partitions.forEach((topicId, partition) -> {
            assertThat(Objects.requireNonNull(subscriptions.members().get(member)).topicIds())
                    .contains(topicId);
            found.computeIfAbsent(topicId, _ -> new ArrayList<>()).add(partition);
        }));
        subscriptions.topics().forEach((topicId, partitions) -> {
            boolean isRead = subscriptions.members().values().stream()
                    .anyMatch(each -> each.topicIds().contains(topicId));
            List<Integer> numbers = found.getOrDefault(topicId, List.of());
            assertThat(numbers).as("seed %d", seed).hasSize(isRead ? partitions.count() : 0)
                    .doesNotHaveDuplicates();
        });
    }

    @Test
    void oneMoreMemberMovesNoMoreThanItsShare() {
        for (long seed = 0; seed < SEEDS; seed++) {
            SeededRandomness random = new SeededRandomness(seed);
            Subscriptions before = random(random, true);
            Map<String, PartitionSet> assigned = uniform.assign(before);
            Map<String, Subscriber> more = new HashMap<>(after(before, assigned).members());
            more.put("new", subscriber(before.topics().keySet(), PartitionSet.EMPTY));
            Map<String, PartitionSet> next = uniform
                    .assign(new Subscriptions(before.topics(), new TreeMap<>(more)));

            List<Integer> loads = next.values().stream().map(PartitionSet::size).toList();
            assertThat(Collections.max(loads) - Collections.min(loads)).as("seed %d", seed)
                    .isLessThanOrEqualTo(1);
            assertThat(assigned.entrySet()).as("those that only give, seed %d", seed)
                    .allMatch(each -> each.getValue()
                            .containsAll(Objects.requireNonNull(next.get(each.getKey()))));
        }
    }

    @Test
    void partitionsGoToTheRackOfAReplicaWhereThatCostsNoBalance() {
        List<Set<String>> racks = List.of(Set.of("x"), Set.of("y"), Set.of("y"), Set.of("x"));
        Map<String, PartitionSet> assigned = uniform.assign(new Subscriptions(
                Map.of(topic(0), new Partitions(4, racks)),
                Map.of("in-x", new Subscriber(null, "x", Set.of(topic(0)), PartitionSet.EMPTY), "in-y",
                        new Subscriber(null, "y", Set.of(topic(0)), PartitionSet.EMPTY))));

        assertThat(assigned)
                .isEqualTo(Map.of("in-x", PartitionSet.of(Map.of(topic(0), List.of(0, 3))), "in-y",
                        PartitionSet.of(Map.of(topic(0), List.of(1, 2)))));
    }
}
