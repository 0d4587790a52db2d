package io.tidemark.broker.share.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.fetch.LogScanner;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordCopierTest {
    private static final int ANY_SIZE = 1_000_000;

    /** A batch with records only at these offsets, as compaction leaves it. */
    private static ByteBuffer batch(Compression compression, int valueBytes, long... offsets) {
        try (MemoryRecordsBuilder builder = MemoryRecords.builder(ByteBuffer.allocate(100), compression,
                TimestampType.CREATE_TIME, offsets[0])) {
            for (long offset : offsets)
                builder.appendWithOffset(offset,
                        new SimpleRecord(1, ("k" + offset).getBytes(StandardCharsets.UTF_8),
                                new byte[valueBytes]));
            return builder.build().buffer();
        }
    }

    private static Map<Long, Integer> copied(RecordCopier copier) {
        Map<Long, Integer> sizes = new TreeMap<>();
        copier.copied().forEach((offset, content) -> sizes.put(offset, content.bytes()));
        return sizes;
    }

    private static RecordCopier run(RecordCopier.Wanted wanted, ByteBuffer... batches) {
        RecordCopier copier = new RecordCopier(wanted);
        for (ByteBuffer each : batches) {
            if (!copier.visit(new RecordBatch().wrap(each, 0)))
                break;
        }
        return copier;
    }

    private static long endOffset(RecordCopier copier) {
        return copier.endOffset(new TopicPartition("t", 0), new LogScanner.Advanced(1));
    }

    @Test
    void recordsThatCompactionHasDeletedAreMissing() throws Exception {
        RecordCopier copier = run(new RecordCopier.Wanted(4, 12, ANY_SIZE, ANY_SIZE),
                batch(Compression.NONE, 1, 3, 5), batch(Compression.gzip().build(), 1, 9, 10, 14));
        assertThat(copied(copier)).containsExactly(Map.entry(5L, 3), Map.entry(9L, 3), Map.entry(10L, 4));
        assertThat(endOffset(copier)).isGreaterThan(12);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void copyingEndsBeforeATooLargeRecord(boolean isPacked) throws Exception {
        Compression compression = isPacked ? Compression.zstd().build() : Compression.NONE;
        RecordCopier copier = run(new RecordCopier.Wanted(0, 2, 500, ANY_SIZE),
                batch(compression, 10, 0), batch(compression, 10_000, 1), batch(compression, 10, 2));
        assertThat(copied(copier)).containsOnlyKeys(0L);
        assertThat(endOffset(copier)).isOne();
        assertThat(copier.isFirstTooLarge()).isFalse();
        assertThat(run(new RecordCopier.Wanted(1, 2, 500, ANY_SIZE), batch(compression, 10_000, 1, 2))
                .isFirstTooLarge()).isTrue();
    }

    @Test
    void theHeapOfManyHeadersCountsTowardsTheSizeOfARecord() throws Exception {
        Header[] headers = new Header[20_000];
        Arrays.fill(headers, new RecordHeader("", new byte[0]));
        ByteBuffer batch = MemoryRecords
                .withRecords(Compression.NONE, new SimpleRecord(1, new byte[0], new byte[0], headers))
                .buffer();
        assertThat(run(new RecordCopier.Wanted(0, 0, ANY_SIZE, ANY_SIZE), batch).isFirstTooLarge()).isTrue();
    }

    @Test
    void copyingEndsAtItsLimit() throws Exception {
        RecordCopier copier = run(new RecordCopier.Wanted(0, 9, ANY_SIZE, 250),
                batch(Compression.NONE, 100, 0, 1, 2, 3, 4));
        assertThat(copied(copier)).containsOnlyKeys(0L, 1L, 2L);
        assertThat(endOffset(copier)).isEqualTo(3);
    }

    /** Each byte of the records is set to values that are hostile as lengths; the checksum is right. */
    @ParameterizedTest
    @ValueSource(bytes = {0, 1, 127, -1, -128})
    void malformedRecordsHaveNoContentAndDoNoHarm(byte value) throws Exception {
        ByteBuffer intact = batch(Compression.NONE, 20, 0, 1);
        for (int at = RecordBatch.HEADER_BYTES; at < intact.remaining(); at++) {
            ByteBuffer bad = ByteBuffer.allocate(intact.remaining()).put(intact.duplicate()).flip();
            bad.put(at, value);
            CRC32C crc = new CRC32C();
            crc.update(bad.slice(RecordBatch.ATTRIBUTES_AT, bad.limit() - RecordBatch.ATTRIBUTES_AT));
            bad.putInt(17, (int) crc.getValue());
            RecordCopier copier = run(new RecordCopier.Wanted(0, 2, ANY_SIZE, ANY_SIZE), bad,
                    batch(Compression.NONE, 1, 2));
            assertThat(copied(copier)).containsEntry(2L, 3);
            assertThat(endOffset(copier)).isEqualTo(3);
        }
    }
}
