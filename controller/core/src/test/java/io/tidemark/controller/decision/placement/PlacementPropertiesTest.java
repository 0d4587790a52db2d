package io.tidemark.controller.decision.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerIds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class PlacementPropertiesTest {
    @Property(tries = 1_000, shrinking = ShrinkingMode.BOUNDED)
    void everyPlacementKeepsThePrecedenceOfTheRules(
            @ForAll @Size(min = 1, max = 14) List<@IntRange(max = 5) Integer> racks,
            @ForAll @IntRange(min = 1, max = 6) int replicationFactor,
            @ForAll @IntRange(min = 1, max = 60) int partitions, @ForAll int fencedBits, @ForAll long seed) {
        List<UsableBroker> candidates = candidates(racks, fencedBits);
        Assume.that(replicationFactor <= candidates.size());
        Assume.that(candidates.stream().anyMatch(UsableBroker::ready));
        List<BrokerIds> replicas = TestPlacements.placed(candidates, partitions, replicationFactor,
                TopicLoad.NONE, seed);
        assertThat(replicas).hasSize(partitions).allMatch(each -> each.size() == replicationFactor);
        assertReadyOnesFirst(candidates, replicas, replicationFactor);
        int limit = rackLimit(candidates, replicationFactor);
        for (BrokerIds each : replicas)
            assertWithinRacks(candidates, each, limit);
        assertEven(candidates, replicas, TopicLoad.NONE, limit);
    }

    @Property(tries = 500, shrinking = ShrinkingMode.BOUNDED)
    void withoutRacksReplicasAndLeadersAreWithinOneOfEachOther(
            @ForAll @IntRange(min = 1, max = 12) int brokers,
            @ForAll @IntRange(min = 1, max = 6) int replicationFactor,
            @ForAll @IntRange(min = 1, max = 100) int partitions, @ForAll long seed) {
        Assume.that(replicationFactor <= brokers);
        List<BrokerIds> replicas = TestPlacements.placed(
                candidates(Collections.nCopies(brokers, 0), 0), partitions, replicationFactor,
                TopicLoad.NONE, seed);
        assertWithinOne(TestPlacements.load(replicas).replicas(), brokers);
        assertWithinOne(TestPlacements.load(replicas).leaders(), brokers);
    }

    @Property(tries = 500, shrinking = ShrinkingMode.BOUNDED)
    void equalRacksAreWithinOneToo(@ForAll @IntRange(min = 1, max = 4) int racks,
            @ForAll @IntRange(min = 1, max = 4) int perRack,
            @ForAll @IntRange(min = 1, max = 5) int replicationFactor,
            @ForAll @IntRange(min = 1, max = 100) int partitions, @ForAll long seed) {
        int brokers = racks * perRack;
        Assume.that(replicationFactor <= brokers);
        List<Integer> rackOf = new ArrayList<>();
        for (int broker = 0; broker < brokers; broker++)
            rackOf.add(1 + broker % racks);
        List<BrokerIds> replicas = TestPlacements.placed(candidates(rackOf, 0), partitions, replicationFactor,
                TopicLoad.NONE, seed);
        assertWithinOne(TestPlacements.load(replicas).replicas(), brokers);
        assertWithinOne(TestPlacements.load(replicas).leaders(), brokers);
    }

    @Property(tries = 500, shrinking = ShrinkingMode.BOUNDED)
    void aTopicThatGrowsStaysEven(@ForAll @Size(min = 3, max = 9) List<@IntRange(max = 3) Integer> racks,
            @ForAll @IntRange(min = 1, max = 3) int replicationFactor,
            @ForAll @Size(min = 2, max = 5) List<@IntRange(min = 1, max = 12) Integer> steps,
            @ForAll long seed) {
        List<UsableBroker> candidates = candidates(racks, 0);
        int limit = rackLimit(candidates, replicationFactor);
        List<BrokerIds> all = new ArrayList<>();
        for (int step = 0; step < steps.size(); step++) {
            TopicLoad load = TestPlacements.load(all);
            List<BrokerIds> more = TestPlacements.placed(candidates, steps.get(step), replicationFactor, load,
                    seed + step);
            assertEven(candidates, more, load, limit);
            all.addAll(more);
        }
    }

    /** Rack 0 means that the broker has none. */
    private static List<UsableBroker> candidates(List<Integer> racks, int fencedBits) {
        List<UsableBroker> candidates = new ArrayList<>();
        for (int i = 0; i < racks.size(); i++)
            candidates.add(new UsableBroker(10 + i, racks.get(i) == 0 ? "" : "r" + racks.get(i),
                    ((fencedBits >> (2 * i)) & 3) != 3));
        return candidates;
    }

    private static void assertReadyOnesFirst(List<UsableBroker> candidates, List<BrokerIds> replicas,
            int replicationFactor) {
        int most = rackLimit(candidates, replicationFactor);
        int ready = candidates.stream().filter(UsableBroker::ready)
                .collect(Collectors.groupingBy(UsableBroker::rack)).values().stream()
                .mapToInt(rack -> Math.min(rack.size(), most)).sum();
        for (BrokerIds each : replicas) {
            long readyOnes = each.stream().limit(Math.min(ready, replicationFactor))
                    .filter(id -> candidates.get(id - 10).ready()).count();
            assertThat(readyOnes).isEqualTo(Math.min(ready, replicationFactor));
        }
    }

    /** Returns how many replicas of a partition a rack may have, found by trying. */
    private static int rackLimit(List<UsableBroker> candidates, int replicationFactor) {
        for (int most = 1;; most++) {
            Map<String, Integer> inRack = new HashMap<>();
            int room = 0;
            for (UsableBroker each : candidates)
                room += inRack.merge(each.rack(), 1, Integer::sum) <= most ? 1 : 0;
            if (room >= replicationFactor)
                return most;
        }
    }

    private static void assertWithinRacks(List<UsableBroker> candidates, BrokerIds replicas, int limit) {
        for (int i = 0; i < candidates.size(); i++) {
            String rack = candidates.get(i).rack();
            assertThat(replicas.stream().filter(id -> candidates.get(id - 10).rack().equals(rack)).count())
                    .isLessThanOrEqualTo(limit);
        }
    }

    /** Requires that no broker could take a replica from one that has two more, unless an earlier rule forbids it. */
    private static void assertEven(List<UsableBroker> candidates, List<BrokerIds> replicas, TopicLoad load,
            int limit) {
        int[] now = new int[candidates.size()];
        replicas.forEach(each -> each.stream().forEach(id -> now[id - 10]++));
        for (int few = 0; few < now.length; few++) {
            if (now[few] == replicas.size())
                continue;
            String rack = candidates.get(few).rack();
            int inRack = 0;
            for (int i = 0; i < now.length; i++)
                inRack += candidates.get(i).rack().equals(rack) ? now[i] : 0;
            boolean rackIsFull = inRack == limit * replicas.size();
            for (int many = 0; many < now.length; many++) {
                boolean mayGive = candidates.get(many).ready() == candidates.get(few).ready() && now[many] > 0
                        && (!rackIsFull || candidates.get(many).rack().equals(rack));
                if (mayGive)
                    assertThat(total(load, many, now) - total(load, few, now))
                            .as("of %s to %s: %s", many, few, Arrays.toString(now)).isLessThanOrEqualTo(1);
            }
        }
    }

    private static int total(TopicLoad load, int index, int[] now) {
        return load.replicas().getOrDefault(10 + index, 0) + now[index];
    }

    private static void assertWithinOne(Map<Integer, Integer> counts, int brokers) {
        int most = counts.values().stream().mapToInt(Integer::intValue).max().orElse(0);
        int least = counts.size() < brokers ? 0
                : counts.values().stream().mapToInt(Integer::intValue).min().orElse(0);
        assertThat(most - least).as("%s", counts).isLessThanOrEqualTo(1);
    }
}
