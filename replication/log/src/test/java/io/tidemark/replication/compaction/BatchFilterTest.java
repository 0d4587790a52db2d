package io.tidemark.replication.compaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.port.Randomness;
import io.tidemark.replication.record.BatchRewrite;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import java.nio.ByteBuffer;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecords.RecordFilter;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BatchFilterTest {
    private static final long NOW_MS = 1_800_000_000_000L;
    private static final int RECORD_COUNT_AT = 57;

    private final KeyOffsets newest = new KeyOffsets(1 << 10, 10);

    @AfterEach
    void close() {
        newest.close();
    }

    @Test
    void theResultHasTheBytesThatKafkasFilterWrites() {
        Seeds.forEach(200, seed -> {
            Randomness random = new SeededRandomness(seed);
            ByteBuffer bytes = randomBatch(random);
            for (int round = 0; round < 3; round++) {
                long mask = random.nextLong();
                LongPredicate stays = offset -> (mask >> offset & 3) != 0;
                // The sum of the time and a very long retention overflows.
                long horizonMs = NOW_MS + (random.nextInt(8) == 0 ? Long.MAX_VALUE : round);
                boolean isMarker = random.nextInt(8) == 0;
                RecordBatch batch = new RecordBatch().wrap(bytes, 0);
                ByteBuffer expected = filteredByKafka(bytes, horizonMs, isMarker, stays);

                ByteBuffer left = new BatchFilter(newest, horizonMs).filter(batch, isMarker,
                        (offset, _, _) -> stays.test(offset));

                bytes = left.hasRemaining() ? left : BatchRewrite.emptied(batch);
                assertThat(bytes).isEqualTo(expected);
            }
        });
    }

    @Test
    void aBatchWithAWrongCountIsNotFiltered() {
        SimpleRecord record = new SimpleRecord(new byte[1], new byte[1]);
        for (int count : new int[] {-1, 1, 3}) {
            ByteBuffer bytes = MemoryRecords.withRecords(Compression.NONE, record, record).buffer();
            RecordBatch batch = new RecordBatch().wrap(bytes.putInt(RECORD_COUNT_AT, count), 0);

            assertThatThrownBy(() -> new BatchFilter(newest, 0).filter(batch, false, (_, _, _) -> false))
                    .isInstanceOf(KafkaException.class);
        }
    }

    @Test
    void aMalformedRecordStopsTheScanOfKeys() {
        ByteBuffer bytes = MemoryRecords
                .withRecords(Compression.NONE, new SimpleRecord(new byte[1], new byte[1])).buffer();
        RecordBatch lacksHeader = new RecordBatch().wrap(bytes.put(bytes.limit() - 1, (byte) 2), 0);

        assertThatThrownBy(() -> newest.putAll(lacksHeader)).isInstanceOf(KafkaException.class);
    }

    private static ByteBuffer randomBatch(Randomness random) {
        CompressionType codec = CompressionType.forId(random.nextInt(CompressionType.values().length));
        TimestampType type = random.nextInt(4) == 0 ? TimestampType.LOG_APPEND_TIME
                : TimestampType.CREATE_TIME;
        long offset = random.nextInt(1_000);
        try (MemoryRecordsBuilder builder = MemoryRecords.builder(ByteBuffer.allocate(100), RecordBatch.MAGIC,
                Compression.of(codec).build(), type, offset, NOW_MS, 7, (short) 1, 5, random.nextInt(2) == 0,
                3)) {
            for (int left = random.nextInt(6); left >= 0; left--) {
                offset += 1 + random.nextInt(100);
                Header[] headers = Stream.generate(() -> new RecordHeader("name", randomField(random)))
                        .limit(random.nextInt(3)).toArray(Header[]::new);
                builder.appendWithOffset(offset,
                        random.nextInt(8) == 0 ? -1 : NOW_MS - random.nextInt(100_000),
                        randomField(random), randomField(random), headers);
            }
            return builder.build().buffer();
        }
    }

    private static byte @Nullable [] randomField(Randomness random) {
        return random.nextInt(5) == 0 ? null
                : Utils.utf8(
                        Long.toString(random.nextLong()).repeat(random.nextInt(1 << random.nextInt(12))));
    }

    private static ByteBuffer filteredByKafka(ByteBuffer bytes, long horizonMs, boolean isMarker,
            LongPredicate stays) {
        RecordFilter filter = new RecordFilter(horizonMs, 0) {
            @Override
            protected BatchRetentionResult checkBatchRetention(
                    org.apache.kafka.common.record.internal.RecordBatch batch) {
                return new BatchRetentionResult(BatchRetention.RETAIN_EMPTY, isMarker);
            }

            @Override
            protected boolean shouldRetainRecord(org.apache.kafka.common.record.internal.RecordBatch batch,
                    Record record) {
                return stays.test(record.offset());
            }
        };
        return MemoryRecords.readableRecords(bytes.duplicate())
                .filterTo(filter, ByteBuffer.allocate(100), BufferSupplier.NO_CACHING, Integer.MAX_VALUE)
                .outputBuffer().flip();
    }
}
