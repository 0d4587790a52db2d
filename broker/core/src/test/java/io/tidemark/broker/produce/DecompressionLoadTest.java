package io.tidemark.broker.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedClock;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class DecompressionLoadTest {
    private static final long PERCENT_NANOS = DecompressionLoad.WINDOW_NANOS / 100;

    private final SimulatedClock clock = new SimulatedClock();
    private final DecompressionLoad load = new DecompressionLoad(clock);

    private boolean isHighAfter(int elapsedPct, int usedPct) {
        clock.advanceNanos(elapsedPct * PERCENT_NANOS);
        load.add(1_000, usedPct * PERCENT_NANOS);
        return load.isHigh();
    }

    @Test
    void loadIsHighWhileBatchesTakeAQuarterOfAThread() {
        assertThat(isHighAfter(100, 24)).isFalse();
        assertThat(isHighAfter(100, 25)).isTrue();
        assertThat(isHighAfter(100, 300)).isTrue();
        assertThat(isHighAfter(100, 24)).isFalse();
    }

    @Test
    void smallBatchFillsABundleIfSuchBatchesHaveTakenLong() {
        assertThat(isHighAfter(100, 50)).isTrue();

        assertThat(load.estimateNanos(2_000)).isEqualTo(100 * PERCENT_NANOS)
                .isGreaterThan(SharedReading.BUNDLE_NANOS);
    }

    @Test
    void shortBurstIsNoHighLoad() {
        assertThat(isHighAfter(90, 90)).isFalse();
        assertThat(isHighAfter(1_000, 1)).isFalse();
    }

    @Test
    void onlyLargerBatchesWithGzipOrZstdAreCostly() {
        assertThat(CompressionType.values()).noneMatch(codec -> isCostly(codec, 100))
                .filteredOn(codec -> isCostly(codec, DecompressionLoad.MIN_COSTLY_BYTES))
                .containsExactly(CompressionType.GZIP, CompressionType.ZSTD);
    }

    private static boolean isCostly(CompressionType codec, int valueBytes) {
        byte[] value = new byte[valueBytes];
        new Random(1).nextBytes(value);
        return DecompressionLoad.isCostly(
                MemoryRecords.withRecords(Compression.of(codec).build(), new SimpleRecord(value)).buffer());
    }
}
