package io.tidemark.broker.group.committed;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SeededRandomness;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class OffsetTableTest {
    /** Partitions at the borders of blocks; a log may have any number. */
    private static final int[] EDGES = {Integer.MIN_VALUE, -1, 0, 31, 32, 63, Integer.MAX_VALUE};

    private static TopicPartition anyPartition(SeededRandomness random) {
        return new TopicPartition("t" + random.nextInt(2),
                random.oneIn(4) ? EDGES[random.nextInt(EDGES.length)] : random.nextInt(40));
    }

    private static CommittedOffset anyOffset(SeededRandomness random) {
        return new CommittedOffset(random.nextLong(), random.nextInt(3) - 1,
                random.oneIn(8) ? "m".repeat(random.nextInt(9)) : "", random.nextLong(),
                random.oneIn(16) ? random.nextLong() : CommittedOffset.NO_TIMESTAMP,
                random.oneIn(16) ? Uuid.ZERO_UUID : new Uuid(1, 1), CommittedOffset.NOT_ON_COPY);
    }

    @Test
    void randomChangesGiveTheSameOffsetsAsASortedMap() {
        for (long seed = 0; seed < 60; seed++)
            compareWithModel(seed);
    }

    private static void compareWithModel(long seed) {
        SeededRandomness random = new SeededRandomness(seed);
        Map<TopicPartition, CommittedOffset> model = new TreeMap<>(OffsetTable.BY_NAME);
        OffsetTable table = OffsetTable.EMPTY;
        int removesOneIn = 2 + random.nextInt(20);
        for (int i = 0; i < 400; i++) {
            OffsetTable before = table;
            String shownBefore = model.toString();
            TopicPartition partition = anyPartition(random);
            if (random.oneIn(removesOneIn)) {
                model.remove(partition);
                table = table.minus(partition);
            } else {
                CommittedOffset offset = anyOffset(random);
                model.put(partition, offset);
                table = table.plus(partition, offset);
            }
            TopicPartition other = anyPartition(random);
            assertThat(table.get(other)).as("seed %d", seed).isEqualTo(model.get(other));
            assertThat(table.containsKey(other)).as("seed %d", seed).isEqualTo(model.containsKey(other));
            assertThat(table.size()).as("seed %d", seed).isEqualTo(model.size());
            assertThat(before.toString()).as("the earlier table, seed %d", seed).isEqualTo(shownBefore);
        }
        assertThat(table.ofTopics("t1"::equals)).as("seed %d", seed).containsExactlyElementsOf(
                model.entrySet().stream().filter(each -> each.getKey().topic().equals("t1")).toList());
        for (TopicPartition each : List.copyOf(model.keySet()))
            table = table.minus(each);
        assertThat(table.bytes()).as("seed %d", seed).isZero();
    }
}
