package io.tidemark.broker.share.order;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.share.order.DecodedRecords.Entry;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordDecoderTest {
    private static final Compression ZSTD = Compression.zstd().build();

    private static ByteBuffer batch(Compression codec, SimpleRecord... records) {
        return Batches.keyed(codec, 7, 0, true, records);
    }

    private static DecodedRecords decode(long from, ByteBuffer batches) {
        return new RecordDecoder(from, (1L << Decoders.HASH_BITS) - 1).decode(batches, _ -> true);
    }

    private static Entry at(DecodedRecords decoded, long offset) {
        return Objects.requireNonNull(decoded.ceiling(offset));
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "snappy", "lz4", "zstd"})
    void aCutBatchHasTheSelectedRecordsAsTheyWereWritten(String codec) {
        Header[] headers = {new RecordHeader("trace", new byte[] {1}), new RecordHeader("empty", null)};
        SimpleRecord[] written = {new SimpleRecord(500, "a".getBytes(UTF_8), new byte[40_000]),
            new SimpleRecord(100, new byte[0], null, headers),
            new SimpleRecord(900, "b".getBytes(UTF_8), new byte[1]),
            new SimpleRecord(300, null, new byte[40_000], headers)};
        DecodedRecords decoded = decode(1, batch(Compression.of(codec).build(), written));
        CutBatches cut = new CutBatches();
        cut.add(decoded, at(decoded, 1));
        cut.add(decoded, at(decoded, 3));

        assertThat(MemoryRecords.readableRecords(cut.build()).batches()).singleElement().satisfies(batch -> {
            batch.ensureValid();
            assertThat(batch.producerId()).isEqualTo(7);
            assertThat(batch).extracting(each -> each.offset()).containsExactly(1L, 3L);
            assertThat(batch).extracting(SimpleRecord::new).containsExactly(written[1], written[3]);
        });
    }

    @Test
    void anEmptyKeyIsAKeyAndAMissingOneIsNot() {
        SimpleRecord empty = new SimpleRecord(new byte[0], null);
        SimpleRecord missing = new SimpleRecord((byte[]) null, null);
        DecodedRecords decoded = decode(0, batch(ZSTD, empty, empty, missing, missing));
        assertThat(at(decoded, 0).hash()).isEqualTo(at(decoded, 1).hash());
        assertThat(at(decoded, 2).hash()).isNotEqualTo(at(decoded, 3).hash());
    }

    @Test
    void aHugeRecordHasTheHashOfItsWholeKeyButTakesNoMemory() {
        byte[] key = new byte[100_000];
        byte[] otherKey = Arrays.copyOf(key, key.length);
        otherKey[key.length - 1] = 1;
        byte[] huge = new byte[5 * RecordDecoder.MAX_RECORD_BYTES];
        DecodedRecords decoded = decode(0,
                batch(ZSTD, new SimpleRecord(key, huge), new SimpleRecord(key, null),
                        new SimpleRecord(otherKey, huge)));

        assertThat(at(decoded, 0).hasContent()).isFalse();
        assertThat(at(decoded, 0).hash()).isEqualTo(at(decoded, 1).hash())
                .isNotEqualTo(at(decoded, 2).hash());
        assertThat(decoded.name(at(decoded, 0)).prefix().size()).isEqualTo(BlockedKey.Name.MAX_BYTES);
        assertThat(decoded.heapBytes()).isLessThan(3L * key.length);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 200})
    void aBatchThatExpandsALotIsDecodedInParts(int valueBytes) {
        int count = 4 * RecordDecoder.MAX_RECORDS;
        ByteBuffer bytes = batch(ZSTD,
                Stream.generate(() -> new SimpleRecord(new byte[1], new byte[valueBytes]))
                        .limit(count).toArray(SimpleRecord[]::new));
        for (long next = 0; next < count;) {
            DecodedRecords part = decode(next, bytes);
            assertThat(part.end() - next).isLessThanOrEqualTo(RecordDecoder.MAX_RECORDS);
            assertThat(part.heapBytes()).isLessThan(2L * RecordDecoder.MAX_BYTES);
            assertThat(part.isCompacted()).isFalse();
            assertThat(at(part, part.end() - 1).hasContent()).isTrue();
            next = part.end();
        }
    }

    @Test
    void recordsThatCannotBeDecompressedHaveUnknownKeys() {
        ByteBuffer bytes = batch(ZSTD, new SimpleRecord(new byte[1], null),
                new SimpleRecord(new byte[2], null));
        Batches.withMaxTimestamp(bytes.putInt(RecordBatch.HEADER_BYTES, 0), 1);
        DecodedRecords decoded = decode(0, bytes);
        assertThat(Stream.of(at(decoded, 0), at(decoded, 1)))
                .allMatch(each -> each.hash() == DecodedRecords.UNKNOWN_KEY && !each.hasContent());
    }
}
