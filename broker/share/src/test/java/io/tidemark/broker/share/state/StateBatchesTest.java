package io.tidemark.broker.share.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.share.DeliveryState;
import io.tidemark.broker.share.StateBatch;
import io.tidemark.sim.SeededRandomness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StateBatchesTest {
    private static final List<DeliveryState> STATES = List.of(DeliveryState.values());

    private static StateBatch batch(long first, long last, DeliveryState state, int count) {
        return new StateBatch(first, last, state, count);
    }

    @Test
    void aChangeReplacesTheSameOffsets() {
        List<StateBatch> stored = List.of(batch(10, 19, DeliveryState.AVAILABLE, 1));
        assertThat(StateBatches.replace(stored, List.of(batch(12, 13, DeliveryState.ACKNOWLEDGED, 1)), 0))
                .containsExactly(batch(10, 11, DeliveryState.AVAILABLE, 1),
                        batch(12, 13, DeliveryState.ACKNOWLEDGED, 1),
                        batch(14, 19, DeliveryState.AVAILABLE, 1));
        assertThat(StateBatches.replace(stored, List.of(batch(10, 19, DeliveryState.AVAILABLE, 0)), 0))
                .as("the newer state counts, even if its delivery count is lower")
                .containsExactly(batch(10, 19, DeliveryState.AVAILABLE, 0));
    }

    @Test
    void neighboursWithTheSameStateAreOneBatch() {
        List<StateBatch> stored = List.of(batch(10, 11, DeliveryState.ACKNOWLEDGED, 1),
                batch(13, 14, DeliveryState.ACKNOWLEDGED, 1));
        assertThat(StateBatches.replace(stored, List.of(batch(12, 12, DeliveryState.ACKNOWLEDGED, 1)), 0))
                .containsExactly(batch(10, 14, DeliveryState.ACKNOWLEDGED, 1));
    }

    @Test
    void whatIsBelowTheStartOffsetIsLeftOut() {
        List<StateBatch> stored = List.of(batch(10, 19, DeliveryState.ACKNOWLEDGED, 1));
        assertThat(StateBatches.replace(stored, List.of(batch(5, 9, DeliveryState.ARCHIVED, 1)), 15))
                .containsExactly(batch(15, 19, DeliveryState.ACKNOWLEDGED, 1));
    }

    /** Compares many lists with a state for each offset. */
    @Test
    void listsAreEqualToAMapOfAllOffsets() {
        SeededRandomness random = new SeededRandomness(7);
        for (int run = 0; run < 2_000; run++) {
            Map<Long, List<Object>> expected = new TreeMap<>();
            List<StateBatch> stored = List.of();
            for (int write = 0; write < 6; write++) {
                List<StateBatch> changes = randomBatches(random);
                long start = random.nextInt(12);
                for (StateBatch each : changes) {
                    for (long offset = each.firstOffset(); offset <= each.lastOffset(); offset++)
                        expected.put(offset, List.of(each.state(), each.deliveryCount()));
                }
                expected.keySet().removeIf(offset -> offset < start);
                stored = StateBatches.replace(stored, changes, start);
                assertThat(offsets(stored)).as("run %d, %s from %d", run, changes, start).isEqualTo(expected);
                assertThat(hasMergeableNeighbours(stored)).as("%s", stored).isFalse();
            }
        }
    }

    private static List<StateBatch> randomBatches(SeededRandomness random) {
        List<StateBatch> batches = new ArrayList<>();
        for (int i = random.nextInt(6); i > 0; i--) {
            long first = random.nextInt(40);
            batches.add(batch(first, first + random.nextInt(8), STATES.get(random.nextInt(STATES.size())),
                    1 + random.nextInt(2)));
        }
        return batches;
    }

    private static Map<Long, List<Object>> offsets(List<StateBatch> batches) {
        Map<Long, List<Object>> all = new TreeMap<>();
        for (StateBatch each : batches) {
            for (long offset = each.firstOffset(); offset <= each.lastOffset(); offset++)
                assertThat(all.put(offset, List.of(each.state(), each.deliveryCount()))).isNull();
        }
        return all;
    }

    private static boolean hasMergeableNeighbours(List<StateBatch> batches) {
        for (int i = 1; i < batches.size(); i++) {
            StateBatch one = batches.get(i - 1);
            StateBatch next = batches.get(i);
            if (one.lastOffset() >= next.firstOffset() || (one.lastOffset() + 1 == next.firstOffset()
                    && one.state() == next.state() && one.deliveryCount() == next.deliveryCount()))
                return true;
        }
        return false;
    }
}
