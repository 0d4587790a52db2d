package io.tidemark.controller.decision.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.sim.SeededRandomness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlacementTest {
    private static final int SEED = 7;

    @Test
    void tenPartitionsOnSixBrokersGiveEachFiveReplicasAndOneOrTwoLeaders() {
        List<BrokerIds> replicas = placed(brokers(6), 10, 3);
        assertThat(replicas).hasSize(10).allMatch(each -> each.size() == 3);
        assertThat(replicaCounts(replicas)).hasSize(6).allSatisfy((broker, count) -> assertThat(count)
                .isEqualTo(5));
        assertThat(leaderCounts(replicas)).hasSize(6).allSatisfy((broker, count) -> assertThat(count)
                .isBetween(1, 2));
    }

    @Test
    void theSameSeedGivesTheSamePlacesAndAnotherOneOthers() {
        List<BrokerIds> once = placed(brokers(6), 30, 3);
        assertThat(placed(brokers(6), 30, 3)).isEqualTo(once);
        assertThat(TestPlacements.placed(brokers(6), 30, 3, TopicLoad.NONE, SEED + 1)).isNotEqualTo(once);
    }

    @Test
    void manySmallTopicsAreEvenTogether() {
        Map<Integer, Integer> replicas = new HashMap<>();
        Map<Integer, Integer> leaders = new HashMap<>();
        for (int topic = 0; topic < 1_000; topic++) {
            List<BrokerIds> places = TestPlacements.placed(brokers(5), 1, 3, TopicLoad.NONE, topic);
            replicaCounts(places).forEach((broker, count) -> replicas.merge(broker, count, Integer::sum));
            leaderCounts(places).forEach((broker, count) -> leaders.merge(broker, count, Integer::sum));
        }
        assertThat(replicas.values()).allMatch(count -> count > 540 && count < 660);
        assertThat(leaders.values()).allMatch(count -> count > 150 && count < 250);
    }

    /** The brokers that share partitions with a dead broker take over from it: all others should. */
    @Test
    void eachBrokerSharesPartitionsWithEachOther() {
        Map<Integer, Set<Integer>> partners = new HashMap<>();
        for (BrokerIds each : placed(brokers(6), 30, 3))
            each.stream().forEach(broker -> partners.computeIfAbsent(broker, id -> new HashSet<>())
                    .addAll(each.toList()));
        assertThat(partners.values()).allMatch(all -> all.size() == 6);
    }

    @Test
    void aSingleRackDecidesNothing() {
        List<BrokerIds> replicas = placed(inRacks(6), 20, 3);
        assertThat(replicaCounts(replicas).values()).allMatch(count -> count == 10);
    }

    @Test
    void twoRacksHaveOneOrTwoOfThreeReplicas() {
        List<UsableBroker> candidates = inRacks(3, 3);
        List<BrokerIds> replicas = placed(candidates, 20, 3);
        assertThat(replicas)
                .allSatisfy(each -> assertThat(inRack(candidates, each, "rack0")).isBetween(1L, 2L));
        assertThat(replicaCounts(replicas).values()).allMatch(count -> count == 10);
    }

    @Test
    void threeRacksHaveOneReplicaEach() {
        List<UsableBroker> candidates = inRacks(2, 2, 2);
        List<BrokerIds> replicas = placed(candidates, 20, 3);
        assertThat(replicas).allSatisfy(each -> {
            for (String rack : List.of("rack0", "rack1", "rack2"))
                assertThat(inRack(candidates, each, rack)).isEqualTo(1);
        });
        assertThat(replicaCounts(replicas).values()).allMatch(count -> count == 10);
    }

    /**
     * Racks take precedence over an even distribution: a broker that is alone in its rack has a replica of every
     * partition.
     */
    @Test
    void aSmallRackOfThreeHasAReplicaOfEachPartition() {
        List<UsableBroker> candidates = inRacks(1, 3, 3);
        List<BrokerIds> replicas = placed(candidates, 30, 3);
        Map<Integer, Integer> counts = replicaCounts(replicas);
        assertThat(counts).containsEntry(0, 30);
        for (int broker = 1; broker < 7; broker++)
            assertThat(counts).containsEntry(broker, 10);
        assertThat(spread(leaderCounts(replicas))).isLessThanOrEqualTo(1);
    }

    @Test
    void unevenRacksAreEvenByBrokerWhereTheRacksAllowIt() {
        List<UsableBroker> candidates = inRacks(1, 2, 3);
        List<BrokerIds> replicas = placed(candidates, 30, 2);
        assertThat(replicas)
                .allSatisfy(each -> assertThat(TestPlacements.rack(candidates, each.get(0)))
                        .isNotEqualTo(TestPlacements.rack(candidates, each.get(1))));
        assertThat(replicaCounts(replicas).values()).allMatch(count -> count == 10);
    }

    @Test
    void brokersWithoutARackCountAsOneRack() {
        List<UsableBroker> candidates = new ArrayList<>(inRacks(2, 2));
        candidates.add(new UsableBroker(4, "", true));
        candidates.add(new UsableBroker(5, "", true));
        assertThat(placed(candidates, 20, 3))
                .allSatisfy(each -> assertThat(inRack(candidates, each, "")).isEqualTo(1));
    }

    @Test
    void fencedBrokersGetNothingWhileOthersAreEnough() {
        List<UsableBroker> candidates = with(brokers(6), 1, false);
        assertThat(replicaCounts(placed(candidates, 10, 3))).doesNotContainKey(1).hasSize(5)
                .allSatisfy((broker, count) -> assertThat(count).isEqualTo(6));
    }

    @Test
    void aRackThatIsAwayGetsTheLastReplicaOfEachPartition() {
        List<UsableBroker> candidates = with(with(inRacks(2, 2, 2), 4, false), 5, false);
        List<BrokerIds> replicas = placed(candidates, 24, 3);
        assertThat(replicas).allSatisfy(each -> assertThat(each.get(2)).isBetween(4, 5));
        assertThat(replicaCounts(replicas).values()).containsOnly(12);
    }

    @Test
    void aFullRackThatIsAwayIsNotLeftOut() {
        List<UsableBroker> candidates = with(inRacks(2, 2, 1), 4, false);
        assertThat(new LimitedPlacement(candidates, 3, id -> id == 4 ? 5 : 100).place(10, TopicLoad.NONE,
                new SeededRandomness(SEED))).isEmpty();
    }

    @Test
    void aRackThatIsAwayGetsNothingWhileOtherRacksAreEnough() {
        List<UsableBroker> candidates = with(inRacks(2, 1, 1, 1), 4, false);
        assertThat(replicaCounts(placed(candidates, 10, 3))).doesNotContainKey(4);
    }

    @Test
    void fencedBrokersFillUpAndAreLast() {
        List<UsableBroker> candidates = with(with(brokers(5), 0, false), 1, false);
        List<BrokerIds> replicas = placed(candidates, 10, 4);
        assertThat(replicas).allSatisfy(each -> {
            assertThat(each.toList().subList(0, 3)).containsExactlyInAnyOrder(2, 3, 4);
            assertThat(each.get(3)).isBetween(0, 1);
        });
        assertThat(replicaCounts(replicas)).containsEntry(0, 5).containsEntry(1, 5);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "0 | 0 | 1 | A replication factor of 1 needs as many brokers, but there are 0.",
        "1 | 0 | 3 | A replication factor of 3 needs as many brokers, but there is 1.",
        "3 | 1 | 5 | A replication factor of 5 needs as many brokers, but there are 3, of which 1 is fenced or shutting down.",
        "3 | 3 | 2 | At least one broker must be available to lead, but there are 3, of which 3 are fenced or shutting down."})
    void tooFewBrokersAreCounted(int brokers, int fenced, int replicationFactor, String why) {
        List<UsableBroker> candidates = brokers(brokers);
        for (int id = 0; id < fenced; id++)
            candidates = with(candidates, id, false);
        assertThat(Placement.place(candidates, 1, replicationFactor, TopicLoad.NONE,
                new SeededRandomness(SEED))).isEqualTo(new Placement.TooFewBrokers(why));
    }

    @Test
    void morePartitionsGoOnEvenlyWhereTheTopicLeftOff() {
        List<BrokerIds> before = placed(brokers(5), 3, 3);
        List<BrokerIds> all = new ArrayList<>(before);
        all.addAll(TestPlacements.placed(brokers(5), 4, 3, TestPlacements.load(before), 1));
        assertThat(spread(replicaCounts(all))).isLessThanOrEqualTo(1);
        assertThat(spread(leaderCounts(all))).isLessThanOrEqualTo(1);
    }

    @Test
    void newBrokersGetTheNextPartitionsUntilTheyHaveAsManyAsTheOthers() {
        List<BrokerIds> before = placed(brokers(3), 10, 3);
        List<BrokerIds> more = TestPlacements.placed(brokers(6), 10, 3, TestPlacements.load(before), 1);
        assertThat(replicaCounts(more).keySet()).containsExactlyInAnyOrder(3, 4, 5);
        List<BrokerIds> all = new ArrayList<>(before);
        all.addAll(more);
        assertThat(spread(leaderCounts(all))).isLessThanOrEqualTo(1);
    }

    @Test
    void tenThousandPartitionsArePlacedAtOnce() {
        List<BrokerIds> replicas = placed(inRacks(10, 10, 10), 10_000, 3);
        assertThat(replicaCounts(replicas).values()).allMatch(count -> count == 1_000);
        assertThat(spread(leaderCounts(replicas))).isLessThanOrEqualTo(1);
    }

    private static List<BrokerIds> placed(List<UsableBroker> candidates, int partitions,
            int replicationFactor) {
        return TestPlacements.placed(candidates, partitions, replicationFactor, TopicLoad.NONE, SEED);
    }

    private static List<UsableBroker> brokers(int count) {
        List<UsableBroker> candidates = new ArrayList<>();
        for (int id = 0; id < count; id++)
            candidates.add(new UsableBroker(id, "", true));
        return candidates;
    }

    /** Returns racks of these sizes; the ids continue from one to the next. */
    private static List<UsableBroker> inRacks(int... sizes) {
        List<UsableBroker> candidates = new ArrayList<>();
        for (int rack = 0; rack < sizes.length; rack++) {
            for (int i = 0; i < sizes[rack]; i++)
                candidates.add(new UsableBroker(candidates.size(), "rack" + rack, true));
        }
        return candidates;
    }

    private static List<UsableBroker> with(List<UsableBroker> candidates, int id, boolean ready) {
        return candidates.stream()
                .map(each -> each.id() == id ? new UsableBroker(id, each.rack(), ready) : each)
                .toList();
    }

    private static Map<Integer, Integer> replicaCounts(List<BrokerIds> replicas) {
        return TestPlacements.load(replicas).replicas();
    }

    private static Map<Integer, Integer> leaderCounts(List<BrokerIds> replicas) {
        return TestPlacements.load(replicas).leaders();
    }

    private static int spread(Map<Integer, Integer> counts) {
        IntSummaryStatistics summary = counts.values().stream().mapToInt(Integer::intValue)
                .summaryStatistics();
        return summary.getMax() - summary.getMin();
    }

    private static long inRack(List<UsableBroker> candidates, BrokerIds replicas, String rack) {
        return replicas.stream().filter(id -> TestPlacements.rack(candidates, id).equals(rack)).count();
    }
}
