package io.tidemark.broker.mirror.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class SourceBatchesTest {
    private static final int SIZE = batch(0, 0, "a").remaining();

    @Test
    void aPartialBatchAndThoseFromTheHighWatermarkOnAreLeftOut() {
        ByteBuffer three = join(batch(0, 0, "a"), batch(1, 0, "b"), batch(2, 0, "c"));
        assertThat(new SourceBatches(three, 0, 1).bytes().remaining()).isEqualTo(SIZE);
        assertThat(new SourceBatches(three.limit(3 * SIZE - 1), 0, 9).bytes().remaining())
                .isEqualTo(2 * SIZE);
    }

    @Test
    void anOffsetThatWouldOverflowIsNotTaken() {
        assertThat(
                new SourceBatches(batch(0, 0, "a").putLong(0, Long.MAX_VALUE), 0, Long.MAX_VALUE).isEmpty())
                .isTrue();
        assertThat(fetched(batch(0, 0, "a").putLong(0, -5)).isUnreadable()).isTrue();
    }

    @Test
    void anOlderFormatIsUnreadableWhenItsTurnComes() {
        ByteBuffer old = MemoryRecords
                .withRecords((byte) 1, Compression.NONE, new SimpleRecord(1, new byte[1])).buffer();
        assertThat(fetched(old.duplicate()).isUnreadable()).isTrue();
        SourceBatches mixed = fetched(batch(0, 0, "a"), old);
        assertThat(mixed.isUnreadable()).isFalse();
        assertThat(mixed.bytes().remaining()).isEqualTo(SIZE);
    }

    @Test
    void onlyMissingAndFallingEpochsAreChanged() {
        SourceBatches batches = fetched(batch(0, -1, "a"), batch(1, 4, "b"), batch(2, 2, "c"),
                batch(3, 5, "d"));
        assertThat(batches.makeEpochsAscend(-1)).isEqualTo(5);
        assertThat(batches.bytes())
                .isEqualTo(join(batch(0, 0, "a"), batch(1, 4, "b"), batch(2, 4, "c"), batch(3, 5, "d")));
    }

    @Test
    void gapsAreFoundBeforeAndBetweenBatches() {
        assertThat(fetched(batch(3, 0, "a"), batch(4, 0, "b")).hasGapsFrom(3)).isFalse();
        assertThat(fetched(batch(3, 0, "a"), batch(4, 0, "b")).hasGapsFrom(2)).isTrue();
        assertThat(fetched(batch(3, 0, "a"), batch(5, 0, "b")).hasGapsFrom(3)).isTrue();
    }

    @Test
    void aBatchWithOtherContentAtTheSameOffsetIsAnotherOne() {
        RecordBatch own = new RecordBatch().wrap(batch(3, 0, "a"), 0);
        assertThat(fetched(batch(3, 0, "a")).beginsWith(own)).isTrue();
        assertThat(fetched(batch(3, 0, "b")).beginsWith(own)).isFalse();
    }

    private static SourceBatches fetched(ByteBuffer... batches) {
        return new SourceBatches(join(batches), 0, 100);
    }

    private static ByteBuffer batch(long offset, int epoch, String value) {
        return MemoryRecords.withRecords(offset, Compression.NONE, epoch,
                new SimpleRecord(1, value.getBytes(StandardCharsets.UTF_8))).buffer();
    }

    private static ByteBuffer join(ByteBuffer... batches) {
        ByteBuffer all = ByteBuffer.allocate(1_000);
        Stream.of(batches).forEach(all::put);
        return all.flip();
    }
}
