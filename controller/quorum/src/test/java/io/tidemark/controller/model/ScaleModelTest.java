package io.tidemark.controller.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.controller.model.WorkMeter.Purpose;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.LevelCost;
import io.tidemark.sim.QuietLogging;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Takes a cluster of a hundred brokers through each {@link ScaleEvent}, and compares its costs with those of smaller
 * ones. The campaign has 200,000 partitions, or as many as {@code -Dpartitions} says.
 */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
final class ScaleModelTest {
    private static final double MAX_GROWTH = 1.5;
    /** A fifteenth of a session, and about a quarter of an election timeout. */
    private static final long MAX_STEP_CALLS = TimeUnit.MILLISECONDS.toNanos(100) / WorkMeter.NANOS_PER_CALL;
    private static final boolean IS_CAMPAIGN = Campaign.isRunning();
    private static final int BROKERS = 100;
    private static final int PARTITIONS = Integer.getInteger("partitions", IS_CAMPAIGN ? 200_000 : 10_000);
    /** How many brokers a roll restarts, except in the largest cluster of the campaign. */
    private static final int FEW_ROLLED = IS_CAMPAIGN ? 3 : 1;

    private final SoftAssertions marks = new SoftAssertions();

    @LevelCost.Check
    void theCostForEachAffectedPartitionHardlyGrowsWithTheCluster() {
        List<Map<ScaleEvent, EventCost>> smaller = new ArrayList<>();
        smaller.add(run(BROKERS / 10, PARTITIONS / 10, FEW_ROLLED));
        Map<ScaleEvent, EventCost> large = run(BROKERS, PARTITIONS,
                Integer.getInteger("rolled", IS_CAMPAIGN ? BROKERS : FEW_ROLLED));
        if (IS_CAMPAIGN) {
            smaller.add(run(BROKERS, PARTITIONS / 10, FEW_ROLLED));
            smaller.add(run(BROKERS / 10, PARTITIONS, FEW_ROLLED));
        }
        for (Map<ScaleEvent, EventCost> small : smaller) {
            large.forEach((event, cost) -> compare(event, Objects.requireNonNull(small.get(event)), cost));
            marks.assertThat(callsPerHeartbeat(large) / callsPerHeartbeat(small))
                    .as("the growth of a heartbeat's cost")
                    .isLessThanOrEqualTo(MAX_GROWTH);
        }
        marks.assertAll();
    }

    private Map<ScaleEvent, EventCost> run(int brokers, int partitions, int rolled) {
        System.err.printf("%n%d brokers, %d partitions%n", brokers, partitions);
        ScaleCluster cluster = new ScaleCluster(brokers, partitions);
        Map<ScaleEvent, EventCost> costs = new EnumMap<>(ScaleEvent.class);
        for (ScaleEvent event : ScaleEvent.values()) {
            EventCost cost = EventCost.measure(event, cluster, rolled);
            System.err.println(event + ": " + cost.describe());
            marks.assertThat(cost.work().longestStep().calls())
                    .as("the calls of the longest step in %s", event)
                    .isLessThan(MAX_STEP_CALLS);
            marks.assertThat(cost.controllerConnections())
                    .as("a broker's connections to controllers after %s", event)
                    .isLessThanOrEqualTo(ModelWorld.CONTROLLERS.size());
            costs.put(event, cost);
        }
        assertThat(cluster.world.quorum.log().leaderships())
                .as("the elections: the first one, and the failover").isEqualTo(2);
        return costs;
    }

    private static double callsPerHeartbeat(Map<ScaleEvent, EventCost> costs) {
        return costs.values().stream().mapToDouble(each -> each.work().of(Purpose.HEARTBEATS).calls()).sum()
                / costs.values().stream().mapToLong(each -> each.work().heartbeats()).sum();
    }

    private void compare(ScaleEvent event, EventCost small, EventCost large) {
        Map<String, ToDoubleFunction<EventCost>> measures = new LinkedHashMap<>();
        measures.put("decisions", each -> each.deciding(event).calls() / (double) each.affected());
        measures.put("log", each -> each.totals().logBytes() / (double) each.affected());
        measures.put("replay", each -> each.totals().replayCalls() / (double) each.affected());
        // Every broker needs every change, so this is for one broker.
        measures.put("pulled",
                each -> each.totals().pulledBytes() / (double) each.brokers() / each.affected());
        if (large.snapshotPartitions() > 0)
            measures.put("snapshots", each -> each.work().of(Purpose.SENDING_SNAPSHOTS).calls()
                    / (double) each.snapshotPartitions());
        StringJoiner line = new StringJoiner(", ", "%s from %d brokers and %d partitions: growth of "
                .formatted(event, small.brokers(), small.partitions()), "");
        measures.forEach((name, measure) -> {
            double growth = measure.applyAsDouble(large) / measure.applyAsDouble(small);
            line.add(String.format(Locale.ROOT, "%s %.2f", name, growth));
            marks.assertThat(growth)
                    .as("the growth of %s in %s, from %d brokers and %d partitions", name, event,
                            small.brokers(), small.partitions())
                    .isLessThanOrEqualTo(MAX_GROWTH);
        });
        System.err.println(line);
    }
}
